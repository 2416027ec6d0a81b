// The dialogs in which work changes hands: the teacher sends lessons, and students send their runs.
import { field, foot, form, main, note } from '../nodes.js';
import { button, element } from '../site/elements.js';
import { maxNameLength } from './constants.js';

/**
 * @typedef {import('./assignment.js').Tally} Tally
 * @typedef {import('./assignment.js').SentRun} SentRun
 *
 * @typedef {object} Classroom what these dialogs need from class.js
 * @property {(question: import('./question.js').Question) => void} ask
 * @property {(task: Tally, name: string) => void} start
 * @property {(task: Tally) => unknown} standing how far a lesson has come, or the button that starts it
 * @property {(name: string) => void} sendRun
 * @property {() => string} warning about a password in the run, if it has one
 * @property {() => SentRun[]} runs
 * @property {() => void} download
 * @property {(...contents: unknown[]) => void} dialog
 * @property {() => void} close
 */

/**
 * @param {import('./question.js').Host & {server: string, single: boolean}} host
 * @param {typeof import('./assignment.js')} tasks
 * @param {Classroom} classroom
 */
export function Work(host, tasks, { ask, start, standing, sendRun, warning, runs, download, dialog, close }) {
  const t = host.translate;
  const done = () => button(t('Done'), close, { ...main, autofocus: true });
  /** @param {string} label */
  const submitOrCancel = label => foot(element('button', main, label), button(t('Cancel'), close));

  async function assigning() {
    const [catalog] = await host.read([`lessons/${host.language}/catalog.txt`]).catch(() => []);
    if (!catalog) return dialog(t('Send a lesson'), element('p', { className: 'warn', role: 'alert' },
      t('Couldn\'t load the list of lessons. Check your connection and try again.')), foot(done()));
    const all = tasks.assignable(catalog);
    const groups = { main: t('Main path'), drills: t('On-call drills'), other: t('More lessons') };
    /** @param {FormData} data */
    const send = data => {
      const chosen = all.find(task => task.id === data.get('lesson'));
      if (chosen) ask(tasks.questionFor(chosen));
    };
    dialog(t('Send a lesson'), form(send,
      element('select', { name: 'lesson', ariaLabel: t('Lesson'), autofocus: true },
        Object.entries(groups).map(([group, label]) => element('optgroup', { label },
          all.filter(task => task.group === group).map(task => element('option', { value: task.id },
            `${task.title} (${task.id})`))))),
      note(t('Students take it at their own pace, and you see who has finished.')),
      submitOrCancel(t('Send to the class'))));
  }

  /** @type {(sent: Tally[], teacher: boolean) => void} */
  const sentLessons = (sent, teacher) => dialog(t('Sent lessons'),
    note(t('A lesson can be finished until the class ends.')),
    element('ul', { className: 'sent' },
      sent.map(task => element('li', {}, element('b', {}, task.title), standing(task)))),
    foot(done(), teacher && button(t('Download results'), download)));

  /** @type {(task: Tally, name?: string) => void} */
  const starting = (task, name) => dialog(task.title, form(
    /** @param {FormData} data */
    data => { close(); start(task, String(data.get('name')).trim()); },
    field(t('Your name (optional)'), { name: 'name', maxLength: maxNameLength, autofocus: true, defaultValue: name }),
    note(t('The teacher sees your name when you have finished.')), submitOrCancel(t('Start'))));

  /** @param {string} [name] */
  const sending = name => dialog(t('Send my run'), form(
    /** @param {FormData} data */
    data => { sendRun(String(data.get('name'))); close(); },
    field(t('Your name (optional)'), { name: 'name', maxLength: maxNameLength, autocomplete: 'off', autofocus: true,
      defaultValue: name }),
    note(t('The teacher gets your run as it is now, including all of your commands.')),
    warning() && element('p', { className: 'warn', role: 'alert' }, warning()),
    submitOrCancel(t('Send my run'))));

  function sentRuns() {
    const all = runs(), names = all.map((run, i) => (run.name || t('Run %d', i + 1)) +
      (run.link.startsWith('#results=') ? ' · ' + t('results') : ''));
    const list = all.map((run, i) => element('li', {},
      element('label', {}, element('input', { type: 'checkbox', name: 'pair', value: String(i) }), names[i]),
      button(t('Open'), () => { close(); host.perform('open ' + run.link); },
        { ariaLabel: t('Open: %s', names[i]) })));
    const hint = element('p', { className: 'note', role: 'status' },
      t('Open one for the class, or select two to compare.'));
    /** @param {number} i */
    const frame = i => element('figure', {}, element('figcaption', {}, names[i]), element('iframe', { title: names[i],
      src: new URL('embed.html', host.server) + '?controls=basic#' + all[i].link.replace(/^#/, '') }));
    /** @param {FormData} data */
    function compare(data) {
      const two = data.getAll('pair').map(Number);
      if (two.length !== 2) hint.textContent = t('Select two runs.');
      else dialog(t('Side by side'), element('div', { className: 'beside' }, two.map(frame)),
        foot(done(), button(t('Back to the list'), sentRuns)));
    }
    dialog(t('Students’ runs'), form(compare, hint, element('ul', { className: 'sent' }, list),
      foot(done(), !host.single && element('button', {}, t('Side by side')), button(t('Download results'), download))));
  }

  return { assigning, sentLessons, starting, sending, sentRuns };
}
