// The Script tab, which loads when it is first shown. It has no history of its own, so Undo works across both tabs.
import { find } from '../site/elements.js';
import { t } from '../tools/language.js';
import { draft } from './draft.js';
import { completionsOf } from './engine.js';
import { notify } from './notice.js';
import { colors, stepMarks } from './script-marks.js';
import { scriptBytesMost } from './store.js';
import { Compartment, EditorState, EditorView, Transaction, acceptCompletion, autocompletion, keymap, lineNumbers,
  moveCompletionSelection, moveLineDown, moveLineUp, standardKeymap } from './vendor/codemirror.js';

/** Mistakes wait this many ms after a keystroke, because every line is wrong until it is finished. */
const patience = 600;

const panel = find('script-panel');
const marks = new Compartment();
let typedAt = -Infinity;
let timer = 0;

/** @param {import('./vendor/codemirror.js').CompletionContext} context */
async function complete({ state, pos, explicit }) {
  const line = state.doc.lineAt(pos);
  const typed = line.text.slice(0, pos - line.from);
  const found = typed.trim() || explicit ? await completionsOf(typed) : [];
  if (!found.length) return null;
  const options = found.map(({ word, help }) => ({ label: word, detail: help }));
  return { from: line.from + found[0].before.length, options, filter: false };
}

const cursorLine = () => view.state.doc.lineAt(view.state.selection.main.head).number;
const cursorStep = () => Math.max(draft.outline.steps.findLastIndex(step => step.line <= cursorLine()), 0);

const sendChanges = EditorView.updateListener.of(async update => {
  if (update.transactions.some(change => change.annotation(Transaction.remote))) return;
  if (!update.docChanged && !update.selectionSet) return;
  if (update.docChanged) {
    const isKeystroke = update.startState.selection.main.empty && !update.transactions[0].isUserEvent('input.paste');
    typedAt = performance.now();
    draft.write(update.state.doc.toString(), isKeystroke ? 'line ' + cursorLine() : '');
  }
  await draft.caughtUp();
  if (cursorStep() !== draft.step) draft.select(cursorStep());
});

const refuseUnreadable = EditorState.changeFilter.of(change => {
  const text = change.docChanged ? change.newDoc.toString() : '';
  if (new TextEncoder().encode(text).length <= scriptBytesMost && !text.includes('\0')) return true;
  notify(t('A walkthrough must be text of at most %d bytes.', scriptBytesMost));
  return false;
});

/**
 * Nothing is selected at first, so that Enter always ends a line. Tab takes the first completion.
 * @param {EditorView} editor
 */
function takeCompletion(editor) {
  return acceptCompletion(editor) || moveCompletionSelection(true)(editor) && acceptCompletion(editor);
}

/** @type {EditorView} */
const view = new EditorView({
  parent: panel,
  extensions: [
    lineNumbers(),
    EditorView.lineWrapping,
    EditorView.contentAttributes.of({ 'aria-labelledby': 'script-tab', tabindex: '0' }),
    autocompletion({ override: [complete], icons: false, selectOnOpen: false, interactionDelay: 0 }),
    keymap.of([
      { key: 'Tab', run: takeCompletion },
      { key: 'Alt-ArrowUp', run: moveLineUp },
      { key: 'Alt-ArrowDown', run: moveLineDown },
      ...standardKeymap,
    ]),
    colors,
    marks.of([]),
    refuseUnreadable,
    sendChanges,
  ],
});

/** Replaces only what differs, and puts the cursor there. */
function showText() {
  const shown = view.state.doc.toString();
  const wanted = draft.script.replace(/\r\n?/g, '\n');
  if (shown === wanted) return;

  const shorter = Math.min(shown.length, wanted.length);
  let from = 0;
  while (from < shorter && shown[from] === wanted[from]) from++;
  let tail = 0;
  while (from + tail < shorter && shown.at(-1 - tail) === wanted.at(-1 - tail)) tail++;

  const end = wanted.length - tail;
  const changes = { from, to: shown.length - tail, insert: wanted.slice(from, end) };
  view.dispatch({ changes, selection: { anchor: end }, annotations: Transaction.remote.of(true) });
}

function showMarks() {
  const wait = typedAt + patience - performance.now();
  const steps = draft.outline.steps.map(step => (
    wait > 0 && step.mistake?.line === cursorLine() ? { ...step, mistake: undefined } : step));
  view.dispatch({ effects: marks.reconfigure(stepMarks(steps, Math.min(draft.step, steps.length - 1))) });
  clearTimeout(timer);
  if (wait > 0) timer = window.setTimeout(showMarks, wait);
}

/** Scrolls to the selected step. */
export async function reveal() {
  await draft.refresh();
  const { doc } = view.state;
  const line = doc.line(Math.min(Math.max(draft.outline.steps[draft.step].line, 1), doc.lines));
  view.dispatch({ selection: { anchor: line.to }, scrollIntoView: true, annotations: Transaction.remote.of(true) });
}

draft.onChange(() => {
  if (panel.hidden) return;
  showText();
  showMarks();
});
