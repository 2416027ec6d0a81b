// An <etcd-scope> that has a view attribute. etcd-scope.js loads this module when the first one comes into view.
// The worker runs and draws the figure; this side passes on requests, one at a time, and shows the replies.

// Never await at the top level of a module: Safari then runs all importers but the first too early (WebKit bug 242740).
import { listen } from './figure-input.js';
import { addFonts, isOnDark, paint, toPNG } from './figure-paint.js';
import { fetchText, fileURL, loadLanguage, send } from './figure-worker.js';

/** @typedef {import('./figure-worker.js').Reply} Reply */
/** @typedef {HTMLElement & {tell: (type: string, detail: unknown) => void, failed: (error: Error) => void}} Host */

const fontsLoaded = addFonts(fileURL), sheet = new CSSStyleSheet();
const styled = fetchText('figure.css').then(css => sheet.replace(css));
styled.catch(() => {}); // Each figure reports it.

/** @type {Map<Element, Figure>} */
const figures = new Map();
const visibility = new IntersectionObserver(list => list.forEach(e => figures.get(e.target)?.see(e.isIntersecting)));
const sizes = new ResizeObserver(list => list.forEach(e => figures.get(e.target)?.resized()));
const reducedMotion = matchMedia('(prefers-reduced-motion: reduce)');
let count = 0;

const followTheme = () => figures.forEach(figure => figure.followTheme());
const themes = new MutationObserver(followTheme);
matchMedia('(prefers-color-scheme: dark)').addEventListener('change', followTheme);
for (const element of [document.documentElement, document.body]) {
  themes.observe(element, { attributes: true });
  element.addEventListener('transitionend', e => e.propertyName === 'color' && e.target === element && followTheme());
}

/** Resolves at the next animation frame, or soon if the tab is hidden and has none. */
const nextFrame = () => new Promise(resolve => {
  requestAnimationFrame(resolve);
  setTimeout(resolve, 250);
});

/**
 * @param {unknown} value
 * @param {number} least
 * @param {number} most
 */
function number(value, least, most) {
  if (typeof value === 'number' && value >= least && value <= most) return String(value);
  throw new Error(`expected a number from ${least} to ${most}`);
}

export class Figure {
  #id = ++count;
  #root = document.createElement('div');
  #status = document.createElement('div');
  /** @type {Promise<unknown>} */
  #queue = Promise.resolve();
  /** @type {Map<string, Record<string, string>>} requests that wait, and that a later one may replace */
  #replaceable = new Map();
  #waiting = 0; // actions of the reader, for which a replay is cut short
  #visible = true;
  #looping = false;
  #lang = 'en';
  #failure = '';
  #drawnWidth = 0;
  #height = 0;
  #last = { playing: false, at: -1, link: '', told: 0 };

