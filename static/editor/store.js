// Keeps drafts in this browser, each under a key of its own.
//
// A draft that has not been changed yet is only in the tab's sessionStorage, so looking at templates leaves nothing
// behind. A tab never writes over text that it has not seen: it saves its own as a copy instead.
import { call } from '../figure/worker.js';
import { currentDefaults } from '../site/defaults.js';

/**
 * Version 1 has no defaults.
 * @typedef {{version: 1 | 2, defaults?: string, script: string, title: string, saved: number}} Stored
 */

/** script.ScriptBytesMax in Go. */
export const scriptBytesMost = 1 << 20;

const prefix = 'etcdscope.walkthrough.';

/** @type {Map<string, Stored>} for a browser that stores nothing */
const inMemory = new Map();

const newID = () => crypto.getRandomValues(new Uint32Array(1))[0].toString(36);

/**
 * @param {'localStorage' | 'sessionStorage'} area
 * @param {string} id
 * @returns {Stored | undefined}
 */
function read(area, id) {
  try {
    const stored = JSON.parse(window[area].getItem(prefix + id) ?? 'null');
    return typeof stored?.script === 'string' ? stored : undefined;
  } catch {
    return undefined;
  }
}

/**
 * Reports whether the browser has allowed it.
 * @param {'localStorage' | 'sessionStorage'} area
 * @param {string} id
 * @param {Stored} [stored] without it, the draft is removed
 */
function write(area, id, stored) {
  try {
    if (stored) window[area].setItem(prefix + id, JSON.stringify(stored));
    else window[area].removeItem(prefix + id);
    return true;
  } catch {
    return false;
  }
}

/**
 * @param {string} id
 * @param {Stored} stored
 */
function keepInTab(id, stored) {
  if (!write('sessionStorage', id, stored)) inMemory.set(id, stored);
}

/**
 * Returns the ID of a new draft.
 * @param {string} script
 */
export function createDraft(script) {
  const id = newID();
  keepInTab(id, { version: 2, defaults: currentDefaults, script, title: '', saved: 0 });
  return id;
}

/** @param {string} id */
export const readDraft = id => inMemory.get(id) ?? read('sessionStorage', id) ?? read('localStorage', id);

/**
 * Writes the settings into a draft that was stored under other defaults, so that it plays as it did.
 * @param {string} id
 */
export async function migrateDraft(id) {
  for (const area of /** @type {const} */ (['sessionStorage', 'localStorage'])) {
    const stored = read(area, id);
    if (!stored || stored.defaults === currentDefaults) continue;

    const script = await call('pin', { script: stored.script, defaults: stored.defaults ?? '' });
    if (read(area, id)?.script !== stored.script) continue; // Another tab has been quicker.
    /** @type {Stored} */
    const migrated = { ...stored, version: 2, defaults: currentDefaults, script };
    if (!write(area, id, migrated)) inMemory.set(id, migrated);
  }
}

/**
 * Returns the text that will outlast this tab.
 * @param {string} id
 */
export const savedScript = id => read('localStorage', id)?.script;

let hasAskedToPersist = false;

/** Asks the browser not to evict drafts when its disk is full or, in Safari, after seven days without a visit. */
export function askToPersist() {
  if (hasAskedToPersist) return;
  hasAskedToPersist = true;
  navigator.storage?.persist?.().catch(() => {}); // A plain-HTTP origin cannot ask, and a refusal changes nothing.
}

/**
 * Returns the ID that the draft now has, which is a new one if another tab has changed it.
 * @param {string} id
 * @param {string | undefined} seen the saved text that this one was made from
 * @param {{script: string, title: string}} draft
 */
export function saveDraft(id, seen, { script, title }) {
  const current = savedScript(id);
  const target = [undefined, seen, script].includes(current) ? id : newID();
  /** @type {Stored} */
  const stored = { version: 2, defaults: currentDefaults, script, title, saved: Date.now() };

  inMemory.delete(id);
  write('sessionStorage', id);
  if (!write('localStorage', target, stored)) keepInTab(target, stored);
  // Firefox prompts the user, which would interrupt their typing. It is asked when the drafts are listed.
  if (!navigator.userAgent.includes('Firefox/')) askToPersist();
  return target;
}

/** @param {string} id */
export const deleteDraft = id => write('localStorage', id);

/**
 * Puts a deleted draft back as it was, so that an old one is still migrated when it is opened.
 * @param {Stored & {id: string}} draft
 */
export function restoreDraft({ id, ...stored }) {
  const target = savedScript(id) === undefined ? id : newID();
  if (!write('localStorage', target, stored)) keepInTab(target, stored);
}

/** Returns the saved drafts, the latest first. */
export function listDrafts() {
  let keys;
  try {
    keys = Object.keys(localStorage);
  } catch {
    return [];
  }
  const ids = keys.filter(key => key.startsWith(prefix)).map(key => key.slice(prefix.length));
  const drafts = ids.flatMap(id => {
    const stored = read('localStorage', id);
    return stored ? [{ id, ...stored }] : [];
  });
  return drafts.sort((a, b) => b.saved - a.saved);
}

/** @param {(id: string) => void} listener is called when another tab has saved or deleted a draft */
export function onOtherTab(listener) {
  addEventListener('storage', ({ key }) => {
    if (key?.startsWith(prefix)) listener(key.slice(prefix.length));
  });
}
