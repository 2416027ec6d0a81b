// Shows the reader's progress on /lessons/ and /drills/.

import { onLanguage, t } from '../site/settings.js';
import { progressOf } from './progress.js';

/** @param {string} selector */
const find = selector => /** @type {HTMLAnchorElement[]} */ ([...document.querySelectorAll(selector)]);

/** @param {HTMLElement} card */
function showProgress(card) {
  const steps = Number(card.dataset.steps);
  const { state, step } = progressOf(card.dataset.ids?.split(' ') ?? [], steps);
  const labels = {
    new: t('%s min', card.dataset.minutes ?? ''),
    started: step ? t('Step %d of %d', step, steps) : t('In progress'),
    done: `✓ ${t('Done')}`,
  };
  card.dataset.state = state;
  card.removeAttribute('aria-current');
  card.querySelector('small')?.replaceChildren(labels[state]);
}

/**
 * @param {boolean} drills
 * @param {boolean} begun
 * @param {number} number
 */
function invitation(drills, begun, number) {
  if (drills) return begun ? t('Continue with drill %d', number) : t('Start the first drill');
  return begun ? t('Continue with lesson %d', number) : t('Start the first lesson');
}

// The next lesson is one that is under way, or else the first that is not done.
function showNext() {
  const [button] = find('#course-next');
  const [finished] = find('#course-finished');
  const path = find('.course-card[data-number]');
  const first = (/** @type {string} */ state) => path.find(card => card.dataset.state === state);
  const next = first('started') ?? first('new');
  button.hidden = !next;
  finished.hidden = Boolean(next);
  if (!next) return;

  const begun = path.some(card => card.dataset.state !== 'new');
  button.setAttribute('href', next.getAttribute('href') ?? '');
  button.textContent = invitation('drills' in button.dataset, begun, Number(next.dataset.number));
  next.setAttribute('aria-current', 'step');
}

function refresh() {
  find('.course-card').forEach(showProgress);
  showNext();
}

refresh();
onLanguage(refresh);
addEventListener('pageshow', refresh);
addEventListener('storage', refresh);
