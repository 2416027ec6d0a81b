// What the user has given Diagnose: a text area and a list of files. It works before the analyzer has arrived.
import { element, find, findField } from '../site/elements.js';
import { language } from '../site/settings.js';
import { onChoice, onDrop } from '../tools/controls.js';
import { onTranslated, t } from '../tools/language.js';

/** The most bytes that a paste puts into the text area. More would freeze the page, so it is listed like a file. */
const longestPaste = 100_000;

/** How many ms after the last key the text counts as changed. */
const typingPause = 250;

/** @param {number} bytes */
function formatSize(bytes) {
  const units = ['B', 'kB', 'MB', 'GB'];
  const power = Math.min(Math.floor(Math.log10(bytes || 1) / 3), units.length - 1);
  const number = (bytes / 1000 ** power).toLocaleString(language(), { maximumFractionDigits: 1 });
  return `${number} ${units[power]}`;
}

export class Input {
  #area = findField('diagnose-text');
  /** @type {File[]} */
  #files = [];
  #sample = '';
  #typing = 0;
  #onChange;

  /** @param {() => void} onChange */
  constructor(onChange) {
    this.#onChange = onChange;
    this.#area.addEventListener('input', () => {
      clearTimeout(this.#typing);
      this.#typing = window.setTimeout(onChange, typingPause);
    });
    addEventListener('paste', event => this.#pasted(event));
    onDrop(dropped => this.#add([...dropped.files]));
    onChoice(findField('diagnose-file'), files => this.#add(files));
    onTranslated(() => this.#list());
  }

  /** Returns everything to analyze. The text area is a file without a name. */
  all() {
    const typed = this.#area.value ? [new File([this.#area.value], '')] : [];
    return [...typed, ...this.#files];
  }

  /** Reports whether there is anything but a sample. */
  isOwn() {
    return this.#files.length > 0 || this.#area.value.trim() !== '' && this.#area.value !== this.#sample;
  }

  /** @param {string} sample replaces all input; '' clears it */
  reset(sample) {
    this.#area.value = sample;
    this.#sample = this.#area.value;
    this.#files = [];
    this.#changed();
  }

  /** @param {File} file */
  remove(file) {
    this.#files = this.#files.filter(other => other !== file);
    this.#changed();
  }

  /** Moves the focus to the input, without opening a phone's keyboard. */
  focus() {
    const button = /** @type {HTMLElement} */ (document.querySelector('[data-do=choose]'));
    const target = matchMedia('(pointer: coarse)').matches ? button : this.#area;
    target.focus();
  }

  /** @param {File[]} files */
  #add(files) {
    this.#files.push(...files);
    this.#changed();
  }

  /**
   * Takes a paste anywhere on the page, unless it is for another field.
   * @param {ClipboardEvent} event
   */
  #pasted(event) {
    const text = event.clipboardData?.getData('text/plain');
    if (!text || find('content').hidden || event.target instanceof HTMLInputElement) return;

    const file = new File([text], t('pasted text'));
    if (file.size > longestPaste) {
      event.preventDefault();
      this.#add([file]);
    } else if (event.target !== this.#area) {
      const kept = this.#area.value === this.#sample ? '' : this.#area.value;
      this.#area.value = kept ? `${kept}\n${text}` : text;
      this.#changed();
    }
  }

  #changed() {
    clearTimeout(this.#typing);
    this.#list();
    this.#onChange();
  }

  #list() {
    find('diagnose-files').replaceChildren(...this.#files.map(file => this.#row(file)));
  }

  /** @param {File} file */
  #row(file) {
    const remove = element('button', { type: 'button', className: 'quiet square' }, '✕');
    remove.setAttribute('aria-label', t('Remove %s', file.name));
    remove.addEventListener('click', () => {
      this.remove(file);
      this.focus();
    });
    const name = element('span', { translate: false }, file.name);
    return element('li', {}, name, element('small', {}, formatSize(file.size)), remove);
  }
}
