// Handles what a user does on a tool's page: pressing buttons, dropping and choosing files, and leaving.
import { find } from '../site/elements.js';
import { t } from './language.js';

/** How many ms a button says that it has copied its text. */
const confirmation = 2000;

/**
 * @param {HTMLElement} source
 * @param {HTMLElement} button
 * @param {HTMLElement} status a live region; a modal dialog needs its own
 */
export async function copy(source, button, status = find('tool-copied')) {
  let text = source.textContent ?? '';
  if (source instanceof HTMLInputElement || source instanceof HTMLTextAreaElement) {
    text = source.value;
    source.select();
  } else {
    getSelection()?.selectAllChildren(source);
  }

  try {
    await navigator.clipboard.writeText(text);
  } catch { // Plain HTTP has no clipboard API.
    if (!document.execCommand('copy')) {
      status.textContent = t('The text is selected. Press Ctrl+C to copy it.');
      return;
    }
  }
  status.textContent = t('Copied.');
  button.dataset.copied = t('Copied.');
  setTimeout(() => delete button.dataset.copied, confirmation);
}

/**
 * Passes on the command in the data-do of each button that is pressed, and makes the Copy buttons work.
 * @param {(verb: string, argument: string, button: HTMLButtonElement) => void} perform
 */
export function onCommand(perform) {
  find('content').dataset.listening = ''; // Tests wait for it.
  find('content').addEventListener('click', event => {
    const button = /** @type {Element} */ (event.target).closest('button');
    const command = button?.dataset.do ?? button?.dataset.a;
    if (!button || !command) return;

    const [verb] = command.split(' ', 1);
    const argument = command.slice(verb.length + 1);
    if (verb === 'copy') copy(find(argument), button);
    else perform(verb, argument, button);
  });
}

/**
 * Takes files that are dropped anywhere in the window, which the browser would otherwise open in place of the page.
 * @param {(dropped: DataTransfer) => void} take
 */
export function onDrop(take) {
  addEventListener('dragover', event => {
    if (event.dataTransfer?.types.includes('Files')) event.preventDefault();
  });
  addEventListener('drop', event => {
    if (!event.dataTransfer?.files.length) return;
    event.preventDefault();
    if (!find('content').hidden) take(event.dataTransfer);
  });
}

/**
 * @param {HTMLInputElement} chooser
 * @param {(files: File[]) => void} take
 */
export function onChoice(chooser, take) {
  chooser.addEventListener('change', () => {
    const files = [...chooser.files ?? []];
    chooser.value = ''; // so that the same file can be chosen again
    if (files.length) take(files);
  });
}

/**
 * Has the browser ask before the page is left with input, which is never saved.
 * @param {() => boolean} hasInput
 */
export function confirmLeaving(hasInput) {
  addEventListener('beforeunload', event => {
    if (!hasInput()) return;
    event.preventDefault();
    event.returnValue = true; // Chrome needs it before version 119.
  });
}

/**
 * Makes the skip link move the focus without changing the fragment, for a page that keeps its document there.
 * @param {HTMLElement} target while it is hidden, the link works as usual
 */
export function skipTo(target) {
  document.querySelector('.site-skip')?.addEventListener('click', event => {
    if (target.closest('[hidden]')) return;
    event.preventDefault();
    target.focus();
  });
}
