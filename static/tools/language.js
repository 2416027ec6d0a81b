// Keeps the catalog of the site's language, for a tool's script and its worker.
import { fetchCatalog, translator } from '../site/catalog.js';
import { isSingleFile, pageURL } from '../site/files.js';
import { language, onLanguage, showLanguage } from '../site/settings.js';
import { showError } from './status.js';

/** @type {import('../site/catalog.js').Catalog | undefined} */
let catalog;
/** @type {(() => void)[]} */
const listeners = [];

export const t = translator(() => catalog);

/** Returns the PO file in use, or '' for English. */
export const catalogSource = () => catalog?.source ?? '';

/** Returns the guide's URL, or '' if there is no guide. */
export function guideURL() {
  if (isSingleFile) return '';
  return pageURL(catalog ? `guide/${catalog.language}/` : 'guide/');
}

/** @param {() => void} listener is called when t has changed its language */
export function onTranslated(listener) {
  listeners.push(listener);
}

async function followSetting() {
  const wanted = language();
  const current = catalog?.language ?? 'en';
  if (wanted === current) return;

  let fetched;
  try {
    fetched = await fetchCatalog(wanted);
  } catch {
    showLanguage(current);
    showError(t('The translation could not be loaded. Check your connection, then choose the language again.'));
    return;
  }
  if (wanted !== language()) return;
  catalog = fetched;
  for (const listener of listeners) listener();
}

onLanguage(followSetting);
export const languageReady = followSetting();
