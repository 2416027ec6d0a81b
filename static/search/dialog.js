// Opens the search dialog. It opens at once, so that nothing typed is lost while its code and the index load.
import { fileURL } from '../site/files.js';

/** @type {Promise<void> | undefined} */
let ready;

/** @param {HTMLDialogElement} dialog */
function open(dialog) {
  if (!dialog.open) dialog.showModal();
  dialog.querySelector('input')?.select();
  ready ??= import(fileURL('search.js')).then(search => search.attach(dialog)).catch(() => {
    ready = undefined;
    const reload = document.createElement('button');
    reload.className = 'g-button';
    reload.textContent = dialog.dataset.reload ?? '';
    reload.onclick = () => location.reload();
    dialog.querySelector('[role=status]')?.replaceChildren(dialog.dataset.failed ?? '', ' ', reload);
  });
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
