// The header's menus and buttons. Its links and menus also work without this script.
import { attachSearch } from '../search/dialog.js';
import { pageURL } from './files.js';
import { language, onLanguage, remember, showLanguage, switchTheme } from './settings.js';

/** @param {Node} [except] a menu that contains it stays open */
function closeMenus(except) {
  for (const menu of document.querySelectorAll('.site-menu[open]')) {
    if (!except || !menu.contains(except)) menu.removeAttribute('open');
  }
}

/** Points the links to the guide at the edition in the current language, and marks that language. */
function followLanguage() {
  const edition = language() === 'en' ? 'guide/' : `guide/${language()}/`;
  for (const link of document.querySelectorAll('a[data-guide-page]')) {
    link.setAttribute('href', pageURL(edition + link.getAttribute('data-guide-page')));
  }
  for (const choice of document.querySelectorAll('.site-header [data-language]')) {
    choice.setAttribute('aria-current', String(choice.getAttribute('data-language') === language()));
  }
  document.querySelector('.site-language-code')?.replaceChildren(language().toUpperCase());
}

/** @param {MouseEvent} event */
function clicked({ target }) {
  const control = target instanceof Element && target.closest('a, button');
  if (!control) return;

  control.closest('.site-menu')?.querySelector('summary')?.focus(); // The control is about to be hidden.
  closeMenus();
  if (control.matches('.site-theme')) switchTheme();

  const code = control.getAttribute('data-language');
  if (!code) return;
  remember('language', code);
  if (control.matches('button')) showLanguage(code); // A link leads to the page's translation instead.
}

/** @param {KeyboardEvent} event */
function pressedInMenu(event) {
  const target = /** @type {HTMLElement} */ (event.target);
  const menu = target.closest('.site-menu[open]');
  if (!menu) return;

  const stops = /** @type {HTMLElement[]} */ ([...menu.querySelectorAll('summary, a, button')]);
  if (event.key === 'Escape') {
    closeMenus();
    stops[0].focus();
  } else if (event.key === 'ArrowDown' || event.key === 'ArrowUp') {
    const next = stops.indexOf(target) + (event.key === 'ArrowDown' ? 1 : -1);
    stops.at(next % stops.length)?.focus();
  } else return;
  event.preventDefault();
  event.stopPropagation();
}

/** Only the simulator shows a class, so the other pages offer the way back to it. */
function linkToClass() {
  const link = document.querySelector('.site-class');
  try {
    const membership = JSON.parse(sessionStorage.getItem('etcdscope.class') ?? 'null');
    link?.toggleAttribute('hidden', !membership || Boolean(membership.ended));
  } catch { /* Without storage, a class does not outlast its page. */ }
}

export function attachHeader() {
  const header = document.querySelector('.site-header');
  if (!(header instanceof HTMLElement)) return;

  // The simulator changes the path without loading a page, which would break relative URLs.
  for (const link of document.querySelectorAll('.site-header a, link[rel=icon]')) {
    link.setAttribute('href', /** @type {HTMLAnchorElement} */ (link).href);
  }

  header.addEventListener('click', clicked);
  header.addEventListener('keydown', pressedInMenu);
  document.addEventListener('pointerdown', ({ target }) => closeMenus(/** @type {Node} */ (target)), true);
  document.addEventListener('keyup', ({ target }) => closeMenus(/** @type {Node} */ (target)));
  onLanguage(followLanguage);
  followLanguage();
  addEventListener('pageshow', linkToClass);
  linkToClass();
  attachSearch();
}
