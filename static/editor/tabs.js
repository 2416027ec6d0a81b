// The Steps and Script tabs. Both show the draft's text, so switching changes nothing.
import { find } from '../site/elements.js';
import { t } from '../tools/language.js';
import { draft } from './draft.js';
import { notify } from './notice.js';

const names = ['steps', 'script'];

export const isScriptShown = () => !find('script-panel').hidden;

/** @param {string} shown */
export function showTab(shown) {
  for (const name of names) {
    find(name + '-panel').hidden = name !== shown;
    find(name + '-tab').ariaSelected = String(name === shown);
    find(name + '-tab').tabIndex = name === shown ? 0 : -1;
  }
  if (shown !== 'script') return;
  import('./script.js').then(script => script.reveal(),
    () => notify(t('The script editor could not be loaded. Check your connection, then reload the page.')));
}

for (const [i, name] of names.entries()) {
  const other = find(names[1 - i] + '-tab');
  find(name + '-tab').addEventListener('click', () => {
    showTab(name);
    draft.refresh();
  });
  find(name + '-tab').addEventListener('keydown', event => {
    if (!['ArrowLeft', 'ArrowRight'].includes(event.key)) return;
    other.focus();
    other.click();
  });
}
