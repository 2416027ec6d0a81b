// Opens the search dialog. It opens at once, so that nothing typed is lost while its code and the index load.
import { element } from '../site/elements.js';
import { fileURL } from '../site/files.js';
import { text } from './texts.js';

/** @param {HTMLDialogElement} dialog */
async function open(dialog) {
  const status = dialog.querySelector('[role=status]');
  if (!dialog.open) dialog.showModal();
  dialog.querySelector('input')?.select();
  status?.replaceChildren(text('loading'));
  try {
    const search = await import(fileURL('search.js'));
    await search.refresh();
  } catch {
    const reload = element('button', { className: 'g-button', onclick: () => location.reload() }, text('reload'));
    status?.replaceChildren(text('failed'), ' ', reload);
  }
}

export function attachSearch() {
  const dialog = document.getElementById('search');
  if (!(dialog instanceof HTMLDialogElement)) return; // The single file has no search.

  document.getElementById('open-search')?.addEventListener('click', () => open(dialog));
  document.addEventListener('keydown', event => {
    const [target] = event.composedPath();
    const slashIsTaken = target instanceof Element && target.matches('input, textarea, [data-letters], .app *');
    const wanted = event.ctrlKey || event.metaKey ? event.key === 'k' : event.key === '/' && !slashIsTaken;
    if (!wanted || event.defaultPrevented) return;
    event.preventDefault();
    open(dialog);
  });
}
