// Takes a snapshot that was dropped on another page to the inspector.
//
// A File cannot outlive its document without being stored, so the inspector opens in a new tab and asks its opener for
// the file. Browsers only open a tab on a click, which is why the user is asked first.
import { element } from '../site/elements.js';
import { pageURL } from '../site/files.js';

const request = 'etcdscope:snapshot';

/** The single HTML file has no origin that a message could name. */
const ownOrigin = location.protocol === 'file:' ? '*' : location.origin;

/**
 * @param {MessageEvent} event
 * @param {Window | null} sender
 */
const isFrom = (event, sender) => event.source === sender && (ownOrigin === '*' || event.origin === ownOrigin);

/**
 * @param {File} file
 * @returns {boolean} whether the browser allowed it
 */
function openInspector(file) {
  const inspector = open(pageURL('snapshot/'));
  if (!inspector) return false;
  addEventListener('message', function answer(event) {
    if (!isFrom(event, inspector) || event.data !== request) return;
    removeEventListener('message', answer);
    inspector.postMessage(file, ownOrigin);
  });
  return true;
}

/**
 * @param {File} file
 * @param {HTMLElement} parent of the dialog
 * @param {(template: string, ...args: unknown[]) => string} t
 */
export function offerInspector(file, parent, t) {
  const title = t('Open this file in the snapshot inspector?');
  const text = element('p', {}, t('%s looks like etcd data. It opens in a new tab, and is never uploaded.', file.name));
  /** @param {Event} event */
  function accept(event) {
    if (openInspector(file)) return;
    event.preventDefault();
    text.textContent = t('The browser blocked the new tab. Open %s and drop the file there.', pageURL('snapshot/'));
  }

  const dialog = element('dialog', { className: 'snapshot-offer', onclose: () => dialog.remove() },
    element('h2', {}, title),
    text,
    element('form', { method: 'dialog', className: 'row' },
      element('button', { className: 'primary', onclick: accept }, t('Open the inspector')),
      element('button', {}, t('Cancel'))));
  dialog.setAttribute('aria-label', title);
  parent.append(dialog);
  dialog.showModal();
}

/** @param {(file: File) => void} take is called if the page that opened this one has a file for it */
export function receiveSnapshot(take) {
  if (!window.opener) return;
  addEventListener('message', event => {
    if (isFrom(event, window.opener) && event.data instanceof File) take(event.data);
  });
  window.opener.postMessage(request, '*'); // It reveals nothing, and naming an origin logs an error for other openers.
}
