// Turns the open lesson's question into a poll.
import { maxQuestionBytes } from './constants.js';

/**
 * @typedef {object} Question as in web/class
 * @property {string} text
 * @property {string[]} options
 * @property {number} right -1 if unknown, or if there are several
 * @property {boolean} [several] students choose all that apply, so an answer has a bit for each option
 * @property {number} [key] the correct answer to such a question, or 0 if it is unknown
 * @property {string[]} [correct] all correct options of a walkthrough's question, which the room does not know
 *
 * @typedef {object} Host the page, as simulator/host.js describes it
 * @property {HTMLElement} root
 * @property {string} home
 * @property {string} language
 * @property {boolean} storage
 * @property {AbortSignal} signal aborts when the page is removed
 * @property {(template: string, ...args: unknown[]) => string} translate
 * @property {(names: string[]) => Promise<string[]>} read
 * @property {(intent: string) => void} perform
 */

/**
 * Returns the question that the lesson shows, if any. The situation that it refers to goes on a line before it, because
 * students do not see the teacher's lesson.
 * @param {HTMLElement} drawer
 * @returns {Question | null}
 */
export function shownIn(drawer) {
  /** @param {string} selector */
  const texts = selector => [...drawer.querySelectorAll(selector)].map(e => e.textContent?.replaceAll('\n', ' ') ?? '');
  const [question] = texts('.question'), options = texts('.options button > span:first-of-type');
  if (drawer.hidden || !question || options.length < 2) return null;
  const text = [...texts('.observe'), question].join('\n');
  return { text: new Blob([text]).size > maxQuestionBytes ? question : text, options, right: -1 };
}

/** @param {Question} question */
export function split({ text }) {
  const start = text.lastIndexOf('\n') + 1;
  return { situation: text.slice(0, start), heading: text.slice(start) };
}

/**
 * @param {Question} question
 * @param {number} option
 */
export const isCorrect = ({ options, right, key = 0, correct = [] }, option) =>
  right === option || hasBit(key, option) || correct.includes(options[option]);

/** @param {Question} question */
export const hasKey = question => question.options.some((_, option) => isCorrect(question, option));

/**
 * @param {number} bits
 * @param {number} option
 */
export const hasBit = (bits, option) => Boolean(bits >> option & 1);
