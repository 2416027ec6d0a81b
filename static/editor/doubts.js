// Finds steps that still run, but whose text may have become false: after an edit to an earlier step, or at another
// position of a slider.
import { t } from '../tools/language.js';
import { draft } from './draft.js';
import { trialOf } from './engine.js';
import { report } from './notice.js';

/** @typedef {import('./engine.js').Step} Step */

/** @type {Map<number, string>} by step */
const doubts = new Map();
let tried = '';

/** @param {string} text */
const withoutNumbers = text => text.replace(/\b\d+(?:[.,]\d+)*/g, '');

/** @type {(text: string) => string[]} */
const sentencesOf = text => text.match(/\S.*?\.(?= |$)/g) ?? [];

/** @type {Map<string, string>} what happened in a step when its text and its commands were last changed */
const described = new Map();

/** @param {Step} step */
const keyOf = ({ label, caption, question, options, statements }) =>
  JSON.stringify([draft.id, label, caption, question, options, statements.map(({ text }) => text)]);

/** @param {Step} step */
export function hasDrifted(step) {
  const { caption, question, outcome } = step;
  if (!outcome || draft.choices || !question && ['', outcome.summary].includes(caption)) return false;
  const twins = draft.outline.steps.filter(other => keyOf(other) === keyOf(step));
  if (twins.length > 1) return false;

  if (!described.has(keyOf(step))) described.set(keyOf(step), withoutNumbers(outcome.told));
  return described.get(keyOf(step)) !== withoutNumbers(outcome.told);
}

/** @param {Step} step whose text the author has checked */
export function accept(step) {
  described.delete(keyOf(step));
  draft.refresh();
}

/** @param {number} number */
export function doubtAbout(number) {
  const step = draft.outline.steps[number];
  if (!hasDrifted(step)) return doubts.get(number);
  return t('Check your text, because an earlier step has changed what happens here. %s', step.outcome?.told);
}

/**
 * @param {Step} usual
 * @param {Step} other
 * @param {string} setting
 */
function compare(usual, other, setting) {
  if (!usual.outcome) return '';
  if (other.mistake) return t('With %s, this step breaks. %s', setting, other.mistake.text);
  if (!other.outcome || !usual.caption && !usual.question) return '';

  const [expected, seen] = [usual.outcome.summary, other.outcome.summary];
  const unproven = sentencesOf(expected)
    .filter(sentence => usual.caption.includes(sentence) && !seen.includes(sentence));
  if (unproven.length) return t('With %s, this part of the caption may be false: %s', setting, unproven.join(' '));
  if (withoutNumbers(seen) === withoutNumbers(expected)) return '';
  return t('Check that your text also holds with %s, where this step goes differently. %s', setting,
    other.outcome.told);
}

async function trySliders() {
  const { script, outline } = draft;
  /** @type {Map<number, string>} */
  const found = new Map();
  for (const { choice, setting } of outline.trials) {
    let trial;
    do {
      trial = await trialOf(script, choice);
      if (script !== tried) return;
    } while (!trial.done);

    for (const [number, step] of trial.steps.entries()) {
      const doubt = compare(outline.steps[number], step, setting);
      if (doubt && (step.mistake || !found.has(number))) found.set(number, doubt);
      if (step.mistake) break;
    }
  }

  if (!found.size && !doubts.size) return;
  doubts.clear();
  found.forEach((doubt, number) => doubts.set(number, doubt));
  await draft.refresh();
}

draft.onChange(() => {
  if (draft.script === tried) return;
  const isReady = draft.outline.done && !draft.choices;
  tried = isReady ? draft.script : '';
  if (isReady) trySliders().catch(report);
});
