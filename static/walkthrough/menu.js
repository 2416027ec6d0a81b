// The Download button and its menu.
import { element } from '../tools/elements.js';
import { onTranslated, t } from '../tools/language.js';
import { download, downloads } from './download.js';

/** @typedef {{script: string, width?: number} | undefined} Source what to download; undefined cancels */

/** @param {(kind: string) => Source | Promise<Source>} current */
export function downloadMenu(current) {
  const toggle = element('button', { type: 'button' });
  const list = element('div', { className: 'export-formats' });
  const menu = element('div', { className: 'export-menu' }, toggle, list);

  /** @param {boolean} open */
  function show(open) {
    list.hidden = !open;
    toggle.setAttribute('aria-expanded', String(open));
  }

  function dismiss() {
    show(false);
    toggle.focus();
  }

  /** @param {string} kind */
  async function choose(kind) {
    dismiss();
    const source = await current(kind);
    if (source) await download(kind, source.script, { width: source.width });
  }

  function translate() {
    toggle.textContent = t('Download');
    list.replaceChildren(...downloads().map(({ kind, label, detail }) => (
      element('button', { type: 'button', name: kind, onclick: () => choose(kind) },
        label, element('small', {}, detail)))));
  }

  toggle.onclick = () => show(Boolean(list.hidden));
  menu.onkeydown = event => {
    if (event.key === 'Escape') dismiss();
    if (event.key !== 'ArrowDown' && event.key !== 'ArrowUp') return;
    event.preventDefault();
    show(true);
    const buttons = [...menu.querySelectorAll('button')];
    const next = buttons.findIndex(button => button === event.target) + (event.key === 'ArrowDown' ? 1 : -1);
    buttons.at(next % buttons.length)?.focus();
  };
  for (const type of ['pointerdown', 'keyup']) {
    addEventListener(type, event => {
      if (!event.composedPath().includes(menu)) show(false);
    });
  }
  onTranslated(translate);
  translate();
  show(false);
  return menu;
}
