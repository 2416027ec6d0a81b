// The start screen, and where a walkthrough starts from.
import { call } from '../figure/worker.js';
import { find, findField } from '../site/elements.js';
import { fetchText, isSingleFile } from '../site/files.js';
import { language } from '../site/settings.js';
import { whyLoadingFailed } from '../tools/binary.js';
import { onChoice, onDrop } from '../tools/controls.js';
import { onTranslated, t } from '../tools/language.js';
import { hideError, hideProgress, showError, showProgress } from '../tools/status.js';
import { showDrafts } from './start-drafts.js';
import { showFigures } from './start-figures.js';
import { fragmentOfFile } from './start-file.js';
import { onOtherTab } from './store.js';

/**
 * Returns the script that a fragment names, and the step to select. It returns undefined for the start screen.
 * @param {string} fragment
 * @returns {Promise<{script: string, step: number} | undefined>}
 */
export async function sourceOf(fragment) {
  const [kind, value] = fragment.split('=');
  switch (kind) {
    case '#walkthrough':
      return call('readLink', { fragment });
    case '#v':
      showProgress(t('Turning your run into steps…'));
      return { script: await call('fromRun', { fragment }), step: 1 };
    case '#from':
      return { script: await starter(value), step: 1 };
    case '#new':
      return { script: blank(), step: 1 };
    default:
      return undefined;
  }
}

function blank() {
  const caption = t('%s leads a cluster of %d members.', '{leader}', 3);
  return `config members=3\nsay ${caption}\n\nstep ${t('New step')}\n`;
}

/** @param {string} id of a template, or of a lesson in the Raft lecture */
async function starter(id) {
  const file = await fetchText(`editor/starters-${language()}.json`).catch(async error => {
    throw new Error(await whyLoadingFailed(error.message));
  });
  const script = JSON.parse(file)[id];
  if (typeof script !== 'string') throw new Error(t('There is no such template. Choose one below.'));
  return script;
}

/** Offers the run that the simulator would return to. web/internal/ui/saved stores it, one field to a line. */
function showRun() {
  let stored = '';
  try {
    stored = sessionStorage.getItem('etcdscope.own') ?? '';
  } catch { /* Storage is blocked. */ }
  const [, , name, about, link = ''] = stored.split('\n');
  find('start-run').hidden = !link.startsWith('#v=');
  find('start-run').setAttribute('href', '#' + link.slice(1));
  find('start-run-about').textContent = name || about;
}

export function showStart() {
  showRun();
  showDrafts();
  if (!isSingleFile) showFigures();
  if (location.hash === '#lecture') find('lecture').scrollIntoView();
  call('link').catch(() => {}); // This starts the engine. If that fails, opening something tries again and says so.
}

/** @param {File[]} files */
async function openFile(files) {
  hideError();
  showProgress(t('Loading the simulator…'));
  try {
    if (files.length > 1) throw new Error(t('Open one file at a time.'));
    location.hash = await fragmentOfFile(files[0]);
  } catch (error) {
    hideProgress();
    showError(/** @type {Error} */ (error).message);
    scrollTo(0, 0);
  }
}

function refresh() {
  if (!find('start').hidden) showStart();
}

find('start-open').onclick = () => find('start-file').click();
onChoice(findField('start-file'), openFile);
onDrop(dropped => openFile([...dropped.files]));
onOtherTab(showDrafts);
onTranslated(refresh);
addEventListener('pageshow', event => event.persisted && refresh());
