// The host is the object through which Go and the scripts of one simulator call each other.
import { returnToFirstScreen } from '../first-screen/entry.js';
import { fetchCatalog } from '../site/catalog.js';
import { currentPage, fileURL, isSingleFile, pageURL, publicURL, save } from '../site/files.js';
import { supportedLanguage } from '../site/settings.js';
import { loadClass, loadOwnLessons, openExtra } from './features.js';
import { showPlace } from './place.js';

/** @typedef {import('./screen.js').Screen} Screen */

/**
 * The members that the scripts of this folder use. web/internal/ui/shell/host_js.go adds Go's.
 * @typedef {object} HostMembers
 * @property {HTMLElement} root
 * @property {boolean} site the simulator is a page of the site, and has its header
 * @property {boolean} storage
 * @property {string} language
 * @property {(language: string) => void} speak
 * @property {Promise<void>} spoken resolves when the language is shown
 * @property {Promise<void>} whenReady resolves when the first frame is shown
 * @property {import('../site/texts.js').Translate} translate
 * @property {(intent: string) => void} perform
 * @property {(catalog: string) => void} useCatalog
 * @property {(file: Blob, name: string) => void} save
 * @property {(file: File) => void} openFile does what dropping the file on the simulator does
 */
/** @typedef {HostMembers & Record<string, any>} Host */

let sessions = 0;

/**
 * Shows the simulator in a language. If two are asked for, the later one wins, whichever arrives first.
 * @param {Host} host
 * @param {Screen} screen
 * @param {string} language
 */
async function speak(host, screen, language) {
  host.language = language;
  let { catalog } = screen;
  try {
    if (catalog?.language !== language) catalog = await fetchCatalog(supportedLanguage(language));
  } catch {
    const t = host.translate;
    const problem = t('The translation could not be loaded. Check your connection, then choose the language again.');
    host.perform('warn ' + await screen.whyNotLoaded(problem));
    screen.useCatalog(screen.catalog); // The header goes back too, so that the language can be chosen again.
    return;
  }
  if (host.language !== language || !catalog && !screen.catalog) return;
  screen.useCatalog(catalog);
  host.useCatalog(catalog?.source ?? '');
}

/**
 * Reads files of lessons/, or the user's own lessons.
 * @param {Host} host
 * @param {Screen} screen
 * @param {string[]} names
 */
async function readLessonFiles(host, screen, names) {
  try {
    return await Promise.all(names.map(async name => {
      if (name.includes('/own-')) return (await loadOwnLessons(host, screen)).read(name);
      const response = await fetch(fileURL(name), { cache: 'no-cache' });
      if (!response.ok) throw new Error(String(response.status));
      return response.text();
    }));
  } finally {
    if (host.storage) screen.checkForUpdate(); // Lessons keep their names, so these may belong to a newer build.
  }
}

/**
 * Has the server store a run. Resolves to its short link, or to the reason why there is none.
 * @param {Host} host
 * @param {string} run
 */
async function shorten({ translate: t }, run) {
  try {
    const response = await fetch(fileURL('api/runs'), { method: 'POST', body: run });
    const { url, error } = await response.json();
    return { run, url: url || '', why: url ? '' : error.message };
  } catch {
    return { run, url: '', why: t('This site cannot store short links. The link above contains the whole run.') };
  }
}

/**
 * Resolves to the file that an intent would save.
 * @param {Host} host
 * @param {string} intent
 */
function captureFile(host, intent) {
  return new Promise(resolve => {
    host.save = file => {
      host.save = save;
      resolve(file);
    };
    host.perform(intent);
  });
}

/**
 * @param {Screen} screen
 * @param {Worker} worker
 * @returns {Host}
 */
export function createHost(screen, worker) {
  const { root } = screen;
  const { dataset } = root;
  const isForeign = 'address' in dataset && root !== document.body; // Links then lead to the document that holds it.
  const host = /** @type {Host} */ ({});
  return Object.assign(host, {
    root,
    worker,
    session: sessions++,
    signal: screen.signal, // for listeners outside the root, which would keep a removed simulator alive
    whenReady: screen.whenReady,

    name: dataset.name ?? '',
    run: dataset.run ?? '',
    address: 'address' in dataset,
    storage: 'storage' in dataset,
    letters: 'letters' in dataset,
    notices: 'notices' in dataset,
    site: screen.isSitePage,
    inSite: screen.inSite,
    single: isSingleFile,

    home: isForeign ? location.origin + location.pathname : publicURL(''),
    server: pageURL(''),
    embed: isSingleFile ? fileURL('embed.html') : publicURL('embed.html'),
    pageURL,
    currentPage,
    showPlace,
    firstScreen: () => returnToFirstScreen(pageURL('')),

    language: screen.preferredLanguage(),
    translate: screen.translate,
    lookup: (/** @type {string} */ message) => screen.catalog?.entries.get(message) ?? message,
    speak: (/** @type {string} */ language) => { host.spoken = speak(host, screen, language); },
    theme: screen.setTheme.bind(screen),

    notice: (/** @type {unknown} */ detail) => root.dispatchEvent(new CustomEvent('etcdscope:notice', { detail })),
    fail: (/** @type {string[]} */ ...sentences) => screen.fail(() => sentences),
    checkForUpdate: screen.checkForUpdate.bind(screen),
    whyNotLoaded: screen.whyNotLoaded.bind(screen),

    read: readLessonFiles.bind(null, host, screen),
    shorten: shorten.bind(null, host),
    file: captureFile.bind(null, host),
    save,

    extra: openExtra.bind(null, host, screen),
    classroom: async () => (await loadClass(host, screen))?.open(),
    notes: async () => (await loadClass(host, screen))?.notes(),
    lecture: async () => (await loadClass(host, screen))?.showPlan('raft'),
    present: async (on = true) => (await loadClass(host, screen))?.present(on),
  });
}
