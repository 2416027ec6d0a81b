// The exercises page, and its version for an iframe, which has no tools for teachers. The address holds the set and the
// student's answers, so a reload loses nothing.
import { find } from '../site/elements.js';
import { keepOffline } from '../site/update.js';
import { onCommand, skipTo } from '../tools/controls.js';
import { onTranslated, t } from '../tools/language.js';
import { showError } from '../tools/status.js';
import { keepPlace, resumePlace } from './framed.js';
import { showRun } from './run.js';
import { Session } from './session.js';
import { chooseSubjects, print, share, startPolls } from './teacher.js';

/** @typedef {import('./session.js').State} State */

const isFramed = find('content').classList.contains('tool-frame');
const survivesReload = !isFramed || resumePlace();
const session = new Session(answered);
/** @type {State | undefined} */
let state;

/** @param {import('./session.js').Reply} reply */
function answered({ verb, state: next, error = '', polls }) {
  const before = state;
  state = next;
  showScreen();
  if (!state) {
    showError(error, () => session.send('new'), t('Start a new set'));
    return;
  }

  find('hw-status').textContent = ['check', 'explain'].includes(verb) ? state.announcement : '';
  moveFocus(verb, before);
  // Back closes a run or the sheet. In a frame, it otherwise belongs to the page around it.
  const coversQuestion = Boolean(state.screen) && before?.screen === '';
  const isNewSet = state.link !== before?.link && !isFramed;
  setAddress(state, verb !== 'open' && (coversQuestion || isNewSet));
  if (polls) startPolls(polls, state);
  if (isFramed) keepPlace(state);
  else keepOffline();
}

function showScreen() {
  const screen = state?.screen;
  find('content').dataset.screen = screen ?? 'none';
  find('hw-place').textContent = state?.place ?? '';
  find('hw-content').hidden = screen === 'run';
  showRun(state?.script ?? '', isFramed);
  if (isFramed) {
    find('hw-fleeting').hidden = survivesReload;
    return;
  }

  find('hw-lead').hidden = true;
  find('hw-tools').hidden = !state || screen === 'sheet';
  find('hw-printing').hidden = screen !== 'sheet';
}

/**
 * @param {string} verb
 * @param {State | undefined} before
 */
function moveFocus(verb, before) {
  if (verb === 'check' || verb === 'explain') {
    document.getElementById('hw-reason')?.scrollIntoView({ block: 'nearest' });
  } else if (state?.screen === 'run' && before?.screen === '') {
    find('hw-back').focus();
  } else if (before?.screen === 'run' && state?.screen === '') {
    document.getElementById('hw-watch')?.focus();
  } else if (['go', 'retry', 'new', 'choose', 'show'].includes(verb)) {
    document.getElementById('hw-heading')?.focus({ preventScroll: true });
    scrollTo(0, 0);
    find('hw-content').scrollTo(0, 0);
  }
}

/**
 * @param {State} state
 * @param {boolean} isNewPlace
 */
function setAddress({ fragment, screen }, isNewPlace) {
  if (fragment === location.hash) return;
  try {
    if (isNewPlace) history.pushState({ isOverQuestion: Boolean(screen) }, '', fragment);
    else history.replaceState(history.state, '', fragment);
  } catch { /* Browsers limit how often an address may change. The next change makes up for this one. */ }
}

onCommand((verb, argument, button) => {
  if (!state || button.ariaDisabled === 'true') return;
  if (verb === 'subjects') chooseSubjects(state, set => session.send('choose', set));
  else if (verb === 'share') share(state);
  else if (verb === 'print') print(argument);
  else if (verb === 'back' && history.state?.isOverQuestion) history.back();
  else session.send(verb === 'back' ? 'show' : `${verb} ${argument}`);
});
skipTo(find('hw-title'));
onTranslated(() => session.send('paint'));
addEventListener('popstate', () => session.open());
session.open();
