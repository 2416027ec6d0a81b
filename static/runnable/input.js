// Turns what a reader does under a block, or in the panel, into actions for the worker.

/** @typedef {{name: string, values?: string[]}} Action */

/**
 * @param {Action} action
 * @returns {Record<string, unknown>} the fields that web/figure/runnable_calls.go reads
 */
export function fieldsOf({ name, values = [] }) {
  return { action: name, values: values.length, ...Object.fromEntries(values.map((value, i) => ['value' + i, value])) };
}

/**
 * A field's name is its position among the values, where that differs from its position in the form.
 * @param {HTMLFormElement} form
 */
function valuesOf(form) {
  const fields = /** @type {NodeListOf<HTMLInputElement>} */ (form.querySelectorAll('input, select, textarea'));
  return [...fields].sort((a, b) => Number(a.name) - Number(b.name)).map(field => field.value);
}

/** The lines that have been typed in the terminal, which the arrow keys bring back. */
class History {
  /** @type {string[]} */
  #lines = [];
  #position = 0;

  /** @param {string} line */
  add(line) {
    if (line.trim() && line !== this.#lines.at(-1)) this.#lines.push(line);
    this.#position = this.#lines.length;
  }

  /**
   * @param {HTMLTextAreaElement} field
   * @param {number} step
   * @returns {boolean} whether it has changed the field. A line that is half typed stays.
   */
  recall(field, step) {
    if (field.value !== '' && field.value !== this.#lines[this.#position]) return false;
    this.#position = Math.min(Math.max(this.#position + step, 0), this.#lines.length);
    field.value = this.#lines[this.#position] ?? '';
    return true;
  }
}

/** @param {HTMLTextAreaElement} field */
function fitToText(field) {
  const mostRows = 6;
  field.rows = Math.min(field.value.split('\n').length, mostRows);
}

/**
 * @param {HTMLElement} root
 * @param {(action: Action) => void} act
 * @param {AbortSignal} signal
 */
export function listen(root, act, signal) {
  const history = new History();

  root.addEventListener('click', event => {
    const button = /** @type {Element} */ (event.target).closest('button');
    if (button?.dataset.action) act({ name: button.dataset.action, values: [button.value] });
  }, { signal });

  root.addEventListener('change', ({ target }) => {
    if (target instanceof HTMLSelectElement && target.dataset.action) {
      act({ name: target.dataset.action, values: [target.value] });
    }
  }, { signal });

  root.addEventListener('input', ({ target }) => {
    if (target instanceof HTMLTextAreaElement && target.closest('.er-input')) fitToText(target);
  }, { signal });

  root.addEventListener('submit', event => {
    event.preventDefault();
    const form = /** @type {HTMLFormElement} */ (event.target);
    const values = valuesOf(form);
    act({ name: form.dataset.action ?? '', values });
    const line = form.matches('.er-input') && form.querySelector('textarea');
    if (!line) return;
    history.add(values[0]);
    line.value = '';
    fitToText(line);
  }, { signal });

  root.addEventListener('keydown', event => {
    const target = /** @type {HTMLElement} */ (event.target);
    // The page cannot see that the focus is in a field, and would take its keys as shortcuts.
    if (target.matches('input, select, textarea') && event.key !== 'Tab') event.stopPropagation();
    const handled = target instanceof HTMLTextAreaElement && target.closest('.er-input')
      ? terminalKey(event, target, history, act)
      : formKey(event, target.closest('form'));
    if (handled) event.preventDefault();
  }, { signal });
}

/**
 * @param {KeyboardEvent} event
 * @param {HTMLFormElement | null} form
 * @returns {boolean} whether the key has a meaning
 */
function formKey(event, form) {
  if (!form || event.isComposing) return false;
  const cancel = /** @type {HTMLElement | null} */ (form.querySelector('[data-escape]'));
  if (event.key === 'Escape' && cancel) cancel.click();
  else if (event.key === 'Enter' && (event.ctrlKey || event.metaKey)) form.requestSubmit();
  else return false;
  return true;
}

/**
 * @param {KeyboardEvent} event
 * @param {HTMLTextAreaElement} field
 * @param {History} history
 * @param {(action: Action) => void} act
 * @returns {boolean} whether the key has a meaning
 */
function terminalKey(event, field, history, act) {
  if (event.isComposing) return false;
  if (event.key === 'Enter' && !event.shiftKey && !field.value.endsWith('\\')) {
    field.form?.requestSubmit();
    return true;
  }
  if (event.key === 'c' && event.ctrlKey && field.selectionStart === field.selectionEnd) {
    if (field.value === '') act({ name: 'interrupt' });
    field.value = '';
    return true;
  }
  const step = { ArrowUp: -1, ArrowDown: 1 }[event.key];
  const recalled = step !== undefined && history.recall(field, step);
  fitToText(field);
  return recalled;
}
