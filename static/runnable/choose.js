// Which of a page's blocks can be run. internal/headless/codeblock has the expressions, and does the same in Go.

/* global BLOCK_PATTERNS */
/** @type {Record<'Etcd' | 'Related' | 'Printed' | 'Foreign' | 'Prompted' | 'Defines', string>} */
// @ts-expect-error internal/publish/frontend defines it.
const patterns = BLOCK_PATTERNS;

const usesEtcd = new RegExp(patterns.Etcd, 'm');
const isRelated = new RegExp(patterns.Related, 'm');
const isPrinted = new RegExp(patterns.Printed, 'gm');
const isForeign = new RegExp(patterns.Foreign);
const isPrompted = new RegExp(patterns.Prompted, 'm');
const defines = new RegExp(patterns.Defines, 'gm');

/** @param {string} text */
const aliasesIn = text => [...text.matchAll(defines)].map(match => match[1] ?? match[2]);

/**
 * @param {string[]} blocks
 * @returns {boolean[]}
 */
export function choose(blocks) {
  const isShell = (/** @type {string} */ text) => !isForeign.test(text) || isPrompted.test(text);
  const commands = blocks.map(text => isShell(text) ? text.replace(isPrinted, '') : '');
  const aliases = blocks.flatMap(aliasesIn);
  const usesAlias = (/** @type {string} */ line) => aliases.includes(line.match(/^[ \t]*(?:\$ )?(\S+) /)?.[1] ?? '');
  const direct = commands.map(text =>
    usesEtcd.test(text) || aliasesIn(text).length > 0 || text.split('\n').some(usesAlias));
  const found = direct.includes(true);
  return commands.map((text, i) => direct[i] || found && isRelated.test(text));
}
