// Connects the open walkthrough to a class and to the speaker's notes. A step's question becomes a poll when it is
// shown. Voting ends when the step plays, and the poll closes when the teacher leaves the step.

/**
 * @typedef {import('./question.js').Question} Question
 *
 * @typedef {object} Slide as web/internal/ui/classroom describes it
 * @property {'asking' | 'playing' | 'played' | 'what-if'} phase
 * @property {number} step
 * @property {string} label
 * @property {string} next the label of the next step
 * @property {string} notes
 * @property {boolean} following
 * @property {Question} [question]
 *
 * @typedef {{step: number, question: Question}} Polled a question that a walkthrough has put to this class
 */

/**
 * @param {Question} a
 * @param {Question} b
 */
const isSame = (a, b) => a.text === b.text && a.options.join('\n') === b.options.join('\n');

/**
 * Returns the slide's question if it is being asked and has options to vote on.
 * @param {Slide | null} slide
 */
export function pollOf(slide) {
  const question = slide?.phase === 'asking' && !slide.following ? slide.question : undefined;
  return question && question.options.length > 1 ? question : null;
}

/**
 * Returns what the teacher's page has to do for the poll to match the slide. It asks each question only once, and
 * leaves the teacher's own questions alone.
 * @param {Slide | null} slide
 * @param {{question?: Question | null, shown?: boolean}} room
 * @param {Polled[]} polled
 * @returns {'ask' | 'reveal' | 'close' | null}
 */
export function nextRequest(slide, { question: open, shown }, polled) {
  const poll = pollOf(slide);
  if (poll && !polled.some(earlier => earlier.step === slide?.step && isSame(earlier.question, poll))) return 'ask';

  const origins = polled.filter(earlier => open && isSame(earlier.question, open));
  if (origins.length === 0) return null;
  if (!slide) return 'close';
  if (origins.some(({ step }) => step === slide.step)) {
    return !shown && ['playing', 'played'].includes(slide.phase) ? 'reveal' : null;
  }

  // A reload, or one Back too many, shows the slide before the question. That must not end the vote.
  const isAhead = origins.some(({ step }) => step === slide.step + 1);
  return isAhead && !shown ? null : 'close';
}

/**
 * Returns the lines for the speaker's private notes.
 * @param {Slide | null} slide
 * @param {import('./question.js').Host['translate']} t
 */
export function notes(slide, t) {
  if (!slide || slide.following) return [];
  const { label, question, next, phase } = slide;
  const answer = question?.options[question.right];
  return [label, slide.notes, answer && t('Answer: %s', answer), phase !== 'asking' && next && t('Up next: %s', next)]
    .filter(Boolean);
}
