// Other pages link to the simulator's dialogs and modes by a fragment, such as /#quiz. It names no run, so it leaves
// the address before Go reads that.

const intents = new Map([
  ['#class', 'class'],
  ['#import', 'import'],
  ['#present', 'present'],
  ['#quiz', 'extra quiz'],
  ['#results', 'extra results'],
  ['#tour', 'start'],
  ['#write', 'extra edit'],
]);

/**
 * Reports whether a click follows its link in the same tab.
 * @param {MouseEvent} event
 */
const isPlain = event => !(event.ctrlKey || event.metaKey || event.shiftKey || event.altKey);

/**
 * @param {import('./host.js').Host} host
 * @param {import('./screen.js').Screen} screen
 */
export function attachCommands(host, screen) {
  function takeFromAddress() {
    const intent = intents.get(location.hash);
    if (!intent) return;
    history.replaceState(history.state, '', location.pathname + location.search);
    screen.whenReady.then(() => host.perform(intent));
  }
  takeFromAddress();
  addEventListener('popstate', takeFromAddress);

  // On a simulator's page, the header's links act on the run or the lesson that is open.
  document.querySelector('header')?.addEventListener('click', event => {
    const link = /** @type {Element} */ (event.target).closest('a');
    const intent = intents.get(link?.hash ?? '');
    if (!intent || !isPlain(event)) return;
    event.preventDefault();
    screen.part('stage').focus({ preventScroll: true });
    screen.whenReady.then(() => host.perform(intent));
  });
}
