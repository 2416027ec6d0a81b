// Links to the home page can name another page in their fragment, such as /#diagnose or /#lesson/S1.
import { currentPage, pageURL } from './files.js';

/**
 * Returns the path of the page that a fragment stands for, or "".
 * @param {string} fragment
 */
export function pageOf(fragment) {
  if (['#lessons', '#drills', '#diagnose', '#snapshot'].includes(fragment)) return fragment.slice(1) + '/';
  if (fragment.startsWith('#plan=')) return 'planner/' + fragment;
  if (fragment === '#write') return 'editor/';
  return '';
}

/**
 * Returns the path of a lesson's page, which needs no engine to start, or "". The home page lists them in its head.
 * @param {string} fragment
 */
export function lessonPageOf(fragment) {
  const [, id, state] = fragment.match(/^#lesson\/(\w+)(?:\/(.*))?$/) ?? [];
  const pages = document.querySelector('meta[name=lessons]')?.getAttribute('content')?.split(' ');
  const page = pages?.find(path => path.endsWith(`/${id}/`)) ?? '';
  return page && state ? `${page}#${state}` : page;
}

/**
 * Leaves the home page for another one, and reports whether it did.
 * @param {string} page "" to stay
 */
export function forwardTo(page) {
  if (!page || currentPage() !== '') return false;
  document.documentElement.toggleAttribute('data-leaving', true); // The simulator would change the address.
  location.replace(pageURL(page));
  return true;
}
