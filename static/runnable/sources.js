// Describes the page to the worker, as the fields that web/figure/runnable_calls.go reads.

/** @typedef {import('./page.js').Block} Block */

/**
 * Returns the end of the prose before a block, which may say that it is output or the text of a file.
 * @param {Block} block
 * @param {Block | undefined} previous
 */
function introOf(block, previous) {
  const longest = 400;
  if (!block.frame.isConnected) return '';
  const range = new Range();
  range.selectNodeContents(document.body);
  if (previous?.frame.isConnected) range.setStartAfter(previous.frame);
  range.setEndBefore(block.frame);
  return range.toString().replace(/\s+/g, ' ').slice(-longest);
}

/**
 * Returns the language that a highlighter has marked a block with, or "".
 * @param {Block} block
 */
function languageOf({ pre }) {
  const marked = pre.querySelector('[class*=language-]') ?? pre.closest('[class*=language-]');
  return marked?.className.match(/\blanguage-([\w-]+)/)?.[1] ?? '';
}

/**
 * @param {Block[]} blocks
 * @param {(name: string) => string} setting
 * @returns {Record<string, unknown>}
 */
export function describePage(blocks, setting) {
  /** @type {Record<string, unknown>} */
  const fields = { address: location.pathname, blocks: blocks.length };
  for (const name of ['config', 'setup', 'view']) fields[name] = setting(name);

  blocks.forEach((block, i) => {
    fields['text' + i] = block.skip ? '' : block.text;
    fields['intro' + i] = introOf(block, blocks[i - 1]);
    fields['lang' + i] = languageOf(block);
    fields['skip' + i] = block.skip;
    fields['force' + i] = block.force;
    for (const name of ['before', 'on']) {
      fields[name + i] = block.pre.closest(`[data-etcd-${name}]`)?.getAttribute('data-etcd-' + name) ?? '';
    }
  });
  return fields;
}
