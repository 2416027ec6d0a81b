// Lets the visitor drag a line between the members.

/** @typedef {{x: number, y: number}} Point */

/** A shorter line may be a click with an unsteady hand. In CSS pixels. */
const minLength = 40;

/**
 * Returns the member that a line, carried on at both ends, leaves alone on its side.
 * @param {Element} network
 * @param {Point} from
 * @param {Point} to
 */
function memberCutOff(network, from, to) {
  const members = [...network.querySelectorAll('.fs-member')].map(member => {
    const { x, y, width, height } = member.getBoundingClientRect();
    const side = (to.x - from.x) * (y + height / 2 - from.y) - (to.y - from.y) * (x + width / 2 - from.x);
    return { name: member.getAttribute('data-from'), isLeft: side > 0 };
  });
  return members.find(member => members.filter(other => other.isLeft === member.isLeft).length === 1)?.name;
}

/**
 * @param {HTMLElement} screen the first screen's element
 * @param {(member: string) => void} onCut
 */
export function listenForStrokes(screen, onCut) {
  /** @type {Point | undefined} */
  let from;
  const network = /** @type {HTMLElement} */ (screen.querySelector('.fs-network'));

  // The line is a pseudo-element of the screen, whose attributes a change of scene leaves alone.
  function drop() {
    from = undefined;
    screen.removeAttribute('style');
  }

  network.addEventListener('pointerdown', event => {
    if (event.button !== 0 || /** @type {Element} */ (event.target).closest('button')) return;
    from = { x: event.clientX, y: event.clientY };
    network.setPointerCapture(event.pointerId);
  });
  network.addEventListener('pointermove', event => {
    if (!from) return;
    const box = network.getBoundingClientRect();
    const [dx, dy] = [event.clientX - from.x, event.clientY - from.y];
    screen.style.setProperty('--stroke-length', `${Math.hypot(dx, dy)}px`);
    screen.style.setProperty('--stroke-place',
      `translate(${from.x - box.x}px, ${from.y - box.y}px) rotate(${Math.atan2(dy, dx)}rad)`);
  });
  network.addEventListener('pointerup', event => {
    const to = { x: event.clientX, y: event.clientY };
    const member = from && Math.hypot(to.x - from.x, to.y - from.y) >= minLength && memberCutOff(network, from, to);
    drop();
    if (member) onCut(member);
  });
  network.addEventListener('pointercancel', drop);
}
