// Gets the scenes of an experiment: from those that the site's build has saved, or else from the engine.
import { fetchSaved } from '../previews/saved.js';
import { loadEngine } from '../simulator/engine.js';
import { fetchCatalog } from '../site/catalog.js';
import { isSingleFile } from '../site/files.js';
import { savedEpisodesURL } from './entry.js';

/** @typedef {import('./entry.js').Entry} Entry */
/** @typedef {{link: string, scenes: string[]}} Episode as web/internal/present/experiment makes it, in HTML */
/** @typedef {{link: string, scenes: number[][], next: Record<string, number>}} SavedEpisode */
/** @typedef {{version: number, pieces: string[], episodes: SavedEpisode[]}} Saved see web/poster/experiments.go */

/**
 * @param {string} language
 * @returns {Promise<Saved | undefined>}
 */
async function fetchEpisodes(language) {
  if (isSingleFile) return undefined; // It has the engine from the start.
  const saved = await fetchSaved(savedEpisodesURL(language)).catch(() => undefined);
  return saved?.version === 1 ? /** @type {Saved} */ (/** @type {unknown} */ (saved)) : undefined;
}

/**
 * @param {Saved} saved
 * @param {Entry} entry
 * @returns {Episode | undefined}
 */
function findSaved({ episodes, pieces }, { from, press }) {
  const number = from ? episodes.find(episode => episode.link === from)?.next[press] : 0;
  if (number === undefined) return undefined;
  const { link, scenes } = episodes[number];
  return { link, scenes: scenes.map(scene => scene.map(piece => pieces[piece]).join('')) };
}

/** The engine has loaded, but cannot go on with the run, which may have grown too long for a link. */
export class Refusal extends Error {}

let requests = 0;

/**
 * @param {Worker} worker
 * @param {{link: string, press: string, catalog: string}} experiment
 * @returns {Promise<Episode>}
 */
function askEngine(worker, experiment) {
  const request = ++requests;
  return new Promise((resolve, reject) => {
    worker.addEventListener('message', function answered({ data }) {
      if (data.request !== request) return;
      worker.removeEventListener('message', answered);
      if (data.error) reject(new Refusal(data.error));
      else resolve(data);
    });
    worker.postMessage({ request, experiment });
  });
}

/** The episodes in one language. */
export class Episodes {
  #screen;
  #language;
  /** @type {ReturnType<typeof fetchCatalog> | undefined} */
  #catalog;

  /**
   * @param {import('../simulator/screen.js').Screen} screen
   * @param {string} language
   */
  constructor(screen, language) {
    this.#screen = screen;
    this.#language = language;
    this.saved = fetchEpisodes(language);
  }

  /** @param {Entry} entry */
  async get(entry) {
    const saved = await this.saved;
    const found = saved && findSaved(saved, entry);
    if (found) return found;

    this.#catalog ??= fetchCatalog(this.#language);
    const [{ worker }, catalog] = await Promise.all([loadEngine(this.#screen), this.#catalog]);
    return askEngine(worker, { link: entry.from, press: entry.press, catalog: catalog?.source ?? '' });
  }
}
