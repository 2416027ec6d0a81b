// What a figure needs from the browser to look right: the places of its controls, its theme and its fonts.

/**
 * Places the controls that lie over the picture. A strict content policy forbids doing that in markup.
 * @param {HTMLElement} root
 */
export function placeControls(root) {
  for (const control of /** @type {NodeListOf<HTMLElement>} */ (root.querySelectorAll('[data-box]'))) {
    const [left, top, width, height] = (control.dataset.box ?? '').split(' ').map(percent => percent + '%');
    Object.assign(control.style, { left, top, width, height });
  }
}

/**
 * Tells whether the text around an element is light. Many sites switch themes without setting color-scheme.
 * @param {Element} element
 */
export function isOnDark(element) {
  const context = /** @type {CanvasRenderingContext2D} */ (
    document.createElement('canvas').getContext('2d', { willReadFrequently: true }));
  context.fillStyle = getComputedStyle(element).color; // It can be in any color space.
  context.fillRect(0, 0, 1, 1);
  const [red, green, blue] = context.getImageData(0, 0, 1, 1).data;
  return 0.3 * red + 0.6 * green + 0.1 * blue > 140;
}

/**
 * Calls a function whenever the page may have switched between light and dark.
 * @param {() => void} follow
 */
export function onThemeChange(follow) {
  const themes = new MutationObserver(follow);
  matchMedia('(prefers-color-scheme: dark)').addEventListener('change', follow);
  for (const element of [document.documentElement, document.body]) {
    themes.observe(element, { attributes: true });
    element.addEventListener('transitionend', e => e.propertyName === 'color' && e.target === element && follow());
  }
}

/**
 * @param {string} svg
 * @returns {Promise<Blob | null>}
 */
export async function toPNG(svg) {
  const image = new Image(), canvas = document.createElement('canvas');
  image.src = 'data:image/svg+xml,' + encodeURIComponent(svg);
  await image.decode();
  Object.assign(canvas, { width: 2 * image.width, height: 2 * image.height });
  canvas.getContext('2d')?.drawImage(image, 0, 0, canvas.width, canvas.height);
  return new Promise(resolve => canvas.toBlob(resolve));
}

/**
 * Declares the fonts that text is laid out for. A shadow root cannot, so they get names that the page does not use.
 * @param {(name: string) => string} fileURL
 * @returns {Promise<unknown>} resolves when the Latin ones have loaded, or failed to
 */
export function addFonts(fileURL) {
  // A page's own copies take precedence, and adding any font makes the browser lay out all of its text again.
  const own = ['Inter', 'JetBrains Mono'], declared = [...document.fonts].map(font => font.family.replaceAll('"', ''));
  if (own.every(family => declared.includes(family))) {
    return Promise.allSettled(own.map(family => document.fonts.load(`1em "${family}"`)));
  }
  const latin = 'U+0000-00FF, U+2000-206F';
  const vietnamese = 'U+0102-0103, U+0110-0111, U+0128-0129, U+0168-0169, U+01A0-01A1, U+01AF-01B0, U+1EA0-1EF9';
  return Promise.allSettled([
    ['Sans', 'inter-latin.woff2', latin], ['Sans', 'inter-vietnamese.woff2', vietnamese],
    ['Mono', 'jetbrains-mono-latin.woff2', latin], ['Mono', 'jetbrains-mono-vietnamese.woff2', vietnamese],
  ].map(([family, file, unicodeRange]) => {
    const font = new FontFace('etcdscope ' + family, `url("${fileURL(file)}")`,
      { unicodeRange, weight: '100 800', display: 'swap' });
    document.fonts.add(font);
    return unicodeRange === latin && font.load();
  }));
}
