// Makes a zip file with a picture of each step.
import { toPNG } from '../figure/look.js';
import { t } from '../tools/language.js';
import { fileStem, withFilm } from './film.js';
import { downloadZip } from './vendor/client-zip.js';

/**
 * @param {import('./film.js').Job} job
 * @param {'svg' | 'png'} format
 */
export function makeStills(job, format) {
  return withFilm(job, {}, async film => {
    const files = [];
    for (let n = 0; n < film.frames; n++) {
      job.report(t('Drawing picture %d of %d…', n + 1, film.frames), n / film.frames);
      const { svg } = await film.frame(n, { light: format === 'png' });
      const input = format === 'png' ? await toPNG(svg) : svg;
      if (!input) throw new Error(t('The browser could not draw a picture. Try a smaller size.'));
      files.push(new File([input], `${fileStem(film.title)}-${String(n).padStart(2, '0')}.${format}`));
    }
    return downloadZip(files).blob();
  });
}
