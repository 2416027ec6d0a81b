// Shows a run in place of the tool, under a history entry of its own.
//
// The tool stays in the document, so its input survives Back and Forward without being saved. For the same reason the
// simulator's root has neither data-storage nor data-address, and the history entry holds nothing but a fixed fragment.
import { element, find } from '../site/elements.js';
import { fileURL } from '../site/files.js';
import { onLanguage } from '../site/settings.js';
import { whyLoadingFailed } from './binary.js';
import { hideError, showError } from './status.js';

/** @typedef {import('../simulator/host.js').Host} Host */

const skipLink = document.querySelector('.site-skip');

function loadStyles() {
  return new Promise((resolve, reject) => {
    const onerror = () => reject(new Error('etcdscope.css'));
    const href = fileURL('etcdscope.css');
    document.head.append(element('link', { rel: 'stylesheet', href, onload: resolve, onerror }));
  });
}

/** @returns {Promise<Host>} */
async function mountSimulator() {
  const [{ mount, unmountRemoved }] = await Promise.all([import('../simulator/mount.js'), loadStyles()]);
  const root = element('div', { className: 'etcdscope' });
  root.dataset.letters = '';
  find('reproduction-place').append(root);
  try {
    const host = await mount(root);
    root.querySelector('header')?.setAttribute('role', 'none'); // The site's header is the page's only banner.
    await Promise.all([host.whenReady, host.spoken]);
    return host;
  } catch (error) {
    root.remove();
    unmountRemoved();
    throw error;
  }
}

export class Reproduction {
  /** @type {object | undefined} */
  #run;
  /** @type {Promise<Host> | undefined} */
  #mounting;
  /** @type {Host | undefined} */
  #host;
  #wasPlaying = false;
  /** Where the user was in the tool. */
  #left = { scroll: 0, focused: document.activeElement };
  #fragment;

  /** @param {string} fragment of the reproduction's address, with its # */
  constructor(fragment) {
    this.#fragment = fragment;
    addEventListener('hashchange', () => this.#followAddress());
    addEventListener('click', event => this.#skip(event));
    find('reproduction-back').addEventListener('click', () => history.back());
    onLanguage(() => this.#setTitle());
    this.#followAddress();
  }

  get shown() {
    return !find('reproduction-place').hidden;
  }

  /** @param {object} run as web/internal/ui/illustration takes it */
  async open(run) {
    if (this.shown) return; // Its button was pressed twice.
    hideError();
    this.#run = run;
    this.#wasPlaying = false;
    history.pushState(null, '', this.#fragment);
    this.#show();

    try {
      this.#mounting ??= mountSimulator();
      this.#host = await this.#mounting;
    } catch (error) {
      this.#mounting = undefined;
      if (this.#run === run) await this.#failed(run, /** @type {Error} */ (error));
      return;
    }
    if (this.#run === run) this.#host.illustrate(run);
  }

  /** Makes the run unreachable, because the input that it came from has changed. */
  forget() {
    if (!this.shown) this.#run = undefined;
    find('reproduction-gone').hidden = true;
  }

  /**
   * @param {object} run
   * @param {Error} error
   */
  async #failed(run, error) {
    this.#run = undefined;
    if (this.shown) history.back();
    showError(await whyLoadingFailed(error.message), () => this.open(run));
  }

  #followAddress() {
    if (location.hash !== this.#fragment) {
      if (this.shown) this.#hide();
    } else if (!this.#run) {
      history.replaceState(null, '', location.pathname + location.search);
      find('reproduction-gone').hidden = false;
    } else if (!this.shown) {
      this.#show();
    }
  }

  #show() {
    this.#left = { scroll: scrollY, focused: document.activeElement };
    find('content').hidden = true;
    skipLink?.setAttribute('href', '#reproduction-title');
    find('reproduction-place').hidden = false;
    this.#setTitle();
    scrollTo(0, 0);
    find('reproduction-title').focus();
    if (this.#wasPlaying) this.#host?.perform('play');
  }

  #hide() {
    this.#wasPlaying = Boolean(this.#host?.state()?.playing);
    if (this.#wasPlaying) this.#host?.perform('pause');
    const place = find('reproduction-place');
    for (const dialog of place.querySelectorAll('dialog')) dialog.close(); // A modal one would block the tool.

    place.hidden = true;
    find('content').hidden = false;
    skipLink?.setAttribute('href', '#content');
    this.#setTitle();
    scrollTo(0, this.#left.scroll);
    if (this.#left.focused instanceof HTMLElement) this.#left.focused.focus({ preventScroll: true });
  }

  #setTitle() {
    const title = `${find('content').querySelector('h1')?.textContent} · etcdscope`;
    document.title = this.shown ? `${find('reproduction-title').textContent} · ${title}` : title;
  }

  /**
   * Follows a skip link without changing the fragment, which would close the reproduction.
   * @param {MouseEvent} event
   */
  #skip(event) {
    const link = /** @type {Element} */ (event.target).closest('a[href^="#"]');
    if (!this.shown || !(link instanceof HTMLAnchorElement)) return;
    event.preventDefault();
    document.getElementById(link.hash.slice(1))?.focus();
  }
}
