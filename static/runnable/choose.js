// Which of a page's blocks can be run. internal/headless/codeblock has the expressions, and does the same in Go.

/* global BLOCK_PATTERNS */
/** @type {Record<'Etcd' | 'Related' | 'Printed' | 'Foreign' | 'Prompted', string>} */
// @ts-expect-error internal/publish/frontend defines it.
const patterns = BLOCK_PATTERNS;

const usesEtcd = new RegExp(patterns.Etcd, 'm');
const isRelated = new RegExp(patterns.Related, 'm');
const isPrinted = new RegExp(patterns.Printed, 'gm');
const isForeign = new RegExp(patterns.Foreign);
const isPrompted = new RegExp(patterns.Prompted, 'm');

/**
 * @param {string[]} blocks
 * @returns {boolean[]}
 */
export function choose(blocks) {
  const isShell = (/** @type {string} */ text) => !isForeign.test(text) || isPrompted.test(text);
  const commands = blocks.map(text => isShell(text) ? text.replace(isPrinted, '') : '');
  const direct = commands.map(text => usesEtcd.test(text));
  const found = direct.includes(true);
  return commands.map((text, i) => direct[i] || found && isRelated.test(text));
}
