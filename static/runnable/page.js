// The code blocks of the current page, and what its author has chosen. docs/runnable.md lists the attributes.
import { choose } from './choose.js';
import { codeOf, frameOf, isGutter } from './markup.js';

/**
 * @typedef {object} Block
 * @property {HTMLElement} pre
 * @property {HTMLElement} frame the element that its Run button follows
 * @property {string} text
 * @property {boolean} skip
 * @property {boolean} force
 * @property {boolean} runnable
 * @property {import('./slot.js').Slot} [slot]
 */

/** The tag that has loaded the script. */
const script = document.currentScript;

/**
 * Returns a setting. An element of the page takes precedence over the script tag, which all pages may share.
 * @param {string} name
 */
export function setting(name) {
  const attribute = 'data-etcd-' + name;
  const holder = document.querySelector(`[${attribute}]:not(script)`) ?? script;
  return holder?.getAttribute(attribute) ?? '';
}

/** @returns {(pre: Element) => boolean} */
function selection() {
  const selector = setting('blocks') || 'pre';
  try {
    document.querySelector(selector);
  } catch {
    console.error(`etcd-run.js: data-etcd-blocks is not a CSS selector: ${selector}`);
    return () => false;
  }
  return pre => Boolean(pre.closest(selector) ?? pre.querySelector(selector));
}

/** @returns {Block[]} every block of any language, in the order of the page */
export function findBlocks() {
  const elements = [...document.querySelectorAll('pre')].filter(pre =>
    !isGutter(pre) && !pre.parentElement?.closest('pre, etcd-scope, [contenteditable=true], [role=dialog], dialog'));
  /** @type {Block[]} */
  const blocks = elements.map(pre => {
    const text = codeOf(pre).replace(/^\n+/, '');
    const skip = Boolean(pre.closest('[data-etcd-skip]'));
    const force = !skip && Boolean(pre.closest('[data-etcd-run]'));
    return { pre, frame: pre, text, skip, force, runnable: false };
  });

  const isSelected = selection();
  const chosen = choose(blocks.map(block => block.skip ? '' : block.text));
  blocks.forEach((block, i) => {
    block.skip ||= chosen[i] && !block.force && !isSelected(block.pre);
    block.runnable = block.force || chosen[i] && !block.skip;
    block.frame = frameOf(block.pre);
  });
  return blocks;
}

/** Reports whether a framework has yet to adopt the page's markup, and would stumble over ours. */
export function awaitsHydration() {
  if (document.getElementById('__docusaurus')) return document.documentElement.dataset.hasHydrated === 'false';
  const app = document.querySelector('meta[name=generator][content^=VitePress]') && document.getElementById('app');
  return Boolean(app && !('__vue_app__' in app));
}
