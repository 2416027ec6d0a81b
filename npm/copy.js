#!/usr/bin/env node
// etcdscope-copy DIR copies the simulator's files into a site's static directory.
import { cpSync, existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

const [dir, ...extra] = process.argv.slice(2);
if (!dir || dir.startsWith('-') || extra.length > 0) {
  console.error('Usage: etcdscope-copy DIR\n\nCopies the simulator into DIR, for example public/etcdscope.');
  process.exit(dir === '--help' || dir === '-h' ? 0 : 2);
}
try {
  // The simulator has an index.html of its own, which must not replace someone else's.
  if (existsSync(dir) && readdirSync(dir).length > 0 && !existsSync(join(dir, 'etcd-scope.js'))) {
    throw new Error(`${dir} already holds other files. Choose a new directory, such as ${join(dir, 'etcdscope')}.`);
  }
  cpSync(fileURLToPath(new URL('site', import.meta.url)), dir, { recursive: true });
  console.log(`Copied the simulator to ${dir}. Load etcd-scope.js from there to use <etcd-scope>, ` +
    'or etcd-run.js to add Run to code blocks.');
} catch (error) {
  console.error(`etcdscope-copy: ${error instanceof Error ? error.message : error}`);
  process.exit(1);
}
