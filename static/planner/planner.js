// The capacity planner's page. It comes with the default plan's results, and loads the engine only when it is used.
// The engine simulates a plan in short steps, so that a newer plan never waits long (web/internal/ui/planner).
import { find, findField } from '../site/elements.js';
import { publicURL, save } from '../site/files.js';
import { Binary } from '../tools/binary.js';
import { onCommand } from '../tools/controls.js';
import { onTranslated, t } from '../tools/language.js';
import { Program } from '../tools/program.js';
import { hideError, hideProgress, showError, showProgress } from '../tools/status.js';
import { editedInputs, form, showFields, showGiven, showRefusal, showSize, withValue } from './form.js';

/**
 * The answer to {plan}. An empty plan asks for the next step of the current one.
 * @typedef {object} Reply
 * @property {boolean} done
 * @property {string} csv the results, once there are any
 * @property {string} [text] the plan with all its values, in the first answer
 * @property {import('./form.js').Field[]} [fields] likewise
 * @property {import('./form.js').Refusal} [refused]
 */

const prefix = '#plan=';
const defaultPlan = form.dataset.plan ?? '';
const engine = new Binary('app.wasm');

/** @type {Program<Reply> | undefined} */
let program;
let plan = defaultPlan;
/** Whether the engine has yet to be told about the plan. */
let isNew = false;
/** Whether the engine owes an answer. */
let busy = false;
let csv = '';
let wantsCSV = false;

function simulate() {
  isNew = true;
  csv = '';
  hideError();
  showSize(plan);
  showLink(plan);
  program ??= new Program(engine.compile(), { started: step, answered, notLoaded: failed, crashed });
  showLoading();
  if (program.running && !busy) step();
}

function showLoading() {
  if (!program || program.running) return;
  showProgress(t('Loading the simulator…'), engine.percentLoaded());
  find('plan-result').inert = plan !== defaultPlan;
}

/** @param {string} text */
function showLink(text) {
  findField('plan-link').value = publicURL(`planner/${prefix}${text}`);
}

function step() {
  program?.send({ plan: isNew ? plan : '' });
  isNew = false;
  busy = true;
}

/** @param {Reply & import('../tools/program.js').Painting} reply */
function answered(reply) {
  busy = false;
  hideProgress();
  find('plan-result').inert = Boolean(reply.refused); // It is that of the previous plan.
  findField('plan-save').disabled = Boolean(reply.refused);
  program?.paint(reply);
  if (isNew) return step();

  if (reply.fields) showFields(reply.fields);
  if (reply.text) showLink(reply.text);
  showRefusal(reply.refused);
  if (!reply.done) return step();

  csv = reply.csv;
  if (wantsCSV && csv) saveCSV();
  wantsCSV = false;
}

/** @param {string} message */
function failed(message) {
  program = undefined;
  find('plan-verdict').replaceChildren(); // It is about another plan.
  showError(message, simulate);
}

/** @param {string} reason */
function crashed(reason) {
  failed(t('The simulator stopped: %s.', reason));
}

/** Saves the results, as soon as there are any. */
function saveCSV() {
  wantsCSV = !csv;
  if (csv) save(new Blob([csv], { type: 'text/csv' }), 'etcdscope-plan.csv');
  else if (!program) simulate();
}

/** @param {string} next */
function change(next) {
  plan = next;
  history.replaceState(null, '', prefix + plan);
  simulate();
}

function followAddress() {
  if (location.hash && !location.hash.startsWith(prefix)) { // A skip link must not lose the plan.
    history.replaceState(null, '', prefix + plan);
    return;
  }
  const named = location.hash.slice(prefix.length) || defaultPlan;
  if (named === plan) return;
  plan = named;
  showGiven(plan);
  simulate();
}

onCommand((verb, argument) => {
  if (verb === 'save') saveCSV();
  if (verb !== 'plan' || !argument) return;
  if (!program?.running) showGiven(argument);
  change(argument);
});
form.addEventListener('change', event => change(withValue(plan, /** @type {HTMLInputElement} */ (event.target))));
for (const sign of ['focusin', 'pointerover']) form.addEventListener(sign, () => engine.preload(), { once: true });
addEventListener('hashchange', followAddress);
onTranslated(simulate);
engine.onProgress = showLoading;

showLink(plan);
const typedEarly = location.hash ? [] : editedInputs();
if (typedEarly.length) change(typedEarly.reduce(withValue, plan));
else followAddress();
