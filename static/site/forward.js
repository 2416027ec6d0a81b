// Links to the home page can name another page in their fragment, such as /#diagnose or /#lesson/S1.
import { currentPage, pageURL } from './files.js';

/**
 * Returns the path of the page that a fragment stands for, or "".
 * @param {string} fragment
 */
export function pageOf(fragment) {
  if (['#lessons', '#drills', '#diagnose', '#snapshot'].includes(fragment)) return fragment.slice(1) + '/';
  if (fragment.startsWith('#plan=')) return 'planner/' + fragment;
  return '';
}

/** Leaves for the page that the fragment stands for, and reports whether there is one. */
export function forwardOldLink() {
  const page = pageOf(location.hash);
  if (!page || currentPage() !== '') return false;
  location.replace(pageURL(page));
  return true;
}
