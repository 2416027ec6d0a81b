/**
 * Returns one of the texts in internal/publish/layout/search.html, in the page's current language.
 * @param {string} name
 */
export const text = name => document.querySelector(`#search [data-text="${name}"]`)?.textContent ?? '';
