// What this browser remembers about its classes after their tabs are closed: the teacher's key, and a student's
// identity and undelivered requests. If storage is blocked, it remembers nothing.
import { resultsKeptMs } from './constants.js';

/**
 * @typedef {object} Membership
 * @property {string} code
 * @property {string} key
 * @property {number} since when this browser first joined, in ms since 1970
 * @property {boolean} [teacher]
 * @property {boolean} [inUse] a tab is using it, or was when the browser crashed
 * @property {boolean} [ended]
 */

const prefix = 'etcdscope.class.';

/** @param {{code: string, teacher?: boolean}} membership */
const nameOf = ({ code, teacher }) => `${prefix}${code}.${teacher ? 'teacher' : 'student'}`;

/** @param {Membership} membership */
export function remember(membership) {
  try {
    const name = nameOf(membership), text = JSON.stringify(membership);
    if (localStorage.getItem(name) !== text) localStorage.setItem(name, text);
  } catch { /* Storage is blocked or full. */ }
}

/**
 * Returns what is stored about a membership, which another tab may have changed.
 * @param {Membership} membership
 * @returns {Partial<Membership>}
 */
export function recall(membership) {
  try {
    const stored = JSON.parse(localStorage.getItem(nameOf(membership)) ?? '');
    if (stored.key === membership.key) return stored;
  } catch { /* Storage is blocked, or the entry is missing or damaged. */ }
  return {};
}

/** @param {Membership} membership */
export function forget(membership) {
  try {
    localStorage.removeItem(nameOf(membership));
  } catch { /* Storage is blocked. */ }
}

/**
 * Lists the memberships, newest first, and drops those whose class has expired.
 * @returns {Membership[]}
 */
export function memberships() {
  let names;
  try {
    names = Object.keys(localStorage).filter(name => name.startsWith(prefix));
  } catch {
    return [];
  }
  return names.flatMap(name => {
    try {
      /** @type {Membership} */
      const membership = JSON.parse(localStorage.getItem(name) ?? '');
      if (Date.now() - membership.since < resultsKeptMs) return [membership];
    } catch { /* The entry is damaged. */ }
    localStorage.removeItem(name);
    return [];
  }).sort((a, b) => b.since - a.since);
}