  /** @param {Host} host */
  constructor(host) {
    this.host = host;
    Object.assign(this.#status, { className: 'ef-status', role: 'status' });
    listen(this.#root, (fields, replaces) => this.#act(fields, replaces));
    figures.set(host, this);
    visibility.observe(host);
    sizes.observe(host);
    this.start();
  }

  /** Runs the script from the beginning. */
  start() {
    this.#inTurn(async () => {
      if (document.readyState === 'loading') await new Promise(done => addEventListener('DOMContentLoaded', done));
      this.#failure = '';
      this.#lang = await loadLanguage(this.host.closest('[lang]')?.getAttribute('lang') ?? 'en') ?? 'en';
      await this.#complete({ type: 'start', view: this.#attribute('view'), title: this.#attribute('title'),
        controls: this.#attribute('data-controls') || this.#attribute('controls'), script: this.#script() });
      if (this.host.hasAttribute('run')) await this.#complete({ type: 'open', text: this.#attribute('run') });
      if (this.host.hasAttribute('speed')) await this.#complete({ type: 'speed', n: this.#attribute('speed') });
      if (this.host.hasAttribute('autoplay') && !reducedMotion.matches) await this.#complete({ type: 'play' });
      this.host.tell('ready', { version: 1 });
    }).catch(error => this.#report(error));
  }

  close() {
    figures.delete(this.host);
    visibility.unobserve(this.host);
    sizes.unobserve(this.host);
    this.#root.remove();
    this.#status.remove();
    this.#visible = false;
    this.#inTurn(() => send(this.#id, { type: 'close' })).catch(() => {}); // It may never have started.
  }

  /**
   * Carries out one of the element's methods.
   * @param {string} type
   * @param {any} value
   * @param {boolean} [wait] whether a command plays out
   */
  ask(type, value, wait) {
    return this.#inTurn(async () => await this.#answer(type, value, wait) ?? null);
  }

  /**
   * @param {string} type
   * @param {any} value
   * @returns {Promise<unknown>}
   */
  async #answer(type, value, wait = true) {
    /** @param {Record<string, string>} [fields] */
    const request = fields => this.#complete({ type, quiet: 'yes', ...fields });
    switch (type) {
      case 'do': return (await request({ text: String(value), wait: wait ? '' : 'no' })).output ?? '';
      case 'link': return fileURL('.') + this.#last.link;
      case 'theme': return this.host.setAttribute('theme', value);
      case 'seek': return this.#seek(value);
      case 'step': return (await request({ n: number(value, -1000, 1000) })).value;
      case 'speed': return (await request({ n: value === 'adaptive' ? '0' : number(value, 0.0001, 100000) })).value;
      case 'reset': return (await request(value === undefined ? {} : { seed: String(value) })).value;
      case 'panels': return (await request({ type: 'view', text: String(value).split(/[\s,]/)[0] })).value;
      case 'lang':
        this.#lang = await loadLanguage(String(value)) ?? 'en';
        return (await request({ type: 'tick' })).value;
      case 'image': {
        if (!['svg', 'png'].includes(value)) throw new Error('expected one of svg, png');
        const svg = (await request()).value;
        return value === 'png' ? toPNG(svg) : new Blob([svg], { type: 'image/svg+xml' });
      }
      default: return (await request({ text: String(value ?? '') })).value;
    }
  }

  /** @param {number | string} to ms, or "1200ms", "1.2s", "step:42" or "mark:split" */
  async #seek(to) {
    const [, kind, name] = /^(step|mark):(.+)/.exec(String(to)) ?? [];
    let at = kind ? 0 : parseFloat(String(to)) * (/\ds$/.test(String(to)) ? 1000 : 1);
    if (kind === 'mark') {
      const { marks } = /** @type {{marks: {at: number, text: string}[]}} */ (await this.#answer('state', ''));
      const mark = marks.find(m => m.text.includes(name));
      if (!mark) throw new Error('this run has no event that contains ' + name.slice(0, 40));
      at = mark.at;
    }
    await this.#complete({ type: 'seek', quiet: 'yes', n: number(at, 0, 3e10) });
    if (kind === 'step') await this.#answer('step', Number(name));
  }

  /** @param {boolean} visible */
  see(visible) {
    this.#visible = visible;
    this.#keepPlaying();
  }

  resized() {
    if (this.#drawnWidth && this.#width() !== this.#drawnWidth) this.#act({ type: 'tick' }, 'resize');
    if (this.#root.isConnected && this.#height !== this.host.offsetHeight) {
      this.host.tell('resize', { height: this.#height = this.host.offsetHeight });
    }
  }

  followTheme() {
    const theme = this.#attribute('theme'), asked = ['light', 'dark', 'projector'].includes(theme);
    this.#root.dataset.figureScheme = (asked ? theme === 'dark' : isOnDark(this.host)) ? 'dark' : 'light';
  }

  /** @param {string} name */
  #attribute(name) { return this.host.getAttribute(name) ?? ''; }

  /** The script is an attribute, or the element's own text. Child elements are the fallback. */
  #script() {
    return this.host.getAttribute('script') ??
      [...this.host.childNodes].filter(node => node instanceof Text).map(node => node.data).join('');
  }

  /** A figure that was prerendered keeps to the two widths of web/figure, so that nothing moves when it starts. */
  #width() {
    const width = this.host.clientWidth - 2;
    if (width <= 0) return this.#drawnWidth || 760; // It is hidden.
    return !this.host.querySelector('.etcd-figure') ? width : width >= 600 ? 760 : 360;
  }

  /**
   * @template T
   * @param {() => Promise<T>} work
   */
  #inTurn(work) {
    const done = this.#queue.then(work);
    this.#queue = done.catch(() => {}); // The caller has the error.
    return done;
  }

