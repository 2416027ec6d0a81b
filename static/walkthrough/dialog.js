// The modal dialog that downloads and embedding use.
import { element } from '../site/elements.js';

/**
 * Opens a dialog, which removes itself and aborts its signal when it is closed.
 * @param {string} title
 * @param {string} closeLabel
 * @param {...Node} content
 */
export function openDialog(title, closeLabel, ...content) {
  const heading = element('h2', { tabIndex: -1 }, title);
  const closeButton = element('button', { type: 'button' }, closeLabel);
  const header = element('div', { className: 'export-header' }, heading, closeButton);
  const dialog = element('dialog', { className: 'export-dialog' }, header, ...content);
  dialog.setAttribute('aria-label', title);

  const controller = new AbortController();
  const close = () => {
    controller.abort();
    dialog.close();
    dialog.remove();
  };
  closeButton.onclick = close;
  dialog.onclose = close;
  addEventListener('hashchange', close, { signal: controller.signal });

  document.querySelector('.tool-page')?.append(dialog);
  dialog.showModal();
  heading.focus();
  return { dialog, closeButton, close, signal: controller.signal };
}

/** Returns a progress bar with a line of text, and a function that updates both. */
export function progressBar() {
  const status = element('span', {});
  const bar = element('progress', {});
  /** @type {import('./film.js').Job['report']} */
  const report = (text, share) => {
    status.textContent = text;
    if (share === undefined) bar.removeAttribute('value');
    else bar.value = share;
  };
  return { node: element('label', { className: 'export-progress' }, status, bar), report };
}

/** @param {unknown} error */
export function errorNode(error) {
  const text = error instanceof Error ? error.message : String(error);
  return element('p', { className: 'tool-error', role: 'alert' }, text);
}
