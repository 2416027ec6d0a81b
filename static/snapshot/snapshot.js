// The snapshot inspector's page. A worker reads the file and renders the report (web/internal/present/inspector).
import { find, findField } from '../site/elements.js';
import { save } from '../site/files.js';
import { download } from '../tools/binary.js';
import { confirmLeaving, onChoice, onCommand, onDrop } from '../tools/controls.js';
import { onTranslated, t } from '../tools/language.js';
import { Reproduction } from '../tools/reproduction.js';
import { hideError, showError, showProgress } from '../tools/status.js';
import { databasesIn } from './folder.js';
import { receiveSnapshot } from './handover.js';
import { reader, Reading } from './reading.js';

const search = findField('snapshot-search');
const report = find('snapshot-report');
const panel = find('snapshot-panel');
const rehearsal = new Reproduction('#rehearsal');

/** @type {Reading | undefined} */
let shown;
/** @type {Reading | undefined} It replaces shown only once it has been read, so that a wrong file loses nothing. */
let pending;
/** @type {HTMLElement} where the focus goes when the panel closes */
let panelOpener = search;

/** Drops the file that is being read, if there is one, and shows what was there before. */
function settle() {
  pending?.stop();
  pending = undefined;
  hideError();
  find('inspector').dataset.state = shown ? 'open' : 'empty';
  find('snapshot-heading').focus();
}

/**
 * @param {string} message
 * @param {() => void} [retry]
 */
function fail(message, retry) {
  settle();
  showError(message, retry);
}

function forget() {
  shown?.stop();
  shown = undefined;
  rehearsal.forget();
  report.replaceChildren();
  panel.replaceChildren();
  search.value = '';
  cover();
}

/** Keeps the focus out of the report while the panel hides it, as on a phone. */
function cover() {
  report.inert = panel.offsetWidth > report.offsetWidth;
}

async function fetchSample() {
  const response = await download('snapshot-sample.bin');
  return new File([await response.blob()], 'sample.db');
}

/** @param {File} [file] without one, the sample is read */
function read(file) {
  settle();
  const reading = new Reading(file ?? fetchSample(), {
    answered: reply => answered(reading, reply),
    notLoaded: message => fail(message, () => read(file)),
    crashed: reason => {
      if (shown === reading) forget();
      fail(t('The reader stopped (%s). The browser may be out of memory, so try `etcdscope inspect`.', reason));
    },
  });
  pending = reading;
  find('inspector').dataset.state = 'reading';
  showLoading();
}

function showLoading() {
  if (pending && !pending.program.running) showProgress(t('Loading the snapshot reader…'), reader.percentLoaded());
}

/** @param {FileSystemDirectoryEntry} folder */
async function readFolder(folder) {
  const found = await databasesIn(folder);
  if (found.length === 1) read(found[0]);
  else if (found.length) fail(t('%s has several data directories. Drop one of them.', folder.name));
  else fail(t('%s has no `member/snap/db` that you can read. Drop a snapshot or a data directory.', folder.name));
}

/**
 * @param {Reading} reading
 * @param {import('./reading.js').Reply & import('../tools/program.js').Painting} reply
 */
function answered(reading, reply) {
  if (reply.status) return showProgress(reply.status, reply.percent);
  if (reply.error) return fail(reply.error);

  const isFirst = reading === pending;
  if (isFirst) {
    forget();
    shown = reading;
    pending = undefined;
    settle();
  }
  reading.program.paint(reply);
  cover();
  moveFocus(isFirst ? '.snap-finding h3' : reply.focus);
  if (reply.save) save(reply.save, reply.save.name);
  if (reply.rehearsal) {
    rehearsal.open(reply.rehearsal);
    if (panel.firstChild) reading.send('close'); // It may show a Secret.
  }
}

/** @param {string} [selector] */
function moveFocus(selector) {
  if (!selector) return;
  const target = /** @type {HTMLElement | null} */ (find('inspector').querySelector(selector)) ?? panelOpener;
  const zoomed = selector === '.snap-crumbs' || selector === '.snap-pages h4'; // The picture should stay in place.
  target.focus({ preventScroll: zoomed });
  if (zoomed) target.scrollIntoView({ block: 'nearest' });
}

/** @type {Record<string, () => void>} */
const ownCommands = {
  choose: () => find('snapshot-file').click(),
  sample: () => read(),
  cancel: settle,
  forget: () => {
    forget();
    settle();
  },
};

onCommand((verb, argument, button) => {
  if (!panel.contains(button)) panelOpener = button;
  if (['key', 'list', 'search', 'recipe'].includes(verb)) search.value = '';
  if (ownCommands[verb]) ownCommands[verb]();
  else shown?.send(`${verb} ${argument}`);
});

search.addEventListener('input', () => {
  panelOpener = search;
  shown?.send(`type ${search.value}`);
});
search.addEventListener('keydown', event => {
  if (!event.isComposing && ['Enter', 'ArrowDown'].includes(event.key)) shown?.send(`search ${search.value}`);
});
panel.addEventListener('input', event => {
  shown?.send(`version ${/** @type {HTMLInputElement} */ (event.target).value}`);
});
panel.addEventListener('keydown', event => {
  const row = /** @type {Element} */ (event.target).closest('.snap-results button');
  const next = row && { ArrowDown: row.nextElementSibling, ArrowUp: row.previousElementSibling ?? search }[event.key];
  if (!(next instanceof HTMLElement)) return;
  event.preventDefault();
  next.focus();
});
addEventListener('keydown', event => {
  if (event.key !== 'Escape' || rehearsal.shown || document.querySelector('dialog[open]')) return;
  if (pending) settle();
  else if (panel.firstChild) shown?.send('close');
});

onChoice(findField('snapshot-file'), files => read(files[0]));
onDrop(dropped => {
  const entry = [...dropped.items].find(item => item.kind === 'file')?.webkitGetAsEntry();
  if (entry?.isDirectory) readFolder(/** @type {FileSystemDirectoryEntry} */ (entry));
  else read(dropped.files[0]);
});
receiveSnapshot(read);

new ResizeObserver(() => rehearsal.shown || shown?.send('paint')).observe(report);
onTranslated(() => shown?.send('paint'));
confirmLeaving(() => Boolean(shown?.isOwn || pending?.isOwn));

reader.onProgress = showLoading;
reader.preload();
