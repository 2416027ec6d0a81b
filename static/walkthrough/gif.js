// Encodes a walkthrough as a GIF. The browser paints the frames, so captions can be in any language.
import { element } from '../site/elements.js';
import { t } from '../tools/language.js';
import { svgURL, withFilm } from './film.js';
import { GIFEncoder, nearestColorIndex } from './vendor/gifenc.js';

/** The disposal method that leaves a frame in place, so that the next one holds only what has changed. */
const keepFrame = 1;

/** @param {import('./film.js').Job} job */
export function makeGIF(job) {
  return withFilm(job, { motion: true }, async film => {
    let frames = film.frames;
    for (;;) {
      const file = await encode(job, film, frames);
      frames = await film.shrink(file.size);
      if (!frames) return file;
    }
  });
}

/**
 * @param {import('./film.js').Job} job
 * @param {import('./film.js').Film} film
 * @param {number} frames
 */
async function encode(job, film, frames) {
  const encoder = GIFEncoder();
  const canvas = element('canvas', { width: film.pixels });
  const changes = differ(film.palette);
  for (let n = 0; n < frames; n++) {
    job.report(t('Drawing picture %d of %d…', n + 1, frames), n / frames);
    const { svg, hold } = await film.frame(n, { light: true });
    const pixels = await paint(svg, canvas);
    encoder.writeFrame(changes(pixels), canvas.width, canvas.height, {
      palette: n === 0 ? [...film.palette, [0, 0, 0]] : undefined,
      transparent: n > 0,
      transparentIndex: film.palette.length,
      dispose: keepFrame,
      delay: hold,
    });
  }
  encoder.finish();
  return new Blob([encoder.bytesView()], { type: 'image/gif' });
}

/**
 * @param {string} svg
 * @param {HTMLCanvasElement} canvas
 */
async function paint(svg, canvas) {
  const image = element('img', { src: await svgURL(svg) });
  await new Promise((resolve, reject) => { // decode() may wait until a hidden tab is shown again.
    image.onload = resolve;
    image.onerror = () => reject(new Error(t('The browser could not draw a picture. Try a smaller size.')));
  });
  canvas.height = Math.round(canvas.width * image.height / image.width);
  const context = /** @type {CanvasRenderingContext2D} */ (canvas.getContext('2d', { willReadFrequently: true }));
  context.drawImage(image, 0, 0, canvas.width, canvas.height);
  return context.getImageData(0, 0, canvas.width, canvas.height).data;
}

/**
 * Returns a function that turns each frame into indexes of the palette, where unchanged pixels are transparent.
 * @param {number[][]} palette
 * @returns {(pixels: Uint8ClampedArray) => Uint8Array}
 */
function differ(palette) {
  /** @type {Map<number, number>} */
  const nearest = new Map();
  /** @type {Int32Array | undefined} */
  let previous;
  return pixels => {
    const colors = new Int32Array(pixels.buffer);
    const indexes = new Uint8Array(colors.length).fill(palette.length);
    for (let i = 0; i < colors.length; i++) {
      if (previous && colors[i] === previous[i]) continue;
      let index = nearest.get(colors[i]);
      if (index === undefined) {
        index = nearestColorIndex(palette, [...pixels.subarray(4 * i, 4 * i + 3)]);
        nearest.set(colors[i], index);
      }
      indexes[i] = index;
    }
    previous = colors;
    return indexes;
  };
}
