// The theme and the language, which all pages share. Several bundles contain this module, so it keeps its state in
// the attributes of <html>.
import { format } from './texts.js';

/* global LANGUAGES */
/** @type {{code: string, decimalComma: boolean}[]} from internal/base/locale */
// @ts-expect-error internal/publish/frontend defines it.
const locales = LANGUAGES;

export const languages = locales.map(({ code }) => code);

/** @param {string | undefined} code */
export const decimalSeparator = code => locales.find(locale => locale.code === code)?.decimalComma ? ',' : '.';

const html = document.documentElement;

/**
 * Returns a stored setting, or "" if there is none or storage is blocked.
 * @param {string} name
 */
export function recall(name) {
  try {
    return localStorage.getItem('etcdscope.' + name) ?? '';
  } catch {
    return '';
  }
}

/**
 * @param {string} name
 * @param {string} value
 */
export function remember(name, value) {
  try {
    localStorage.setItem('etcdscope.' + name, value);
  } catch { /* The choice then lasts as long as the page. */ }
}

/**
 * Returns the site's language for a tag such as "vi-VN". An empty tag stands for the browser's language.
 * @param {string} tag
 */
export function supportedLanguage(tag) {
  const [code] = (tag || navigator.language).toLowerCase().split('-');
  return languages.includes(code) ? code : 'en';
}

export const language = () => html.lang;

/** @param {string} code */
export function showLanguage(code) {
  if (code === html.lang) return;
  html.lang = code;
  dispatchEvent(new Event('site:language'));
}

/**
 * @param {(code: string) => void} listener
 * @param {AbortSignal} [signal]
 */
export function onLanguage(listener, signal) {
  addEventListener('site:language', () => listener(language()), { signal });
}

/** @param {string | undefined} theme without one, the system's theme applies */
export function showTheme(theme) {
  if (theme) html.dataset.theme = theme;
  else delete html.dataset.theme;
}

export function switchTheme() {
  const { theme } = html.dataset;
  const isDark = theme ? theme === 'dark' : matchMedia('(prefers-color-scheme: dark)').matches;
  const next = isDark ? 'light' : 'dark';
  showTheme(next);
  remember('theme', next);
}

/**
 * Returns the translations that came with the page, for the current language. See layout.Page.Messages.
 * @returns {Map<string, string>}
 */
export function pageTranslations() {
  const byLanguage = JSON.parse(document.getElementById('translations')?.textContent ?? '{}');
  return new Map(Object.entries(byLanguage[language()] ?? {}));
}

/** @type {import('./texts.js').Translate} */
export const t = (template, ...args) => format(pageTranslations().get(template) ?? template, ...args);
