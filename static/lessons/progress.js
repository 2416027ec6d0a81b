// Reads the progress that web/internal/ui/lessons keeps in localStorage.

import { recall } from '../site/settings.js';

/** @typedef {{state: 'new' | 'started' | 'done', step?: number}} Progress */

/**
 * @param {string[]} ids a lesson's ID, and then those of the lessons that were merged into it
 * @param {number} steps 0 for a drill or a puzzle
 * @returns {Progress}
 */
export function progressOf(ids, steps) {
  if (recall('learned').split(' ').some(id => ids.includes(id))) return { state: 'done' };

  // A lesson with steps stores its page and the answer. Page 0 is the question, and each step has two pages.
  const fields = recall(`lesson.${ids[0]}`).split(' ');
  const page = Number.parseInt(fields[0]) || 0;
  if (page <= 0) return { state: 'new' };
  if (steps === 0 || fields.length !== 2) return { state: 'started' };
  return { state: 'started', step: Math.min(Math.ceil(page / 2), steps) };
}
