// Starts the single file. It holds the site's pages and their files, and becomes the page that ?page= names.
import { loaded, unpack } from './archive.js';

/* global ARCHIVE, ARCHIVE_INDEX */
/** @type {[string, {name: string, start: number, end: number}[]]} the files, gzipped and in Base64, and their places */
// @ts-expect-error internal/publish/bundle/single.go defines them.
const [archive, index] = [ARCHIVE, ARCHIVE_INDEX];

async function start() {
  const files = await unpack(archive, index);
  Reflect.set(window, 'etcdscopeFiles', files);
  const { currentPage, fetchText, fileURL, pageURL } = await import('../site/files.js'); // It reads them as it starts.

  if (!files[currentPage() + 'index.html']) history.replaceState(null, '', pageURL(''));
  const page = new DOMParser().parseFromString(await fetchText(currentPage() + 'index.html'), 'text/html');
  /** @type {(element: Element, attribute: string) => string} */
  const pathIn = (element, attribute) => (element.getAttribute(attribute) ?? '').replace(/^\.\//, '');

  for (const link of page.querySelectorAll('a[href^="./"]')) link.setAttribute('href', pageURL(pathIn(link, 'href')));
  for (const link of page.querySelectorAll('link[rel=stylesheet], link[rel=icon]')) {
    link.setAttribute('href', fileURL(pathIn(link, 'href')));
    document.head.append(link);
    if (link.matches('[rel=stylesheet]')) await loaded(link);
  }
  document.title = page.title;
  document.documentElement.className = page.documentElement.className;
  document.body = page.body;

  for (const parsed of page.head.querySelectorAll('script[src]')) { // A parsed script would never run.
    const script = document.createElement('script');
    script.type = parsed.getAttribute('type') ?? '';
    script.src = fileURL(pathIn(parsed, 'src'));
    document.head.append(script);
    await loaded(script);
  }
}

start().catch(error => {
  document.body.textContent = `This file could not be opened (${error.message}). ` +
    'It needs Safari 16.4, Firefox 121, Chrome 111 or newer.';
});
