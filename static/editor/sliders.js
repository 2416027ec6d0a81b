// The label and the values of the sliders that a step uses.
import { element } from '../site/elements.js';
import { t } from '../tools/language.js';
import { edit } from './draft.js';
import { iconButton, rebuild } from './parts.js';

/** @typedef {import('./engine.js').Slider} Slider */

/** @param {Slider} slider */
function sliderForm({ index, word, name }) {
  const label = element('input', { type: 'text' });
  const values = element('input', { type: 'text', className: 'mono', spellcheck: false });
  const onchange = () => edit({ verb: 'slider', index, text: `${word} $${name} ${label.value}: ${values.value}` });
  return element('div', { className: 'step-part', onchange },
    element('div', { className: 'part-head' }, `${t('Slider')} $${name}`,
      iconButton('×', t('Remove the slider'), () => edit({ verb: 'slider', index, text: '' }))),
    element('label', { className: 'field' }, t('Label'), label),
    element('label', { className: 'field' }, t('Values, with the initial one in brackets'), values));
}

/**
 * A field keeps what has been typed into it until its part of the script changes.
 * @param {HTMLElement} parent
 * @param {Slider[]} sliders
 */
export function showSliders(parent, sliders) {
  rebuild(parent, sliders.map(({ index, word, name }) => [index, word, name]), () => sliders.map(sliderForm));
  const texts = sliders.flatMap(({ label, values }) => [label, values]);
  parent.querySelectorAll('input').forEach((input, i) => {
    if (input.defaultValue === texts[i]) return;
    input.defaultValue = texts[i];
    input.value = texts[i];
  });
}
