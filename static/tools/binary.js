// Downloads and compiles a tool's WebAssembly.
import { fileURL } from '../site/files.js';
import { isOutdated, keepOffline } from '../site/update.js';
import { t } from './language.js';

/* global BINARY_SIZES */
/** @type {Record<string, number | undefined>} */
// @ts-expect-error internal/publish/frontend defines it.
const sizes = BINARY_SIZES;

/**
 * Explains a failed download. Once the site has been replaced the file is gone, and trying again cannot help.
 * @param {string} reason
 */
export async function whyLoadingFailed(reason) {
  if (await isOutdated()) return t('To use this feature, reload the page and get the new version.');
  return t('Loading failed (%s). Check your connection, then try again.', reason);
}

/** @param {string} name */
export async function download(name) {
  const response = await fetch(fileURL(name));
  if (!response.ok) throw new Error(`${name}: ${response.status}`);
  return response;
}

export class Binary {
  /** How many bytes have arrived, after decompression. */
  #received = 0;
  onProgress = () => {};
  /** @type {Promise<WebAssembly.Module> | undefined} */
  #module;

  /** @param {string} name */
  constructor(name) {
    this.name = name;
  }

  /** Downloads the binary once, or again if that has failed. */
  compile() {
    this.#module ??= this.#load().catch(error => {
      this.#module = undefined;
      throw error;
    });
    return this.#module;
  }

  /** Starts the download once the page has been painted. Whoever needs the binary later reports a failure. */
  async preload() {
    await new Promise(requestAnimationFrame);
    await document.fonts.ready;
    await this.compile().then(keepOffline, () => {});
  }

  /** Returns how much has arrived, if the size is known. */
  percentLoaded() {
    const size = sizes[this.name];
    return size && Math.floor(100 * this.#received / size);
  }

  async #load() {
    const response = await download(this.name);
    this.#count(response.clone()).catch(() => {}); // Compiling fails too, and says why.
    return WebAssembly.compileStreaming(response);
  }

  /** @param {Response} response */
  async #count(response) {
    const reader = /** @type {ReadableStream<Uint8Array>} */ (response.body).getReader();
    this.#received = 0;
    for (let part = await reader.read(); !part.done; part = await reader.read()) {
      this.#received += part.value.length;
      this.onProgress();
    }
  }
}
