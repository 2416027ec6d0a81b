// The way from a draft to its presentation, and back. The tab remembers the draft, so that no link names it.
import { pageURL } from '../site/files.js';

const key = 'etcdscope.presented';

/** @param {string} fragment the link to the draft that this page is editing */
export function presentDraft(fragment) {
  try {
    sessionStorage.setItem(key, JSON.stringify({ fragment, draft: location.hash }));
  } catch { /* The browser's Back still leads here. */ }
  location.assign(pageURL(fragment + '&present'));
}

/** Goes to the editor, if that is where the open walkthrough came from. */
export function returnToDraft() {
  try {
    const { fragment, draft } = JSON.parse(sessionStorage.getItem(key) ?? '{}');
    if (fragment === location.hash.split('&')[0]) location.replace(pageURL('editor/' + draft));
  } catch { /* Storage is blocked. */ }
}
