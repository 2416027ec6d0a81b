// The planner's form. A plan is text such as "size=small&nodes=80", which core/plan reads.
import { find } from '../site/elements.js';

/**
 * @typedef {object} Field
 * @property {string} key
 * @property {string} value
 * @property {boolean} automatic whether the value follows the size of the cluster
 *
 * @typedef {{key: string, why: string}} Refusal
 */

export const form = find('plan-form');
const inputs = [...form.querySelectorAll('input')];

/** @type {Set<EventTarget | null>} The fields that are being typed in, which an answer must not overwrite. */
const unfinished = new Set();
form.addEventListener('input', event => unfinished.add(event.target));
form.addEventListener('change', event => unfinished.delete(event.target));
form.addEventListener('focusout', event => unfinished.delete(event.target));
form.addEventListener('submit', event => event.preventDefault());

/** Returns the fields that differ from the page's markup. */
export const editedInputs = () => inputs.filter(input => input.value !== input.defaultValue);

/**
 * Returns a plan with one field's value, and without anything that the form has no field to correct.
 * @param {string} plan
 * @param {HTMLInputElement} input
 */
export function withValue(plan, input) {
  const sizes = [...find('plan-sizes').querySelectorAll('button')].map(button => `size=${button.name}`);
  const others = inputs.filter(other => other !== input).map(other => other.name);
  const kept = plan.split('&').filter(word => sizes.includes(word) || others.includes(word.split('=')[0]));
  const value = input.value.replace(/[\s&]/g, ''); // People type "2 GB".
  return [...kept, `${input.name}=${value}`].join('&');
}

/** @param {string} plan */
export function showSize(plan) {
  const size = new URLSearchParams(plan).get('size') ?? 'medium';
  for (const button of find('plan-sizes').querySelectorAll('button')) {
    button.setAttribute('aria-pressed', String(button.name === size));
  }
}

/** @param {Field[]} fields */
export function showFields(fields) {
  for (const input of inputs.filter(input => !unfinished.has(input))) {
    const field = fields.find(({ key }) => key === input.name);
    const value = field && !field.automatic ? field.value : '';
    input.placeholder = field?.automatic ? field.value : '';
    if (input.value === value) continue;
    input.value = value;
    if (input === document.activeElement) input.select(); // The user is about to type, and would append to it.
  }
}

/**
 * Shows only the values that a plan spells out, because it takes the engine to fill in the others.
 * @param {string} plan
 */
export function showGiven(plan) {
  showFields([...new URLSearchParams(plan)].map(([key, value]) => ({ key, value, automatic: false })));
}

/** @param {Refusal} [refusal] without one, all problems are cleared */
export function showRefusal(refusal) {
  for (const input of inputs) {
    const why = refusal?.key === input.name ? refusal.why : '';
    input.setAttribute('aria-invalid', String(why !== ''));
    find(`${input.id}-problem`).textContent = why;
    if (!why) continue;
    input.closest('details')?.setAttribute('open', '');
    if (!unfinished.size) input.focus();
  }
}
