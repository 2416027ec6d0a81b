// split-backup.js reads the output of `wrangler d1 export` on standard input and writes a backup that D1 can import.
// The export has one INSERT per run and a run may be 1 MiB, but D1 refuses statements over 100,000 bytes. A long run
// is therefore inserted in pieces.
'use strict';
const readline = require('node:readline');

const statementMax = 100_000; // bytes
const pieceLength = 40_000; // A run is ASCII, but each quote in it takes two bytes in SQL.
const insertRun = /^(INSERT INTO "?runs"? ?(?:\([^)]*\))? ?VALUES ?\()('[\w-]+'),'(.*)'(,\d+\);)$/;

/**
 * @param {string} line one statement of the export
 * @returns {string[]} statements with the same effect
 */
function split(line) {
  if (Buffer.byteLength(line) <= statementMax) return [line];
  const [, head, id, escaped, tail] = insertRun.exec(line) ?? [];
  if (escaped === undefined) throw new Error(`cannot split this statement: ${line.slice(0, 80)}`);
  const run = escaped.replaceAll("''", "'"), statements = [`${head}${id},''${tail}`];
  for (let at = 0; at < run.length; at += pieceLength) {
    const piece = run.slice(at, at + pieceLength).replaceAll("'", "''");
    statements.push(`UPDATE runs SET run = run || '${piece}' WHERE id = ${id};`);
  }
  return statements;
}

async function main() {
  for await (const line of readline.createInterface({ input: process.stdin, crlfDelay: Infinity })) {
    process.stdout.write(split(line).join('\n') + '\n');
  }
}

main().catch(error => {
  console.error(`split-backup: ${error.message}`);
  process.exitCode = 1;
});
