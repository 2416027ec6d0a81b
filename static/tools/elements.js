// Finds and makes the elements of a tool's page.

/** @param {string} id */
export const find = id => /** @type {HTMLElement} */ (document.getElementById(id));

/** @param {string} id */
export const findField = id => /** @type {HTMLInputElement} */ (find(id));

/**
 * @template {keyof HTMLElementTagNameMap} Tag
 * @param {Tag} tag
 * @param {Partial<HTMLElementTagNameMap[Tag]>} properties
 * @param {...(Node | string)} children
 * @returns {HTMLElementTagNameMap[Tag]}
 */
export function element(tag, properties, ...children) {
  const made = Object.assign(document.createElement(tag), properties);
  made.append(...children);
  return made;
}

/**
 * @param {string} text
 * @param {(button: HTMLButtonElement) => unknown} press
 * @param {Partial<HTMLButtonElement>} [properties]
 */
export function button(text, press, properties = {}) {
  const made = element('button', { type: 'button', ...properties }, text);
  made.addEventListener('click', () => press(made));
  return made;
}
