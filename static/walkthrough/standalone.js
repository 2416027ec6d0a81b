// Packs a walkthrough and the engine into one HTML file, which unpack.js starts.
import { call } from '../figure/worker.js';
import { element } from '../site/elements.js';
import { fileURL, isSingleFile } from '../site/files.js';
import { language } from '../site/settings.js';
import { whyLoadingFailed } from '../tools/binary.js';
import { t } from '../tools/language.js';
import { dataURL, withFilm } from './film.js';
import { newDocument, stepsNode, toFile } from './handout.js';

const figureFiles = ['app.wasm', 'etcd-scope.js', 'figure.js', 'figure.css', 'worker.js', 'inter-latin.woff2',
  'inter-vietnamese.woff2', 'jetbrains-mono-latin.woff2', 'jetbrains-mono-vietnamese.woff2'];

/** @param {import('./film.js').Job} job */
export async function makeStandalone(job) {
  const fallback = await withFilm(job, {}, stepsNode);
  const { title, view, controls, script } = await call('published', { script: job.script });
  const page = await newDocument(title);

  const figure = page.createElement('etcd-scope');
  const attributes = { title, view, script, 'data-controls': controls, 'allow-links': 'false', load: 'eager' };
  for (const [name, value] of Object.entries(attributes)) figure.setAttribute(name, value);
  figure.toggleAttribute('clicker');
  figure.append(fallback);
  page.body.append(figure);

  job.report(t('Packing the simulator…'));
  const isDevelopment = fileURL('figure.js').endsWith('/figure.js'); // That server has no license notices.
  if (!isDevelopment) {
    const notices = await (await read('notices.txt', job.signal)).text();
    page.body.append(element('pre', { id: 'license-notices', hidden: true }, notices));
  }
  const starter = await read('standalone.js', job.signal);
  page.body.append(
    element('script', { type: 'application/json', id: 'files' }, JSON.stringify(await pack(job.signal))),
    element('script', {}, await starter.text()));
  return toFile(page);
}

/**
 * Returns the files of a figure, as single/archive.js reads them.
 * @param {AbortSignal} signal
 */
async function pack(signal) {
  const names = language() === 'en' ? figureFiles : [...figureFiles, language() + '.po'];
  const index = [];
  let contents = new Blob();
  for (const name of names) {
    // A worker that was started from a blob cannot load another script. The single file has already joined the two.
    const sources = name === 'worker.js' && !isSingleFile ? ['wasm_exec.js', name] : [name];
    const start = contents.size;
    contents = new Blob([contents, ...await Promise.all(sources.map(source => read(source, signal)))]);
    index.push({ name, start, end: contents.size });
  }
  const packed = await new Response(contents.stream().pipeThrough(new CompressionStream('gzip'), { signal })).blob();
  const [, archive] = (await dataURL(packed)).split(',');
  return { index, archive };
}

/**
 * @param {string} name
 * @param {AbortSignal} signal
 */
async function read(name, signal) {
  const response = await fetch(fileURL(name), { signal }).catch(() => undefined);
  if (!response?.ok) throw new Error(await whyLoadingFailed(name));
  return response.blob();
}
