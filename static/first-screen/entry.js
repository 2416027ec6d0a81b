// Decides whether the home page opens with the first screen or with the simulator, and keeps the first screen's place
// in the browser's history. site.js runs the decision before the page is painted.
import { hasClass } from '../class/pending.js';
import { currentPage, isSingleFile, pageURL } from '../site/files.js';
import { language, recall, remember } from '../site/settings.js';

/**
 * An experiment, as the link to the run before it and the visitor's press. Both are "" before the first one.
 * It is marked once the visitor has gone on from there to the simulator.
 * @typedef {{from: string, press: string, wasLeft?: boolean}} Entry
 */

/** @type {Entry} */
export const beginning = { from: '', press: '' };

/** @returns {Entry | undefined} that of the current history entry, unless it belongs to the simulator */
export const storedEntry = () => history.state?.firstScreen;

/** @param {Entry} entry */
export const keepEntry = entry => history.replaceState({ firstScreen: entry }, '');

/** Reports whether the simulator has a run or a presentation to return to. */
function isInUse() {
  try {
    return ['own', 'presenting'].some(name => sessionStorage.getItem('etcdscope.' + name));
  } catch {
    return false;
  }
}

/**
 * Adds a history entry for the simulator. After Back, and without a new experiment, that entry names no run, so the
 * simulator reopens the one that the visitor left.
 * @param {Entry} entry
 * @param {string} link to its end
 */
export function leaveEntry(entry, link) {
  const resumes = entry.wasLeft && isInUse();
  keepEntry({ ...entry, wasLeft: true });
  history.pushState(resumes ? null : { etcdscope: link }, '');
}

function opensSimulator() {
  if (storedEntry()) return false;
  const namesRun = location.hash || history.state?.etcdscope;
  return Boolean(namesRun || recall('home') === 'simulator' || isInUse() || hasClass());
}

export const showsFirstScreen = () => !document.documentElement.hasAttribute('data-simulator');

export const showSimulator = () => document.documentElement.toggleAttribute('data-simulator', true);

/**
 * Returns the address of the saved experiments.
 * @param {string} code of their language
 */
export const savedEpisodesURL = code => pageURL(`${code}.first.previews.json`);

/** Asks for the saved experiments a round trip before the page's modules can. */
function preloadEpisodes() {
  const link = document.createElement('link');
  Object.assign(link, { rel: 'preload', as: 'fetch', crossOrigin: 'anonymous', href: savedEpisodesURL(language()) });
  document.head.append(link);
}

export function chooseScreen() {
  if (opensSimulator()) showSimulator();
  else if (currentPage() === '' && !isSingleFile) preloadEpisodes();

  // The buttons are painted before their script has arrived. It looks for this mark, so that no press is lost.
  document.addEventListener('click', event => {
    /** @type {Element} */ (event.target).closest('.first-screen:not([data-live]) button')
      ?.setAttribute('aria-busy', 'true');
  });
}

/** Makes the home page open with the simulator from now on. */
export const preferSimulator = () => remember('home', 'simulator');

/**
 * Leaves the simulator for the first screen, which the home page opens with again.
 * @param {string} home its address
 */
export function returnToFirstScreen(home) {
  remember('home', '');
  history.pushState({ firstScreen: beginning }, '', home);
  location.reload();
}
