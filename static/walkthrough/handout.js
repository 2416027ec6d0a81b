// Writes a walkthrough as a document that needs no script. It is built from nodes, so no caption becomes markup.
import { fetchText } from '../site/files.js';
import { language } from '../site/settings.js';
import { element } from '../tools/elements.js';
import { t } from '../tools/language.js';
import { svgURL, withFilm } from './film.js';

/** @typedef {import('./film.js').Film} Film */
/** @typedef {import('./film.js').Step} Step */

/** @param {import('./film.js').Job} job */
export function makeHandout(job) {
  return withFilm(job, {}, async film => {
    const page = await newDocument(film.title);
    page.body.append(await stepsNode(film));
    return toFile(page);
  });
}

/**
 * Returns a document with a heading. Its scripts and custom elements do not run until it is saved and opened.
 * @param {string} title
 */
export async function newDocument(title) {
  const page = document.implementation.createHTMLDocument(title || t('An etcd walkthrough'));
  const charset = element('meta', {});
  charset.setAttribute('charset', 'utf-8');
  page.documentElement.lang = language();
  page.head.prepend(charset, element('meta', { name: 'viewport', content: 'width=device-width, initial-scale=1' }));
  page.head.append(element('style', {}, await fetchText('handout.css')));
  page.body.append(element('h1', {}, page.title));
  return page;
}

/** @param {Document} page */
export function toFile(page) {
  return new Blob(['<!doctype html>\n', page.documentElement.outerHTML], { type: 'text/html' });
}

/**
 * Returns all steps, followed by the answers to their questions.
 * @param {Film} film
 */
export async function stepsNode(film) {
  const all = element('div', {});
  const answers = element('ol', {});
  for (const [n, step] of film.steps.entries()) {
    const { svg, description } = await film.frame(n, { light: true, bare: true });
    const text = element('div', {}, element('h2', {}, n ? `${n}. ${step.label}` : t('Starting point')));
    if (step.commands.length) text.append(element('pre', {}, step.commands.join('\n')));
    if (step.question) text.append(questionNode(step));
    const picture = element('img', { src: await svgURL(svg), alt: description });
    all.append(element('section', { className: 'step' }, text,
      element('figure', {}, picture, element('figcaption', {}, step.caption))));

    if (!step.answers.length) continue;
    answers.append(element('li', { value: n }, step.question, ' ', element('b', {}, step.answers.join('; '))));
  }
  if (answers.firstChild) all.append(element('section', {}, element('h2', {}, t('Answers')), answers));
  return all;
}

/** @param {Step} step */
function questionNode({ question, options }) {
  const choices = options.map(option => element('li', {}, option));
  const reply = choices.length ? element('ul', {}, ...choices) : element('hr', {});
  return element('div', { className: 'question' }, element('b', {}, question), reply);
}
