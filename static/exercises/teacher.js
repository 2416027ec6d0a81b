// What a teacher does with a set: choosing it, sharing it, printing it and asking it in a class.
import { rememberExercises } from '../class/pending.js';
import { fail } from '../play/failure.js';
import { element, find } from '../site/elements.js';
import { pageURL } from '../site/files.js';
import { t } from '../tools/language.js';
import { codeBox, host, sandboxNote } from '../tools/sharing.js';
import { hideProgress, showError, showProgress } from '../tools/status.js';
import { openDialog } from '../walkthrough/dialog.js';

/** @typedef {import('./session.js').State} State */

/** @param {string} text */
const note = text => element('p', { className: 'note' }, text);

/**
 * @param {State} state
 * @param {(set: {seed: number, count: number, subjects: string}) => void} choose
 */
export function chooseSubjects({ subjects, count, maxCount, seed, maxSeed }, choose) {
  const boxes = subjects.map(({ id, chosen }) => element('input', { type: 'checkbox', value: id, checked: chosen }));
  const chosen = () => boxes.filter(box => box.checked).map(box => box.value).join(' ');
  /** @type {(value: number, min: number, max: number) => HTMLInputElement} */
  const numberField = (value, min, max) =>
    element('input', { type: 'number', required: true, value: String(value), min: String(min), max: String(max) });
  const countField = numberField(count, 1, maxCount), seedField = numberField(seed, 0, maxSeed);

  const form = element('form', { className: 'hw-choose' },
    element('fieldset', {}, element('legend', { className: 'sr' }, t('Subjects')), subjects.map(({ name, asks }, i) =>
      element('label', {}, boxes[i], element('span', {}, element('b', {}, name), ' ', element('small', {}, asks))))),
    element('div', { className: 'row' },
      element('label', {}, t('Questions'), countField), element('label', {}, t('Set number'), seedField)),
    note(t('The same number, subjects and length always give the same questions.')),
    element('button', { className: 'primary' }, t('Make the set')));
  const { close } = openDialog(t('Choose subjects'), t('Cancel'), form);
  form.oninput = () => boxes[0].setCustomValidity(chosen() ? '' : t('Choose at least one subject.'));
  form.onsubmit = event => {
    event.preventDefault();
    close();
    choose({ seed: seedField.valueAsNumber, count: countField.valueAsNumber, subjects: chosen() });
  };
}

/** @param {State} state */
export function share({ link, iframe }) {
  const { home, warning } = host();
  const { dialog } = openDialog(t('Link or embed'), t('Close'),
    element('p', {}, t('Nothing is graded, and you do not see students’ answers. Anyone who has the link or the ' +
      'set’s number can find the answers, so use it for practice and not for an exam.')),
    ...warning ? [element('p', { className: 'export-warning' }, warning)] : [],
    element('h3', {}, t('Link')),
    note(t('It opens at the first question, without your answers, and will give the same questions in ' +
      'later releases.')),
    codeBox('link', t('Link'), home + 'exercises/' + link),
    element('h3', {}, t('Embed in a course page')),
    note(t('Paste this into the HTML editor of Canvas, a Moodle Page or a wiki that allows frames. ' +
      'It fits any frame from 360 × 480.')),
    codeBox('snippet', t('Snippet'), iframe),
    note(sandboxNote()));
  dialog.classList.add('export-embed', 'hw-share');
}

/** @param {string} part "questions" or "key" */
export function print(part) {
  find('content').dataset.prints = part;
  window.print();
}

// The browser's own Print must never add the key by surprise.
addEventListener('afterprint', () => delete find('content').dataset.prints);

/**
 * Opens the first question in the simulator, which is where classes are held. static/class/exercises.js goes on.
 * @param {string[]} scripts
 * @param {State} state
 */
export async function startPolls(scripts, { link }) {
  showProgress(t('Starting the simulator…'));
  try {
    const { call } = await import('../figure/worker.js');
    const links = await Promise.all(scripts.map(script => call('link', { script })));
    hideProgress();
    if (rememberExercises({ links, set: link })) location.assign(pageURL(links[0]));
    else showError(t('A class needs this site’s storage, which your browser has blocked.'));
  } catch (error) {
    await fail(/** @type {Error} */ (error));
  }
}
