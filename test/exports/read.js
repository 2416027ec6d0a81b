// read.js ETCDSCOPE SCRIPT…: exports the run of each script as Mermaid and as EDN, and reads it with mermaid itself and
// with a parser of EDN. A run with more than Mermaid draws, or in which clients did nothing, has no such file.
import { spawnSync } from 'node:child_process';
import { parseEDNString } from 'edn-data';
import mermaid from 'mermaid';

const [program, ...scripts] = process.argv.slice(2);
const none = /too long|nothing to export happened/;

function exported(script, format) {
  const run = spawnSync(program, ['export', '-as', format, script], { encoding: 'utf8', maxBuffer: 1 << 30 });
  if (run.stdout === '' && !none.test(run.stderr)) throw new Error(`${script} as ${format}: ${run.stderr}`);
  return run.stdout;
}

const read = { mermaid: 0, elle: 0 };
for (const script of scripts) {
  const diagram = exported(script, 'mermaid');
  if (diagram !== '') {
    const { svg } = await mermaid.render('run', diagram);
    const drawn = [...svg.matchAll(/<g class="(message|note-over)[ "]/g)].length;
    const events = diagram.split('\n').filter((line) => /->>|-x|Note over/.test(line)).length;
    if (drawn !== events) {
      throw new Error(`${script}: Mermaid draws ${drawn} of ${events} events`);
    }
    read.mermaid++;
  }
  const history = exported(script, 'elle').split('\n').filter((line) => line !== '');
  history.forEach((line, index) => {
    const op = parseEDNString(line, { mapAs: 'object', keywordAs: 'string' });
    const steps = op.value.every(([f, key]) => (f === 'r' || f === 'w') && typeof key === 'string');
    if (op.index !== index || op.f !== 'txn' || !steps) throw new Error(`${script}: ${line}`);
  });
  read.elle += Math.min(history.length, 1);
}
console.log(`exports: of ${scripts.length} runs, Mermaid reads ${read.mermaid} and a parser of EDN ${read.elle}`);
if (read.mermaid === 0 || read.elle === 0) process.exitCode = 1;
