// The simulator moves between the home page and the lessons without loading a page, so that a class and a presentation
// carry on. web/internal/ui/saved changes the address, and this file does the rest.
import { pageURL } from '../site/files.js';

/**
 * Updates the title, and marks the section in the header.
 * @param {string} page such as "lessons/S1/"
 * @param {string} title
 */
export function showPlace(page, title) {
  if (title) {
    document.title = title;
    document.querySelector('.site-header h1')?.replaceChildren(title);
  }
  const section = pageURL(page.slice(0, page.indexOf('/') + 1));
  for (const link of document.querySelectorAll('.site-header nav a')) {
    link.setAttribute('aria-current', String(link.getAttribute('href') === section));
  }
}
