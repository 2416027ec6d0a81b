// The Download button and its menu.
import { button } from '../site/elements.js';
import { onTranslated, t } from '../tools/language.js';
import { download, downloads } from './download.js';
import { chooseFrom } from './menu.js';

/** @typedef {{script: string, width?: number} | undefined} Source what to download; undefined cancels */

/** @param {(kind: string) => Source | Promise<Source>} current */
export function downloadMenu(current) {
  async function choose() {
    const chosen = await chooseFrom(opener, downloads(), 'stacked');
    if (!chosen) return;
    const source = await current(chosen.name);
    if (source) await download(chosen.name, source.script, { width: source.width });
  }

  const opener = button(t('Download'), choose, { className: 'export-menu', ariaHasPopup: 'dialog' });
  onTranslated(() => { opener.textContent = t('Download'); });
  return opener;
}
