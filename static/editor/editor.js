// The walkthrough editor's page. Its fragment names a draft, as in #draft=ID&step=2&script, or something to start one
// from. Without either, the page offers the drafts and the templates.
import { find } from '../site/elements.js';
import { keepOffline } from '../site/update.js';
import { skipTo } from '../tools/controls.js';
import { languageReady, onTranslated, t } from '../tools/language.js';
import { hideError, hideProgress, showError, showProgress } from '../tools/status.js';
import './bar.js';
import { draft } from './draft.js';
import { notify } from './notice.js';
import './prompt.js';
import { showStart, sourceOf } from './start.js';
import { forgetCard } from './steps.js';
import { createDraft, readDraft } from './store.js';
import { isScriptShown, showTab } from './tabs.js';

let shownFragment = '';

/** @param {'start' | 'workspace' | 'nothing'} shown */
function showOnly(shown) {
  find('start').hidden = shown !== 'start';
  find('workspace').hidden = shown !== 'workspace';
  if (shown === 'start') showStart();
  if (shown === 'nothing') showProgress(t('Loading the simulator…'));
  else hideProgress();
}

/** @param {string} fragment */
async function openFragment(fragment) {
  const place = new URLSearchParams(fragment.slice(1));
  let id = place.get('draft');
  let step = Number(place.get('step')) || 0;
  if (!id) {
    const source = await sourceOf(fragment);
    if (!source) return showOnly('start');
    id = createDraft(source.script);
    step = source.step;
  }
  if (!readDraft(id)) {
    throw new Error(t('This draft is not saved in this browser. To share a walkthrough, use Copy link in the editor.'));
  }
  if (fragment !== location.hash) return;

  await draft.open(id, Math.trunc(step));
  if (fragment !== location.hash) return;
  showOnly('workspace');
  showTab(place.has('script') ? 'script' : 'steps');
  forgetCard();
  shownFragment = fragment;
  await draft.refresh();
  /** @type {HTMLElement} */ (find('steps').children[draft.step]).focus({ preventScroll: true });
  keepOffline();
}

async function followAddress() {
  for (const dialog of document.querySelectorAll('dialog')) dialog.close();
  hideError();
  notify();
  await languageReady;
  if (!location.hash) return showOnly('start');

  showOnly('nothing');
  try {
    await openFragment(location.hash);
  } catch (error) {
    showOnly('start');
    showError(/** @type {Error} */ (error).message);
  }
}

draft.onChange(() => {
  const fragment = `#draft=${draft.id}&step=${draft.step}${isScriptShown() ? '&script' : ''}`;
  const isLeaving = find('workspace').hidden || location.hash !== shownFragment;
  if (isLeaving || fragment === shownFragment) return;
  history.replaceState(null, '', fragment);
  shownFragment = fragment;
});

skipTo(find('title'));
onTranslated(() => draft.id && draft.refresh());
addEventListener('hashchange', followAddress);
followAddress();
