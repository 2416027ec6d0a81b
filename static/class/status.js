// Words the state of a class for its bar.
import { element } from '../site/elements.js';

/**
 * @typedef {import('./question.js').Host['translate']} Translate
 *
 * @typedef {object} Me this page's part in the class
 * @property {string} code
 * @property {boolean} [teacher]
 * @property {boolean} [explores]
 * @property {boolean} [delivered] the teacher has the student's run
 * @property {{kind: string}[]} outbox
 *
 * @typedef {object} Seen what the page knows about the class
 * @property {{code: string}} [resumable] a class that this browser was teaching
 * @property {string} [why] the reason that the page has left
 * @property {string} [outcome] the reason that the last request was refused
 * @property {boolean} [ended]
 * @property {boolean} [lost]
 * @property {number} [students]
 * @property {number} [chosen]
 */

/**
 * Makes the class's code bold in a sentence.
 * @param {string} code
 * @param {string} text
 */
export const withCode = (code, text) =>
  text.split(code).flatMap((piece, i) => [i > 0 && element('b', {}, code), piece]);

/** @type {(t: Translate, me: Me | null, seen: Seen) => unknown} */
export function status(t, me, seen) {
  const code = (me ?? seen.resumable)?.code ?? '', entered = 'asked' in seen;
  if (!me) return seen.why || code && withCode(code, t('You were teaching class %s', code));
  if (seen.ended) return withCode(code, t('Class %s · ended', code));
  if (seen.lost) return entered ? t('Lost the connection to the class. Reconnecting…')
    : withCode(code, t('Class %s is not responding. Trying again…', code));
  if (!entered) return withCode(code, t('Joining class %s…', code));
  if (!me.teacher) return me.explores ? t('Exploring on your own') : t('Following the teacher');
  return withCode(code, seen.students === 1 ? t('Class %s · 1 student', code)
    : t('Class %s · %d students', code, seen.students));
}

/** @type {(t: Translate, kind: string) => string} */
const queued = (t, kind) => ({
  choose: t('Your answer is queued and will be sent when the connection is back.'),
  send: t('Your run is queued and will be sent when the connection is back.'),
  finish: t('Your teacher will see that you finished when the connection is back.'),
  close: t('The class will end when the connection is back.'),
})[kind] ?? t('Your change is queued and will be sent when the connection is back.');

/**
 * Says what has become of the page's requests. Nothing is called received while it is still in the outbox.
 * @type {(t: Translate, me: Me | null, seen: Seen, asked: boolean) => HTMLElement[]}
 */
export function delivery(t, me, seen, asked) {
  if (!me) return [];
  const waiting = me.outbox.map(request => request.kind);
  const texts = [seen.outcome,
    asked && seen.chosen !== undefined && !waiting.includes('choose') && t('Your answer is counted.'),
    me.delivered && !waiting.includes('send') && t('The teacher has your run.'),
    ...waiting.map(kind => seen.lost ? queued(t, kind) : t('Sending…'))];
  return [...new Set(texts)].filter(Boolean).map(text => element('span', {}, text));
}
