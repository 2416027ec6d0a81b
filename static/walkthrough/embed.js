// The dialog that gives a walkthrough's snippet for each documentation tool. internal/base/snippet writes them.
import { element } from '../site/elements.js';
import { t } from '../tools/language.js';
import { codeBox, host, sandboxNote } from '../tools/sharing.js';
import { errorNode, openDialog, progressBar } from './dialog.js';
import { download } from './download.js';
import { defaultWidth, fileStem, svgURL, withFilm } from './film.js';
import { spanNodes } from './spans.js';

/** @typedef {import('./film.js').Job} Job */
/** @typedef {import('./spans.js').Span} Span */
/** @typedef {{id: string, name: string, file: string, setup: string, snippet: string}} Recipe */
/** @typedef {Awaited<ReturnType<typeof prepare>>} Embedding */

// The choices last until the page is left.
let tool = 'html';
let includesPicture = true;

/**
 * @param {string} script
 * @param {{width?: number}} [options] of the fallback picture
 */
export async function openEmbedDialog(script, { width = defaultWidth } = {}) {
  const { node: progress, report } = progressBar();
  const { dialog, signal } = openDialog(t('Embed this walkthrough'), t('Close'), progress);
  dialog.classList.add('export-embed');
  const job = { script, width, signal, report };
  try {
    progress.replaceWith(...content(job, await prepare(job)));
  } catch (error) {
    progress.replaceWith(errorNode(error));
  }
}

/** @param {Job} job */
function prepare(job) {
  return withFilm(job, {}, async film => {
    // The picture also shows while the figure loads, so it stops before the first question.
    const asking = film.steps.findIndex(step => step.question);
    const shown = asking > 0 ? asking - 1 : film.steps.length - 1;
    const { svg, description } = await film.frame(shown, { bare: true });
    const picture = await svgURL(svg);
    const input = { home: host().home, animation: fileStem(film.title) + '.gif' };
    /** @type {{recipes: Recipe[], intro: Span[], steps: Span[][], warning: string}[]} */
    const [plain, full] = await Promise.all([input, { ...input, picture }].map(i => film.ask('embedRecipes', i)));
    return { ...input, ...plain, picture, description, illustrated: full.recipes };
  });
}

/**
 * @param {Job} job
 * @param {Embedding} embedding
 */
function content(job, embedding) {
  const instructions = element('div', {});
  const fallback = fallbackNode(embedding, update);
  function update() {
    const recipes = includesPicture ? embedding.illustrated : embedding.recipes;
    const recipe = recipes.find(({ id }) => id === tool) ?? recipes[0];
    fallback.hidden = !recipe.setup;
    const first = firstStep(recipe, job, embedding);
    instructions.replaceChildren(
      ...first,
      element('h3', {}, first.length ? t('2. Paste the walkthrough') : t('Paste the walkthrough')),
      note(placement(recipe)),
      codeBox('snippet', t('Snippet'), recipe.snippet));
  }

  const tools = element('div', { className: 'row', role: 'radiogroup', ariaLabel: t('Documentation tool') });
  for (const { id, name } of embedding.recipes) {
    const radio = element('input', { type: 'radio', name: 'embed-tool', value: id, checked: id === tool });
    radio.onchange = () => {
      tool = id;
      update();
    };
    tools.append(element('label', { className: 'check' }, radio, name));
  }
  update();

  const { warning, isLocal } = host();
  const withoutHost = isLocal ? ' ' + t('If you have none, use Download › One HTML file.') : '';
  const warnings = [embedding.warning, warning + withoutHost].filter(Boolean)
    .map(text => element('p', { className: 'export-warning' }, text));
  return [tools, ...warnings, instructions, fallback];
}

/** @param {string} text */
const note = text => element('p', { className: 'note' }, text);

/** @param {Recipe} recipe */
function placement({ id }) {
  if (id === 'iframe') {
    return t('Paste this into the HTML editor of Canvas, a Moodle Page or a wiki that allows frames. ' +
      'It fits any frame from 360 × 480. Speaker notes are left out.') + ' ' + sandboxNote();
  }
  if (id === 'revealjs') return t('This fills a slide, and your clicker takes its steps. Speaker notes are left out.');
  return t('Put this where the walkthrough belongs, with a blank line on each side. Speaker notes are left out.');
}

/**
 * Returns what has to be done before the snippet is pasted.
 * @param {Recipe} recipe
 * @param {Job} job
 * @param {Embedding} embedding
 */
function firstStep(recipe, job, { animation }) {
  if (recipe.id === 'readme') return animationNodes(job, animation);
  return recipe.setup ? setupNodes(recipe) : [];
}

/** @param {Recipe} recipe */
function setupNodes({ file, setup }) {
  let where = t('Add this to the head of your page.');
  if (file) where = t('Add this to %s. Create the file if it does not exist.', file);
  if (file.endsWith('js')) where = t('Add this to the configuration object in %s.', file);
  return [element('h3', {}, t('1. Set up once')), note(where), codeBox('setup', t('One-time setup'), setup)];
}

/**
 * @param {Job} job
 * @param {string} name
 */
function animationNodes({ script, width }, name) {
  const onclick = () => download('gif', script, { width });
  return [
    element('h3', {}, t('1. Save the animation')),
    note(t('A README cannot run scripts, so it shows a GIF that links to the walkthrough. Save %s beside it.', name)),
    element('div', { className: 'linkbox' }, element('button', { type: 'button', onclick }, t('Download the GIF'))),
  ];
}

/**
 * @param {Embedding} embedding
 * @param {() => void} changed
 */
function fallbackNode({ picture, description, intro, steps }, changed) {
  const image = element('img', { src: picture, alt: description, hidden: !includesPicture });
  const checkbox = element('input', { type: 'checkbox', checked: includesPicture });
  checkbox.onchange = () => {
    includesPicture = checkbox.checked;
    image.hidden = !includesPicture;
    changed();
  };
  const size = Math.ceil(picture.length / 1000);
  return element('div', { className: 'export-fallback' },
    element('label', {}, checkbox, t('Include a fallback picture in the snippet (%d kB)', size)),
    element('details', {}, element('summary', {}, t('What readers see where scripts do not run')),
      image, element('p', {}, spanNodes(intro)),
      element('ol', {}, steps.map(step => element('li', {}, spanNodes(step))))));
}
