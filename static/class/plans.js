// Reads the class plans, and remembers which step the teacher has reached.
import { maxClassMs } from './constants.js';

/**
 * @typedef {object} Step
 * @property {string} id a lesson's ID, or "quiz"
 * @property {string} title
 * @property {'lesson' | 'drill' | 'quiz'} kind
 * @property {string} who together, students or pairs
 * @property {number} from the minute at which it starts
 * @property {number} to
 * @property {string} point what the teacher should get across; it often gives the answer away
 *
 * @typedef {{id: string, title: string, needs: string, steps: Step[]}} Plan
 * @typedef {{plan: string, step: number}} Place
 */

const storageKey = 'etcdscope.agenda'; // simulator/features.js looks for it too

/**
 * @param {Map<string, string>} sections of lessons/en/plans.txt or a translation
 * @param {{id: string, title: string, group: string}[]} lessons
 * @param {string} quizTitle
 * @returns {Plan[]}
 */
export const parse = (sections, lessons, quizTitle) => [...sections].filter(([id]) => id).map(([id, text]) => {
  const [title, needs, ...lines] = text.split(/\r?\n/);
  let minute = 0;
  return { id, title, needs, steps: lines.map(line => {
    const [minutes, who, id, ...point] = line.split(' ');
    const lesson = lessons.find(lesson => lesson.id === id), from = minute;
    minute += Number(minutes);
    return { id, who, from, to: minute, point: point.join(' '), title: id === 'quiz' ? quizTitle : lesson?.title ?? id,
      kind: id === 'quiz' ? 'quiz' : lesson?.group === 'drills' ? 'drill' : 'lesson' };
  }) };
});

/** @param {Place | null} place */
export function remember(place) {
  try {
    if (place) localStorage.setItem(storageKey, JSON.stringify({ ...place, since: Date.now() }));
    else localStorage.removeItem(storageKey);
  } catch { /* Storage is blocked or full. */ }
}

/** @returns {Place | null} */
export function recall() {
  try {
    const { plan, step, since } = JSON.parse(localStorage.getItem(storageKey) ?? '');
    if (Date.now() - since < maxClassMs) return { plan, step };
  } catch { /* Storage is blocked, or the entry is missing or damaged. */ }
  remember(null);
  return null;
}
