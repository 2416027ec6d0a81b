// Makes a simulator of an element of the class etcdscope, its root. These attributes say what it takes for itself:
//
//   data-name      prefixes its IDs and storage keys; only one root of a document may have none
//   data-run       the fragment of the link that it opens
//   data-address   it keeps its run in the document's address and history
//   data-storage   it saves runs, progress and preferences in the browser
//   data-letters   single-key shortcuts work until the user turns them off
//   data-notices   it dispatches what happens in the run as events
//   data-language  its language, instead of the user's
import { showsFirstScreen } from '../first-screen/entry.js';
import { FirstScreen } from '../first-screen/first-screen.js';
import { isSingleFile } from '../site/files.js';
import { onLanguage } from '../site/settings.js';
import { attachCommands } from './commands.js';
import { loadEngine } from './engine.js';
import { watchForClass } from './features.js';
import { createHost } from './host.js';
import { fillMarkup } from './markup.js';
import { opensAnotherRun, Previews } from './previews.js';
import { Screen } from './screen.js';

/** @type {Map<HTMLElement, AbortController>} */
const removals = new Map();

/** @param {HTMLElement} root */
export const isMounted = root => removals.has(root);

/** Stops the simulators whose roots have left the document. One that comes back starts afresh. */
export function unmountRemoved() {
  for (const [root, removal] of removals) {
    if (root.isConnected) continue;
    removals.delete(root);
    root.dispatchEvent(new CustomEvent('etcdscope:removed'));
    removal.abort();
    root.textContent = '';
  }
}

/**
 * Resolves once a page of the site needs the simulator, which is at once unless it shows the first screen.
 * @param {Screen} screen
 * @returns {Promise<FirstScreen | undefined>} the first screen, if it was shown
 */
async function runFirstScreen(screen) {
  const element = screen.part('first-screen');
  const first = element && showsFirstScreen() ? new FirstScreen(screen, element) : undefined;
  attachCommands(screen, () => first?.leave().catch(error => screen.failToLoad(error)));

  await first?.whenLeft;
  element?.remove();
  return first;
}

/**
 * Resolves to the simulator's host once the engine has loaded. If it rejects, the root shows the reason.
 * @param {HTMLElement} root if it is empty, it gets the markup of index.html
 */
export async function mount(root) {
  const removal = new AbortController();
  const { signal } = removal;
  removals.set(root, removal);

  if (!root.querySelector('.app')) await fillMarkup(root, signal);
  const screen = new Screen(root, signal);
  const first = screen.isSitePage ? await runFirstScreen(screen) : undefined;
  root.toggleAttribute('data-opens', opensAnotherRun(screen));
  const hasPreviews = screen.isSitePage && !isSingleFile && !root.hasAttribute('data-opens');
  const previews = hasPreviews ? new Previews(screen) : undefined;

  const engine = await loadEngine(screen).catch(error => {
    screen.failToLoad(error);
    throw error;
  });
  signal.throwIfAborted();

  const host = createHost(screen, engine.worker);
  host.offersTour = Boolean(first?.offersTour);
  screen.handOver();
  previews?.handOver(host);
  const unmount = engine.mount(host);
  signal.addEventListener('abort', () => unmount());

  host.speak(host.language);
  onLanguage(code => {
    if (code !== host.language) host.perform('language ' + code);
  }, signal);
  if (host.storage) watchForClass(host, screen);
  const file = first?.droppedFile;
  if (file) host.whenReady.then(() => host.openFile(file));
  root.dispatchEvent(new CustomEvent('etcdscope:ready', { detail: host }));
  return host;
}
