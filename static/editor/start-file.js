// Finds the walkthrough in a file: a script, a saved link, or a page with a figure, such as our own HTML export.
import { call } from '../figure/worker.js';
import { t } from '../tools/language.js';
import { createDraft, scriptBytesMost } from './store.js';

/** UTF-16 takes two bytes for a letter. */
const textBytesMost = 2 * scriptBytesMost;
/** Our export holds the engine too. */
const pageBytesMost = 32 << 20;

/**
 * Returns the fragment that opens a file in the editor.
 * @param {File} file
 */
export async function fragmentOfFile(file) {
  const isPage = /\.(html?|mdx?)$/i.test(file.name);
  if (file.size > (isPage ? pageBytesMost : textBytesMost)) throw tooLarge(file);
  const text = file.size > textBytesMost ? await file.text() : await decode(file);

  if (isPage || /^\s*(<|```)/.test(text)) return fragmentOfPage(text, file);
  if (/^--\s+(start|observe)\s+--/m.test(text)) {
    throw new Error(t('%s is part of a lesson. To take it, go to Lessons and choose “Open a lesson file”.', file.name));
  }
  const link = /^(?:\w+:\/\/[^\s#]*)?(#(?:v|walkthrough)=\d\S*)\s*$/m.exec(text);
  return link ? link[1] : fragmentOfScript(text, file);
}

/** @param {File} file */
const tooLarge = file => new Error(t('%s is too large. A script can have 1 MB, and a web page 32 MB.', file.name));

/**
 * @param {File} file
 * @returns {Promise<string>}
 */
async function decode(file) {
  const contents = await file.arrayBuffer().catch(() => {
    throw new Error(t('Couldn\'t read %s. It may be a folder, or it may have been moved.', file.name));
  });
  const bytes = btoa(Array.from(new Uint8Array(contents), byte => String.fromCharCode(byte)).join(''));
  return call('decodeFile', { bytes }).catch(error => {
    throw new Error(t('Couldn\'t read %s: %s.', file.name, error.message));
  });
}

/**
 * @param {string} script
 * @param {File} file
 */
function fragmentOfScript(script, file) {
  if (!script.trim()) throw new Error(t('%s has no script or figure in it.', file.name));
  if (new Blob([script]).size > scriptBytesMost) throw tooLarge(file);
  return '#draft=' + createDraft(script);
}

/**
 * Takes a page's first figure. Only its tag and its text are parsed, in a document that runs and loads nothing.
 * @param {string} html
 * @param {File} file
 */
async function fragmentOfPage(html, file) {
  const rest = html.slice(html.search(/<etcd-scope\s/));
  const [markup = ''] = /^<etcd-scope(?:"[^"]*"|'[^']*'|[^"'>])*>[^<]*/.exec(rest) ?? [];
  const figure = new DOMParser().parseFromString(markup, 'text/html').querySelector('etcd-scope');
  const attribute = (/** @type {string} */ name) => figure?.getAttribute(name) ?? '';
  if (attribute('run').startsWith('#v=')) return attribute('run');

  const script = await call('fromFigure', {
    title: attribute('title'),
    view: attribute('view'),
    controls: attribute('data-controls') || attribute('controls'),
    autoplay: figure?.hasAttribute('autoplay') ?? false,
    speed: attribute('speed'),
    script: attribute('script') || figure?.textContent || '',
  });
  return fragmentOfScript(script, file);
}
