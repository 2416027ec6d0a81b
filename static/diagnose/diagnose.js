// The Diagnose page. A worker (web/internal/ui/diagnose) analyzes the input on every change, and renders the answer.
import { find, findField } from '../site/elements.js';
import { offerInspector } from '../snapshot/handover.js';
import { Binary } from '../tools/binary.js';
import { confirmLeaving, onCommand } from '../tools/controls.js';
import { onTranslated, t } from '../tools/language.js';
import { Program } from '../tools/program.js';
import { Reproduction } from '../tools/reproduction.js';
import { hideError, hideProgress, showError, showProgress } from '../tools/status.js';
import { Input } from './input.js';

/**
 * @typedef {object} Reply
 * @property {number} [edition] of the input that it is about; by itself, it means that the analysis is done
 * @property {number} [percent] of the input that has been read
 * @property {number} [snapshot] the index of a file that is for the inspector; nothing has been analyzed
 * @property {object} [reproduction]
 */

/** Fewer bytes than this are read so quickly that a progress bar would only flash. */
const quickBytes = 1 << 20;

const binary = new Binary('diagnose.wasm');
const input = new Input(changed);
const reproduction = new Reproduction('#reproduction');

/** @type {Program<Reply> | undefined} */
let program;
/** @type {File[]} the newest edition of the input */
let files = [];
let edition = 0;

/** @param {string} line */
function send(line) {
  if (program?.running) program.send({ line, files, width: find('diagnose-side').clientWidth });
}

function changed() {
  files = input.all();
  edition++;
  reproduction.forget();
  find('diagnose-start').hidden = files.length > 0;
  find('diagnose-answer').hidden = files.length === 0;
  analyze();
}

/** The previous answer stays, but is inert, until there is a new one. */
function analyze() {
  hideError();
  find('diagnose-result').inert = true;
  program ??= new Program(binary.compile(), { started: analyze, answered, notLoaded: failed, crashed });
  showLoading();
  send(`analyze ${edition}`);
}

function showLoading() {
  if (program && !program.running) showProgress(t('Loading the analyzer…'), binary.percentLoaded());
}

/** @param {Reply & import('../tools/program.js').Painting} reply */
function answered(reply) {
  program?.paint(reply);
  if (reply.reproduction) reproduction.open(reply.reproduction);
  if (reply.edition !== edition) return;

  if (reply.snapshot !== undefined) {
    const snapshot = files[reply.snapshot];
    input.remove(snapshot);
    offerInspector(snapshot, find('content'), t);
  } else if (reply.percent !== undefined) {
    const bytes = files.reduce((sum, file) => sum + file.size, 0);
    if (bytes > quickBytes) showProgress(t('Reading…'), reply.percent);
  } else {
    hideProgress();
    find('diagnose-result').inert = false;
  }
}

/** @param {string} message */
function failed(message) {
  program = undefined;
  showError(message, analyze);
}

/** @param {string} reason */
function crashed(reason) {
  failed(t('The analyzer stopped (%s). The browser may be out of memory, so try `etcdscope diagnose`.', reason));
}

onCommand((verb, argument) => {
  if (verb === 'choose') {
    find('diagnose-file').click();
  } else if (verb === 'clear') {
    input.reset('');
    input.focus();
  } else if (verb === 'sample') {
    input.reset(argument);
    find('diagnose-heading').focus();
  } else {
    send(`${verb} ${argument}`);
  }
});
find('diagnose-result').addEventListener('change', () => send(`named ${findField('diagnose-named').checked}`));
new ResizeObserver(() => reproduction.shown || send('paint')).observe(find('diagnose-verdict'));
onTranslated(() => send('paint'));
confirmLeaving(() => input.isOwn());

binary.onProgress = showLoading;
binary.preload();
if (input.isOwn()) changed(); // It was pasted before this script arrived.
