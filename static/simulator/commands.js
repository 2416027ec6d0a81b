// Other pages link to the simulator's dialogs and modes by a fragment, such as /#quiz. It names no run, so it leaves
// the address before Go reads that.

const intents = new Map([
  ['#class', 'class'],
  ['#import', 'import'],
  ['#lecture', 'lecture'],
  ['#open-lesson', 'extra edit'],
  ['#present', 'present'],
  ['#quiz', 'extra quiz'],
  ['#raft', 'starting-logs'],
  ['#results', 'extra results'],
  ['#tour', 'start'],
  ['#tutorial', 'tutorial'],
]);

/**
 * Reports whether a click follows its link in the same tab.
 * @param {MouseEvent} event
 */
const isPlain = event => !(event.ctrlKey || event.metaKey || event.shiftKey || event.altKey);

/** Reports whether this page load is a reload in the middle of a presentation. */
function wasPresenting() {
  const [load] = /** @type {PerformanceNavigationTiming[]} */ (performance.getEntriesByType('navigation'));
  try {
    if (load?.type !== 'reload') sessionStorage.removeItem('etcdscope.presenting');
    return Boolean(sessionStorage.getItem('etcdscope.presenting'));
  } catch {
    return false;
  }
}

/**
 * @param {import('./screen.js').Screen} screen
 * @param {() => void} needSimulator is called for each command, in case the first screen is shown
 */
export function attachCommands(screen, needSimulator) {
  /** @type {Promise<import('./host.js').Host>} */
  const mounted = new Promise(resolve => {
    screen.root.addEventListener('etcdscope:ready', event => resolve(/** @type {CustomEvent} */ (event).detail));
  });
  let latest = '';

  /** @param {string} intent waits for the engine, unless another one is chosen in the meantime */
  async function perform(intent) {
    latest = intent;
    needSimulator();
    screen.part('waiting').textContent = screen.translate('This will run once the simulator has loaded.');
    const [host] = await Promise.all([mounted, screen.whenReady]);
    if (intent !== latest) return;
    latest = '';
    host.perform(intent);
  }

  function takeFromAddress() {
    const intent = intents.get(location.hash);
    if (!intent) return;
    history.replaceState(history.state, '', location.pathname + location.search);
    perform(intent);
  }
  if (wasPresenting()) perform('present');
  takeFromAddress();
  addEventListener('popstate', takeFromAddress);

  // On a simulator's page, the header's links act on the run or the lesson that is open.
  document.querySelector('header')?.addEventListener('click', event => {
    const link = /** @type {Element} */ (event.target).closest('a');
    const intent = intents.get(link?.hash ?? '');
    if (!intent || !isPlain(event)) return;
    event.preventDefault();
    screen.part('stage').focus({ preventScroll: true });
    perform(intent);
  });
}
