// Tries each slider at both ends. A caption is written for one value, and readers will see it at all of them.
import { t } from '../tools/language.js';
import { draft } from './draft.js';
import { trialOf } from './engine.js';
import { report } from './notice.js';

/** @typedef {import('./engine.js').Step} Step */

/** @type {Map<number, string>} by step */
export const doubts = new Map();
let tried = '';

/** @param {string} text */
const withoutNumbers = text => text.replace(/\b\d+/g, '');

/**
 * @param {Step} usual
 * @param {Step} other
 * @param {string} setting
 */
function doubtAbout(usual, other, setting) {
  if (!usual.outcome) return '';
  if (other.mistake) return t('With %s, this step breaks. %s', setting, other.mistake.text);
  if (!other.outcome || !usual.caption && !usual.question) return '';

  const [expected, seen] = [usual.outcome.summary, other.outcome.summary];
  const differs = usual.caption === expected ? seen !== expected : withoutNumbers(seen) !== withoutNumbers(expected);
  if (!differs) return '';
  return t('Check that your text also holds with %s, where this step goes differently. %s', setting,
    other.outcome.told);
}

async function tryEnds() {
  const { script, outline } = draft;
  /** @type {Map<number, string>} */
  const found = new Map();
  for (const { choice, setting } of outline.extremes) {
    let trial;
    do {
      trial = await trialOf(script, choice);
      if (script !== tried) return;
    } while (!trial.done);

    for (const [number, step] of trial.steps.entries()) {
      const doubt = doubtAbout(outline.steps[number], step, setting);
      if (doubt && (step.mistake || !found.has(number))) found.set(number, doubt);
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
  if (isReady) tryEnds().catch(report);
});
