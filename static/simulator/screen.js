// What a simulator shows without Go: its markup in the user's language, loading progress, failures and updates.
import { fetchCatalog, translator } from '../site/catalog.js';
import { pageURL } from '../site/files.js';
import { language, onLanguage, recall, showLanguage, showTheme, supportedLanguage } from '../site/settings.js';
import { format, textsOf, translateTexts } from '../site/texts.js';
import { isOutdated } from '../site/update.js';
import { Unsupported } from './engine.js';
import { idOf } from './markup.js';

/** @typedef {import('../site/texts.js').Translate} Translate */
/** @typedef {import('../site/catalog.js').Catalog} Catalog */

export class Screen {
  /** @type {Catalog | undefined} */
  catalog;
  translate = translator(() => this.catalog);

  #texts;
  #loading = true;
  #updateDismissed = false;
  /** @type {(() => void) | undefined} shows the loading or failure message again */
  #showStatus;

  /**
   * @param {HTMLElement} root
   * @param {AbortSignal} signal aborts when the root has left the document
   */
  constructor(root, signal) {
    this.root = root;
    this.signal = signal;
    /** The document is one of the site's pages, whose header sets the theme and the language. */
    this.inSite = Boolean(document.querySelector('.site-header'));
    this.isSitePage = this.inSite && root === document.body;

    const title = root === document.body && !this.inSite ? document.querySelectorAll('head title') : [];
    const parts = [this.part('app'), this.part('fatal'), ...title];
    this.#texts = parts.flatMap(part => textsOf(part, '.site-header, .first-screen'));
    if (!this.inSite && this.#recall('theme')) this.setTheme(this.#recall('theme'));

    /** @type {Promise<void>} resolves once Go has painted the first frame */
    this.whenReady = new Promise(resolve => {
      new MutationObserver((_, observer) => {
        if (this.part('app').dataset.state !== 'ready') return;
        observer.disconnect();
        resolve();
      }).observe(this.part('app'), { attributeFilter: ['data-state'] });
    });
    this.#listen();
    this.#translateWhileLoading();
  }

  /**
   * Returns an element of index.html.
   * @param {string} id
   */
  part = id => /** @type {HTMLElement} */ (document.getElementById(idOf(this.root, id)));

  #listen() {
    const { part, signal } = this;
    part('update-reload').onclick = () => location.reload();
    part('update-later').onclick = () => {
      this.#updateDismissed = true;
      part('update').hidden = true;
      part('stage').focus();
    };
    part('fatal-retry').onclick = () => location.reload();
    part('fatal-fresh').onclick = () => {
      try {
        sessionStorage.removeItem('etcdscope.own');
      } catch { /* Then nothing is stored. */ }
      history.replaceState(null, '', this.isSitePage ? pageURL('') : location.pathname);
      location.reload();
    };
    onLanguage(() => this.#translateWhileLoading(), signal);
    if ('storage' in this.root.dataset) {
      document.addEventListener('visibilitychange', () => document.hidden || this.checkForUpdate(), { signal });
    }
  }

  /** @param {string} setting */
  #recall(setting) {
    const { name, storage } = this.root.dataset;
    if (storage === undefined) return '';
    return recall(name ? `${name}.${setting}` : setting);
  }

  /** @param {string | undefined} theme without one, that of the site or the system applies */
  setTheme(theme) {
    if (theme) this.root.dataset.theme = theme;
    else delete this.root.dataset.theme;
    if (this.root === document.body && !this.inSite) showTheme(theme); // for the window's scroll bars
  }

  preferredLanguage() {
    return this.inSite ? language() : supportedLanguage(this.root.dataset.language || this.#recall('language'));
  }

  async #translateWhileLoading() {
    const wanted = this.preferredLanguage();
    if (!this.#loading || wanted === (this.catalog?.language ?? 'en')) return;
    try {
      const catalog = await fetchCatalog(wanted);
      if (this.#loading && wanted === this.preferredLanguage()) this.useCatalog(catalog);
    } catch { /* The host tries again, and reports a failure. */ }
  }

  /** @param {Catalog | undefined} catalog */
  useCatalog(catalog) {
    this.catalog = catalog;
    const code = catalog?.language ?? 'en';
    if (this.root === document.body) showLanguage(code);
    const element = this.root === document.body ? document.documentElement : this.root;
    element.lang = code;
    element.dir = catalog?.direction ?? 'ltr';

    translateTexts(this.#texts, catalog?.entries);
    this.#showStatus?.();
    this.root.dispatchEvent(new CustomEvent('etcdscope:language'));
  }

  /** Leaves the language to the host from now on. */
  handOver() {
    this.#loading = false;
  }

  /**
   * @param {string} id
   * @param {(t: Translate) => string} say
   */
  #display(id, say) {
    this.#showStatus = () => { this.part(id).textContent = say(this.translate); };
    this.#showStatus();
  }

  /**
   * @param {(t: Translate) => string} say
   * @param {number} share of the download, or 0 if that is unknown
   */
  showProgress(say, share = 0) {
    if (this.part('fatal').hidden) this.#display('progress-text', say);
    const bar = /** @type {HTMLProgressElement} */ (this.part('progress'));
    bar.hidden = !share;
    bar.value = 100 * share;
  }

  /** @param {(t: Translate) => string[]} say returns what happened, and what to do about it */
  fail(say) {
    if (this.signal.aborted) return;
    this.part('app').dataset.state = 'failed';
    this.part('loading').hidden = true;
    this.#display('fatal-text', t => say(t).join(' '));
    this.part('fatal').hidden = false;
    this.root.dispatchEvent(new CustomEvent('etcdscope:failed', { detail: say(format)[0] }));
  }

  /** @param {unknown} error why the engine could not be loaded */
  failToLoad(error) {
    const { message } = /** @type {Error} */ (error);
    this.fail(error instanceof Unsupported ? error.say : t => [message + '.',
      navigator.onLine ? t('Check your connection and try again.') : t('You are offline. Reconnect, then try again.')]);
  }

  /**
   * Reports whether the site has been replaced, and if so offers a reload. It never reloads by itself, because the
   * user may be presenting, or reading something that is not saved.
   */
  async checkForUpdate() {
    const outdated = await isOutdated();
    const savesRun = 'address' in this.root.dataset && 'storage' in this.root.dataset;
    if (outdated && savesRun && !this.#updateDismissed) this.part('update').hidden = false;
    return outdated;
  }

  /**
   * Says why a file did not load. Once the site has been replaced the file is gone, and trying again cannot help.
   * @param {string} otherwise what to say if the site is unchanged
   */
  async whyNotLoaded(otherwise) {
    this.#updateDismissed = false;
    if (!await this.checkForUpdate()) return otherwise;
    return this.translate('To use this feature, reload the page and get the new version.');
  }
}
