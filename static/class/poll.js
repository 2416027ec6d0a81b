// Draws a poll in the class's bar, and the dialogs in which a teacher asks one.
import { field, foot, form, main, note } from '../nodes.js';
import { button, element } from '../site/elements.js';

/**
 * @typedef {import('./question.js').Question} Question
 *
 * @typedef {object} Poll what the room has said about the open question
 * @property {Question} question
 * @property {number[]} counts the answers per option; students get them only once they are shown
 * @property {boolean} shown
 * @property {number} students
 * @property {number} [chosen]
 *
 * @typedef {object} Classroom what polls need from class.js
 * @property {(question: Question) => void} ask
 * @property {(kind: string) => void} act sends a request about the open question
 * @property {(option: number) => void} choose
 * @property {(...contents: unknown[]) => void} dialog
 * @property {() => void} close
 */

/**
 * @param {import('./question.js').Host} host
 * @param {typeof import('./question.js')} questions
 * @param {Classroom} classroom
 */
export function Polls(host, { isCorrect, split }, { ask, act, choose, dialog, close }) {
  const t = host.translate;

  /**
   * @param {Poll} poll
   * @param {boolean} teacher
   * @param {(() => void) | false} runLesson tries the most popular answer, if the question is the open lesson's
   */
  function contents({ question, counts = [], shown, students, chosen }, teacher, runLesson) {
    const all = counts.reduce((sum, n) => sum + n, 0), open = !teacher && !shown;
    const { situation, heading } = split(question);
    const options = question.options.map((text, i) => button([
      element('kbd', { ariaHidden: 'true' }, i + 1), element('span', {}, text),
      shown && isCorrect(question, i) && element('b', { className: 'right' }, '✓ ', t('correct')),
      shown && element('span', { className: 'share' }, t('%d of %d', counts[i], all),
        element('progress', { max: all || 1, value: counts[i], ariaHidden: 'true' })),
    ], open ? () => choose(i) : null, { ariaPressed: String(chosen === i), ariaDisabled: open ? null : 'true' }));
    return [situation && element('p', { className: 'situation' }, situation), element('h2', {}, heading),
      element('div', { className: 'options' }, options),
      teacher && element('div', { className: 'row' },
        !shown && [element('span', { className: 'note' }, t('%d of %d have answered', all, Math.max(all, students))),
          button(t('Show the answers'), () => act('reveal'), main)],
        runLesson && all > 0 && button(t('Run the lesson'), runLesson, shown ? main : {}),
        button(t('Close the question'), () => act('ask')))];
  }

  /** @param {Poll} poll */
  const inWords = ({ question, counts, shown }) => `${question.text} ` + question.options.map((option, i) => [
    `${i + 1}: ${option}`, shown && t('answers: %d', counts[i]), shown && isCorrect(question, i) && t('correct'),
  ].filter(Boolean).join(', ')).join('. ');

  /**
   * Offers a lesson's question, whose answer is known.
   * @param {Question} question
   */
  const confirm = question => dialog(t('Ask the lesson’s question'),
    element('p', {}, element('b', {}, split(question).heading)),
    element('ol', { className: 'poll-options' }, question.options.map(option => element('li', {}, option))),
    note(t('The lesson knows the correct answer. It stays hidden until you show the answers.')),
    foot(button(t('Ask the class'), () => ask(question), { ...main, autofocus: true }),
      button(t('Write my own'), () => write(null)), button(t('Cancel'), close)));

  /** @param {FormData} data */
  function submit(data) {
    const all = data.getAll('option').map(text => String(text).trim()), options = all.filter(Boolean);
    ask({ text: String(data.get('text')), options, right: options.indexOf(all[Number(data.get('right') ?? -1)]) });
  }

  /** @param {Question | null} draft */
  function write(draft) {
    const answers = [0, 1, 2, 3, 4].map(i => element('div', { className: 'row' },
      field(t('Answer %d', i + 1),
        { name: 'option', maxLength: 120, required: i < 2, defaultValue: draft?.options[i] }),
      element('label', { className: 'check' },
        element('input', { type: 'radio', name: 'right', value: String(i) }), t('correct'))));
    dialog(t('Ask a question'), form(submit,
      field(t('Question'), { name: 'text', maxLength: 200, required: true, autofocus: true,
        defaultValue: draft ? split(draft).heading : undefined }),
      answers, note(t('Students do not see the correct answer or the results until you show them.')),
      foot(element('button', main, t('Ask the class')), button(t('Cancel'), close))));
  }

  return { contents, inWords, confirm, write };
}
