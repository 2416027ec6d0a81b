// Where the panel is. It goes beside the text if there is room, if need be by narrowing that. Otherwise it is a
// sheet at the bottom, and the page gets that much longer.

/** @typedef {import('./page.js').Block} Block */

// Lengths in CSS pixels.
const widest = 440;
const narrowest = 340;
const margin = 16;
const narrowestText = 420;
const narrowestWindow = 860;

const page = document.documentElement;

/**
 * Returns the element that scrolls a block, which is not the window on every site.
 * @param {Element} element
 */
function scrollerOf(element) {
  for (let outer = element.parentElement; outer && outer !== document.body; outer = outer.parentElement) {
    const overflows = outer.scrollHeight > outer.clientHeight + 1;
    if (overflows && /auto|scroll/.test(getComputedStyle(outer).overflowY)) return outer;
  }
  return window;
}

/** Returns how far down the page's own fixed or sticky header reaches. */
function headerBottom() {
  let bottom = 0;
  for (const element of document.elementsFromPoint(page.clientWidth - 2 * margin, 20)) {
    const box = element.getBoundingClientRect();
    const isHeader = box.height < 160 && /fixed|sticky/.test(getComputedStyle(element).position);
    if (isHeader) bottom = Math.max(bottom, box.bottom);
  }
  return bottom;
}

export class Panel {
  host = document.createElement('etcd-run-panel');
  content = document.createElement('div');
  /** Of the picture. */
  width = widest;
  isOpen = true;
  isAttached = false;
  #isSheet = false;
  #windowWidth = 0;
  #status = document.createElement('div');
  #sizes = new ResizeObserver(() => this.#padBottom());
  #listeners = new AbortController();
  /** @type {(() => void)[]} each takes back a change to the page's inline styles */
  #undo = [];

