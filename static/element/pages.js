// An embed's fragment can name one of the site's pages, as in embed.html#plan=size=large.
import { pageURL } from '../site/files.js';
import { pageOf } from '../site/forward.js';

/** Shows the page that the fragment names above the simulator, which still answers the embedding document. */
export function showNamedPage() {
  const page = pageOf(location.hash);
  if (!page) return;
  history.replaceState(null, '', location.pathname + location.search); // It is not a run.

  const frame = document.createElement('iframe');
  frame.className = 'named-page';
  frame.title = 'etcdscope';
  frame.src = pageURL(page);
  document.body.append(frame);

  frame.addEventListener('load', () => frame.contentDocument?.addEventListener('click', event => {
    const link = /** @type {Element} */ (event.target).closest('a');
    if (!link || link.download || link.getAttribute('href')?.startsWith('#')) return;

    const lesson = link.href.startsWith(frame.src) && link.href.slice(frame.src.length).match(/^(\w+)\/$/)?.[1];
    if (!lesson && link.href.split('#')[0] !== pageURL('')) {
      link.target = '_blank'; // The other pages refuse to be framed.
      return;
    }
    event.preventDefault();
    frame.remove();
    const run = lesson ? '#lesson/' + lesson : link.hash;
    if (/^#(v=|lesson\/)/.test(run)) location.replace(run);
  }));
}
