// Lets the author draw a line through the picture with a mouse or a pen. A finger scrolls instead.

const pointsLeast = 4;

/**
 * @param {HTMLElement} root
 * @param {(points: string) => void} drawn gets "X,Y X,Y", in the picture's units
 */
export function onStroke(root, drawn) {
  root.addEventListener('pointerdown', down => {
    const picture = /** @type {Element} */ (down.target).closest('svg');
    if (!picture || down.pointerType === 'touch' || down.button !== 0) return;

    const line = document.createElementNS('http://www.w3.org/2000/svg', 'polyline');
    const overlay = /** @type {SVGSVGElement} */ (picture.cloneNode(false));
    overlay.classList.add('editor-stroke');
    overlay.append(line);
    root.append(overlay);

    /** @type {string[]} */
    const points = [];
    const drawing = new AbortController();
    const { signal } = drawing;
    signal.addEventListener('abort', () => overlay.remove());
    addEventListener('pointermove', ({ clientX, clientY }) => {
      const { x, y } = new DOMPoint(clientX, clientY).matrixTransform(picture.getScreenCTM()?.inverse());
      points.push(`${x},${y}`);
      line.setAttribute('points', points.join(' '));
    }, { signal });
    addEventListener('pointercancel', () => drawing.abort(), { signal });
    addEventListener('pointerup', () => {
      drawing.abort();
      if (points.length >= pointsLeast) drawn(points.join(' '));
    }, { signal });
  });
}
