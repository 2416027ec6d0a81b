// etcd-run.js: adds Run to the etcd commands in a page's code blocks. docs/runnable.md is its manual.
//
// This is all that a page loads until its reader shows interest, so it has to stay under 10 kB compressed. session.js
// does the rest.
import { diagnose, watchPolicy } from '../element/diagnose.js';
import { isOnDark, onThemeChange } from '../figure/look.js';
import { fileURL } from '../site/files.js';
import { awaitsHydration, findBlocks, setting } from './page.js';
import { Slot } from './slot.js';

/** @typedef {import('./page.js').Block} Block */
/** @typedef {import('./session.js').Session} Session */

/** @type {Block[]} in the order of the page, followed by those that appeared after the session began */
let blocks = [];
/** @type {Promise<Session> | undefined} */
let session;
let path = '';
let scanIsDue = false;

/** @returns {Promise<[typeof import('./session.js'), typeof import('../figure/figure.js')]>} */
const load = () => Promise.all([import(fileURL('runnable.js')), import(fileURL('figure.js'))]);

/** Starts the engine while the reader is still reaching for a button. A failure is reported if they press it. */
function preload() {
  load().then(([, engine]) => engine.send(-1, { close: true })).catch(() => {});
}

/**
 * @param {Block} block
 * @param {'run' | 'edit'} action
 */
async function press(block, action) {
  const slot = /** @type {Slot} */ (block.slot);
  if (slot.run.dataset.state === 'loading') return;
  slot.clearFailure();
  if (!session) slot.show('loading', labels()[2]);
  const list = blocks;
  const started = session ??= load().then(([{ Session }, engine]) => Session.open(engine, list, setting, endSession));
  try {
    const running = await started;
    if (slot.run.dataset.state === 'loading') slot.show('ready');
    if (started === session) running.press(block, action);
  } catch (thrown) {
    if (started === session) session = undefined;
    const error = /** @type {Error} */ (thrown);
    const isOfPage = error.name === 'PageError';
    slot.fail(isOfPage ? error.message : 'The etcd simulator did not load.\n' + await diagnose(error, 'etcd-run.js'));
  }
}

function endSession() {
  session?.then(running => running.close(), () => {});
  session = undefined;
}

/** Returns the labels that are needed before any translation has loaded. */
function labels() {
  const [run, edit, loading] = setting('labels').split(',').map(label => label.trim());
  return [run || 'Run', edit || 'Edit', loading || 'Loading…'];
}

/** @param {Block} block */
function addSlot(block) {
  const slot = new Slot(block.text, labels());
  slot.run.onclick = () => press(block, 'run');
  slot.edit.onclick = () => press(block, 'edit');
  slot.host.addEventListener('pointerenter', preload, { once: true });
  slot.host.addEventListener('focusin', preload, { once: true });
  block.slot = slot;
}

/**
 * Takes over the blocks that are known already, although a framework may have replaced their elements.
 * @param {Block[]} found
 * @returns {Block[]} the same blocks
 */
function recognize(found) {
  const unseen = new Set(blocks);
  return found.map(block => {
    const isSame = (/** @type {Block} */ old) => old.text === block.text && old.runnable === block.runnable &&
      (old.pre === block.pre || !old.pre.isConnected);
    const old = [...unseen].find(isSame);
    if (!old) return block;
    unseen.delete(old);
    return Object.assign(old, block);
  });
}

/** Brings the buttons up to date with the page, which may have become another one without a reload. */
function scan() {
  scanIsDue = false;
  let found = recognize(findBlocks());
  const survives = found.some(block => block.slot);
  if (path !== location.pathname || !survives) {
    endSession();
    blocks.forEach(block => block.slot?.remove());
    found = found.map(block => ({ ...block, slot: undefined }));
    blocks = [];
    path = location.pathname;
  }

  blocks.filter(block => !found.includes(block)).forEach(block => block.slot?.remove());
  const added = found.filter(block => !blocks.includes(block));
  if (!session) blocks = found;
  else if (added.length > 0) {
    blocks.push(...added);
    session.then(running => running.update(), () => {});
  }

  const runnable = found.filter(block => block.runnable);
  runnable.filter(block => !block.slot).forEach(addSlot);
  const all = runnable.flatMap(({ slot, frame }) => slot ? { slot, frame } : []);
  Slot.place(all.filter(({ slot, frame }) => slot.host.previousElementSibling !== frame));
  followTheme();
}

function followTheme() {
  const first = blocks.find(block => block.slot?.host.isConnected)?.frame.parentElement;
  if (!first) return;
  const theme = setting('theme');
  const dark = theme ? theme === 'dark' : isOnDark(first);
  blocks.forEach(block => block.slot?.setTheme(dark));
  session?.then(running => running.setTheme(dark), () => {});
}

/** @param {MutationRecord} change */
function concernsCode(change) {
  const parent = change.target instanceof Element ? change.target : change.target.parentElement;
  const hasCode = (/** @type {Node} */ node) =>
    node instanceof Element && (node.matches('pre') || node.querySelector('pre'));
  const isInterposed = change.nextSibling instanceof Element && change.nextSibling.matches('etcd-run');
  return isInterposed || parent?.closest('pre') || [...change.addedNodes, ...change.removedNodes].some(hasCode);
}

/** @param {number} patience how many more times to wait for a framework */
function start(patience) {
  if (patience > 0 && awaitsHydration()) {
    setTimeout(start, 50, patience - 1);
    return;
  }
  scan();
  onThemeChange(followTheme);
  new MutationObserver(changes => {
    if (scanIsDue || !changes.some(concernsCode)) return;
    scanIsDue = true;
    requestAnimationFrame(scan);
  }).observe(document.documentElement, { childList: true, characterData: true, subtree: true });
}

// A page may have the tag twice. A browser that is too old for the engine gets no buttons.
if ('adoptedStyleSheets' in document && !customElements.get('etcd-run')) {
  customElements.define('etcd-run', class extends HTMLElement {});
  watchPolicy();
  const patience = 400;
  if (document.readyState === 'loading') addEventListener('DOMContentLoaded', () => start(patience));
  else start(patience);
}