  /**
   * @param {CSSStyleSheet} sheet
   * @param {Block[]} blocks
   * @param {() => void} redraw
   */
  constructor(sheet, blocks, redraw) {
    this.blocks = blocks;
    this.redraw = redraw;
    this.content.className = 'er-dock';
    this.#status.className = 'ef-status';
    this.#status.setAttribute('role', 'status');
    const root = this.host.attachShadow({ mode: 'open' });
    root.adoptedStyleSheets = [sheet];
    root.append(this.content, this.#status);
    this.#chooseLayout();
  }

  attach() {
    this.isAttached = true;
    document.body.append(this.host);
    this.#place();
    this.#sizes.observe(this.content);
    addEventListener('resize', () => {
      if (this.#windowWidth === innerWidth) return; // A phone's keyboard or address bar has moved.
      this.#restorePage();
      this.#chooseLayout();
      this.#place();
      this.redraw();
    }, { signal: this.#listeners.signal });
  }

  remove() {
    this.#listeners.abort();
    this.#sizes.disconnect();
    this.#restorePage();
    this.host.remove();
  }

  toggle() {
    this.isOpen = !this.isOpen;
    const visible = this.#frames().find(frame => frame.getBoundingClientRect().bottom > 0);
    this.holdStill(visible, () => this.#place());
    this.redraw();
  }

  focusTerminal() {
    if (!this.isOpen) this.toggle();
    const field = /** @type {HTMLElement | null} */ (this.content.querySelector('.er-input textarea'));
    field?.focus({ preventScroll: true });
  }

  /** @param {string} text */
  announce(text) {
    // A live region ignores a text that it has already.
    this.#status.textContent = text === this.#status.textContent ? text + '\u00a0' : text;
  }

  /**
   * Makes a change to the page, and scrolls so that an element stays where it is, if the reader can see it.
   * @param {Element | undefined} anchor
   * @param {() => void} change
   */
  holdStill(anchor, change) {
    const before = anchor?.getBoundingClientRect();
    change();
    if (!anchor || !before || before.bottom < 0 || before.top > innerHeight) return;
    const moved = anchor.getBoundingClientRect().bottom - before.bottom;
    if (Math.abs(moved) >= 1) scrollerOf(anchor).scrollBy({ top: moved, behavior: 'instant' });
  }

  /**
   * Scrolls the beginning of an element out from under the sheet or the window's edge, if it is near.
   * @param {Element} element
   */
  reveal(element) {
    const wanted = 180;
    const box = element.getBoundingClientRect();
    const limit = this.#isSheet && this.isAttached ? this.content.getBoundingClientRect().top : innerHeight;
    const hidden = box.top + Math.min(box.height, wanted) + margin - limit;
    const isNear = box.top < innerHeight + margin;
    if (hidden > 0 && isNear) scrollerOf(element).scrollBy({ top: hidden, behavior: 'instant' });
  }

  #frames() {
    return this.blocks.filter(block => block.slot && block.frame.getClientRects().length > 0).map(block => block.frame);
  }

  /** Returns the edges of the column of text. */
  #column() {
    const boxes = this.#frames().map(frame => frame.getBoundingClientRect());
    for (const frame of this.#frames()) { // The prose may be wider than the code.
      const prose = frame.parentElement?.querySelector(':scope > p');
      if (prose) boxes.push(prose.getBoundingClientRect());
    }
    return { left: Math.min(...boxes.map(box => box.left)), right: Math.max(...boxes.map(box => box.right)) };
  }

  /** Decides between the side and a sheet, by trying the side. */
  #chooseLayout() {
    const wasSheet = this.#isSheet;
    const free = page.clientWidth - this.#column().right - 2 * margin;
    this.#windowWidth = innerWidth;
    this.width = Math.round(Math.min(Math.max(free, innerWidth * 0.28, narrowest), widest));
    this.#isSheet = innerWidth < narrowestWindow;
    if (!this.#isSheet) {
      const visible = this.#frames().find(frame => frame.getBoundingClientRect().bottom > 0);
      this.holdStill(visible, () => {
        this.#isSheet = !this.#makeRoom();
        this.#restorePage();
      });
    }
    if (this.#isSheet) this.width = Math.min(page.clientWidth, widest);
    if (this.#isSheet !== wasSheet) this.isOpen = !this.#isSheet;
  }

  /** Returns the element that holds the page's text, without its header and sidebars. */
  #article() {
    const frames = this.#frames();
    let article = frames[0]?.parentElement?.closest('article, main, [role=main]') ?? frames[0]?.parentElement;
    while (article && !frames.every(frame => article?.contains(frame))) article = article.parentElement;
    return /** @type {HTMLElement} */ (article ?? document.body);
  }

  /** Narrows the text until it is clear of the panel, and reports whether that has left it wide enough. */
  #makeRoom() {
    const limit = page.clientWidth - this.width - 2 * margin;
    const { left, right } = this.#column();
    if (right <= limit + 1) return true;

    // The article keeps its outer size, so that nothing around it moves.
    const article = this.#article();
    const width = article.getBoundingClientRect().width + 'px';
    let padding = parseFloat(getComputedStyle(article).paddingRight);
    this.#setStyle(article, 'box-sizing', 'border-box');
    for (const name of ['width', 'min-width', 'max-width']) this.#setStyle(article, name, width);
    // A column that is centered in it moves by only a part of the padding, so it takes a few rounds.
    for (let round = 0; round < 12 && this.#column().right > limit + 1; round++) {
      padding += Math.max(this.#column().right - limit, margin);
      this.#setStyle(article, 'padding-right', Math.round(padding) + 'px');
    }
    const column = this.#column();
    return column.right <= limit + 1 && column.right - column.left >= Math.min(narrowestText, right - left);
  }

  #place() {
    this.#restorePage();
    this.content.dataset.layout = this.#isSheet ? 'sheet' : 'side';
    this.content.toggleAttribute('data-open', this.isOpen);
    this.content.style.setProperty('--er-width', this.width + 'px');
    this.content.style.setProperty('--er-top', headerBottom() + margin + 'px');
    if (this.isOpen && !this.#isSheet) this.#makeRoom();
    this.#padBottom();
  }

  /** Lets the end of the page, and anything that gets the focus, scroll clear of the sheet. */
  #padBottom() {
    if (!this.#isSheet) return;
    const height = this.content.offsetHeight + 'px';
    for (const name of ['padding-bottom', 'scroll-padding-bottom']) this.#setStyle(page, name, height);
  }

  /**
   * @param {HTMLElement} element of the page
   * @param {string} name
   * @param {string} value
   */
  #setStyle({ style }, name, value) {
    const original = style.getPropertyValue(name), priority = style.getPropertyPriority(name);
    this.#undo.push(() => style.setProperty(name, original, priority));
    style.setProperty(name, value, 'important');
  }

  #restorePage() {
    while (this.#undo.length > 0) {
      this.#undo.pop()?.();
      page.getBoundingClientRect(); // Safari does not reflow the text if its padding and box-sizing change at once.
    }
  }
}
