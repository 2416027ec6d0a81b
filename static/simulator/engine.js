// Loads the browser binary, once for all simulators of a document. The worker compiles it while it arrives and runs
// the engines; this thread then runs a second instance for the pages.
import '../motion.js';
import { Paint } from '../paint.js';
import { fileURL, isSingleFile, loadScript } from '../site/files.js';
import { decimalSeparator } from '../site/settings.js';

/** @typedef {import('./screen.js').Screen} Screen */
/** @typedef {(t: import('../site/texts.js').Translate) => string[]} Failure */
/** @typedef {{worker: Worker, mount: (host: import('./host.js').Host) => () => void}} Engine */

/* global BINARY_SIZES */
/** @type {number} A server that compresses the binary does not say how large it is unpacked. */
// @ts-expect-error internal/publish/frontend defines it.
const binaryBytes = BINARY_SIZES['app.wasm'] ?? 0;

// At first the fonts and pictures share the connection, so an estimate would be far too long.
const settlingSeconds = 3;

/** @type {Set<Screen>} */
const screens = new Set();
/** @type {Promise<Engine> | undefined} */
let loading;

/** The engine cannot run here, however often the user tries. */
export class Unsupported extends Error {
  /** @param {Failure} say */
  constructor(say) {
    super('unsupported');
    this.say = say;
  }
}

/** @param {Failure} say */
const failAll = say => screens.forEach(screen => screen.fail(say));

const yieldToBrowser = () => new Promise(resolve => setTimeout(resolve));

/** @param {{got: number, packed: boolean, sent: number, took: number}} progress as worker.js reports it */
function showDownload({ got, packed, sent, took }) {
  const total = packed ? binaryBytes : sent;
  const share = total ? Math.min(1, got / total) : 0;
  const secondsLeft = Math.ceil(took / share * (1 - share));
  for (const screen of screens) {
    screen.showProgress(t => {
      /** @param {number} bytes */
      const megabytes = bytes => (bytes / 1e6).toFixed(1).replace('.', decimalSeparator(screen.catalog?.language));
      if (!share) return t('Loading the simulator: %s MB', megabytes(got));

      const done = megabytes(share * (sent || total));
      const all = megabytes(sent || total);
      if (took < settlingSeconds || !secondsLeft) return t('Loading the simulator: %s of %s MB', done, all);
      return t('Loading the simulator: %s of %s MB, about %d s left', done, all, secondsLeft);
    }, share);
  }
}

/**
 * Resolves to the module that another frame of the same document has compiled or is compiling, if there is one.
 * @returns {Promise<WebAssembly.Module | undefined>}
 */
async function moduleOfSibling() {
  const siblings = window === parent ? [] : Array.from({ length: parent.length }, (_, i) => parent[i]);
  for (const frame of siblings.filter(frame => frame !== window)) {
    let module;
    try {
      module = Reflect.get(frame, 'etcdscopeModule');
    } catch { /* The frame belongs to another site. */ }
    if (!module) continue;

    let timer = 0; // A frame that is removed leaves its promise pending.
    const removed = new Promise(resolve => {
      timer = window.setInterval(() => frame.closed && resolve(undefined), 500);
    });
    return Promise.race([module, removed]).catch(() => undefined).finally(() => clearInterval(timer));
  }
}

/**
 * Starts the engines in the worker, and resolves to their module.
 * @param {Worker} worker
 * @returns {Promise<WebAssembly.Module>}
 */
async function startWorker(worker) {
  // A worker cannot fetch what the single file has unpacked.
  const module = await (isSingleFile ? WebAssembly.compileStreaming(fetch(fileURL('app.wasm'))) : moduleOfSibling());
  return new Promise((resolve, reject) => {
    worker.onerror = event => reject(new Error(event.message || 'worker.js did not load'));
    worker.onmessage = ({ data }) => {
      if (data.got) return showDownload(data);
      worker.onmessage = null;
      worker.onerror = event => failAll(t => [t('The simulator stopped: %s.', event.message), t('Try again.')]);
      if (data.module) resolve(data.module);
      else reject(new Error(data.fatal));
    };
    worker.postMessage(module ? { module } : { from: fileURL('app.wasm') });
  });
}

/** @returns {Promise<Engine>} */
async function load() {
  if (!window.WebAssembly || !window.Worker) {
    throw new Unsupported(t => [t('This browser cannot run WebAssembly in a worker.'),
      t('Open the page in a recent Firefox, Chrome, Edge or Safari, with JavaScript enabled.')]);
  }
  const worker = new Worker(fileURL('worker.js'));
  const compiled = startWorker(worker);
  Reflect.set(window, 'etcdscopeModule', compiled);
  const [module] = await Promise.all([compiled, loadScript('wasm_exec.js')]);

  for (const screen of screens) screen.showProgress(t => t('Starting…'));
  const engine = /** @type {Engine} */ ({ worker });
  Object.assign(window, { Paint, etcdscope: engine }); // Go uses the first, and adds mount to the second.
  const go = new (Reflect.get(window, 'Go'))();
  const instance = await WebAssembly.instantiate(module, go.importObject);
  await yieldToBrowser();
  go.run(instance).then(() => failAll(t => [t('The page stopped.'), t('Try again.')]));
  await yieldToBrowser();
  return engine;
}

/** @param {Screen} screen shows the progress, and a later failure */
export function loadEngine(screen) {
  screens.add(screen);
  screen.signal.addEventListener('abort', () => screens.delete(screen));
  screen.showProgress(t => t('Loading the simulator…'));
  loading ??= load().catch(error => {
    loading = undefined;
    throw error;
  });
  return loading;
}