  /** @type {import('./figure-input.js').Act} */
  #act(fields, replaces) {
    if (replaces) {
      const waits = this.#replaceable.has(replaces);
      this.#replaceable.set(replaces, fields);
      if (waits) return;
    }
    const byReader = fields.type !== 'tick';
    this.#waiting += Number(byReader);
    this.#inTurn(async () => {
      const latest = this.#replaceable.get(replaces ?? '') ?? fields;
      this.#replaceable.delete(replaces ?? '');
      this.#waiting -= Number(byReader);
      await this.#complete(latest);
      if (!byReader) return;
      this.#status.textContent = [...this.#root.querySelectorAll('.ef-caption, .ef-output')]
        .map(element => element.textContent).join(' ');
    }).catch(error => this.#report(error));
  }

  /** @param {Error & {line?: number}} error */
  #report(error) {
    if (this.#root.isConnected) this.host.tell('error', { text: error.message, line: error.line ?? 0 });
    else this.host.failed(error);
  }

  /**
   * Sends a request, and then ticks until the figure is done with it.
   * @param {Record<string, string>} fields
   */
  async #complete(fields) {
    if (this.#failure) throw new Error(this.#failure);
    let reply = await this.#exchange(fields);
    for (let before = performance.now(); reply.busy;) {
      if (reply.at !== undefined) await nextFrame();
      const elapsed = performance.now() - before;
      before += elapsed;
      reply = await this.#exchange({ type: 'tick', elapsed: String(elapsed), quiet: fields.quiet ?? '' });
    }
    if (fields.type === 'reset') this.#root.querySelectorAll('input').forEach(e => { e.value = e.defaultValue; });
    this.#keepPlaying();
    return reply;
  }

  /** @param {Record<string, string>} fields */
  async #exchange(fields) {
    const still = !this.#visible || document.hidden || this.#waiting > 0 || reducedMotion.matches;
    const reply = await send(this.#id, { lang: this.#lang, width: String(this.#drawnWidth = this.#width()),
      home: this.#attribute('allow-links') === 'false' ? '' : fileURL('.'), still: still ? 'yes' : '',
      seed: this.#attribute('seed'), members: this.#attribute('nodes'), ...fields });
    await Promise.all([styled, fontsLoaded]); // Otherwise the text would move when they arrive.
    if (reply.html) this.#show(reply.html);
    this.#tell(reply);
    if (reply.fatal) this.#failure = reply.error ?? '';
    if (reply.error) throw Object.assign(new Error(reply.error), { line: reply.line });
    return reply;
  }

  /** @param {string} html */
  #show(html) {
    const shadow = /** @type {ShadowRoot} */ (this.host.shadowRoot);
    paint(this.#root, html);
    if (this.#root.isConnected || figures.get(this.host) !== this) return;
    this.followTheme();
    shadow.adoptedStyleSheets = [shadow.adoptedStyleSheets[0], sheet];
    shadow.querySelector('.failure')?.remove();
    shadow.append(this.#root, this.#status);
    /** @type {HTMLElement} */ (shadow.querySelector('slot')).hidden = true;
  }

  /** @param {Reply} reply */
  #tell({ notices, playing = false, at, link, busy }) {
    const last = this.#last;
    notices?.forEach(notice => this.host.tell(notice.kind, notice));
    if (playing !== last.playing) this.host.tell(playing ? 'play' : 'pause', { at });
    last.playing = playing;
    if (at === undefined || (playing || busy) && performance.now() - last.told < 100) return;
    last.told = performance.now();
    if (at !== last.at) this.host.tell('time', { at: last.at = at });
    if (link !== undefined && link !== last.link) this.host.tell('linkchange', { at, text: last.link = link });
  }

  /** Lets time pass while the figure is playing and in view. */
  async #keepPlaying() {
    if (this.#looping) return;
    this.#looping = true;
    for (let before = performance.now(); this.#last.playing && this.#visible;) {
      await new Promise(requestAnimationFrame);
      const elapsed = performance.now() - before;
      before += elapsed;
      await this.#inTurn(() => this.#exchange({ type: 'tick', elapsed: String(elapsed) })).catch(error => {
        this.#last.playing = false;
        this.#report(error);
      });
    }
    this.#looping = false;
  }
}
