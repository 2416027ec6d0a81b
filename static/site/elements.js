// Finds and makes elements, for every script of the site.

/** @param {string} id */
export const find = id => /** @type {HTMLElement} */ (document.getElementById(id));

/** @param {string} id */
export const findField = id => /** @type {HTMLInputElement} */ (find(id));

/**
 * Flattens nested lists of children, and drops what a failed condition leaves, as in `isOpen && element(…)`.
 * @param {unknown[]} children
 * @returns {(Node | string)[]}
 */
export function flatten(children) {
  const present = children.flat(Infinity).filter(child => child || child === 0);
  return /** @type {(Node | string)[]} */ (present); // The DOM converts numbers to text.
}

/**
 * The DOM properties of an element. A name with a hyphen, such as 'data-of', is an attribute instead.
 * @template {keyof HTMLElementTagNameMap} Tag
 * @typedef {Partial<HTMLElementTagNameMap[Tag]> & Record<`${string}-${string}`, string>} Properties
 */

/**
 * Makes an element. Strings become text, never markup.
 * @template {keyof HTMLElementTagNameMap} Tag
 * @param {Tag} tag
 * @param {Properties<Tag>} [properties] those that are null or undefined keep their defaults
 * @param {...unknown} children see flatten
 * @returns {HTMLElementTagNameMap[Tag]}
 */
export function element(tag, properties = {}, ...children) {
  const made = document.createElement(tag);
  for (const [name, value] of Object.entries(properties)) {
    if (value === null || value === undefined) continue;
    if (name.includes('-')) made.setAttribute(name, String(value));
    else Reflect.set(made, name, value);
  }
  made.append(...flatten(children));
  return made;
}

/**
 * Makes a button that does not submit its form.
 * @param {unknown} content
 * @param {((button: HTMLButtonElement) => unknown) | null} press
 * @param {Properties<'button'>} [properties]
 */
export function button(content, press, properties = {}) {
  const made = element('button', { type: 'button', ...properties }, content);
  if (press) made.onclick = () => { press(made); }; // A handler that returned false would cancel the click.
  return made;
}
