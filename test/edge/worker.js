// worker.js DIR PORT [migrate|strict [SITE]]: runs the worker that lies in DIR at http://127.0.0.1:PORT/, with an empty
// database that has its tables if migrate is given. strict also lowers the rate limit. SITE is a directory of static
// assets. It says "ready", answers each line of input by restoring a backup of the database, and ends when its input
// does.
import { Miniflare, convertV4MiniflareOptions } from 'miniflare';
import { execFileSync } from 'node:child_process';
import { createInterface } from 'node:readline';
import { readFile, readdir } from 'node:fs/promises';

const [dir, port, migrate, site] = process.argv.slice(2);
const migrations = new URL('../../web/site/migrations/', import.meta.url);

/**
 * Returns Miniflare's options for static assets, with the binding and the routes of wrangler.jsonc.
 * @param {string} directory
 */
async function assetOptions(directory) {
  const text = await readFile(new URL('../../wasm/edge/wrangler.jsonc', import.meta.url), 'utf8');
  const { binding, run_worker_first: routes } = JSON.parse(text.replace(/^\s*\/\/.*$/gm, '')).assets;
  return { directory, binding, routerConfig: { has_user_worker: true, static_routing: { user_worker: routes } } };
}

// Miniflare does not follow imports, and it takes the first module for the main one.
const files = new Set(['edge.mjs', ...await readdir(dir)]);
const modules = [...files].map(path => ({ path, type: path.endsWith('.wasm') ? 'CompiledWasm' : 'ESModule' }));

const mf = new Miniflare(convertV4MiniflareOptions({
  host: '127.0.0.1', port: Number(port), cf: false, telemetry: { enabled: false },
  workers: [{
    name: 'edge', rootPath: dir, modulesRoot: dir, modules,
    compatibilityDate: '2026-04-01', bindings: { HOME_URL: `http://127.0.0.1:${port}/` },
    assets: site ? await assetOptions(site) : undefined,
    d1Databases: ['DB', 'RESTORED'],
    ratelimits: { LIMIT: { namespace_id: '1', simple: { limit: migrate === 'strict' ? 3 : 100000, period: 60 } } },
    durableObjects: { CLASSES: { className: 'Room', useSQLite: true } },
  }],
}));
await mf.ready;
const db = await mf.getD1Database('DB');
for (const name of migrate ? (await readdir(migrations)).sort() : []) {
  const text = (await readFile(new URL(name, migrations), 'utf8')).replace(/--.*$/gm, '').replace(/\s+/g, ' ');
  for (const statement of text.split(';').filter(s => s.trim())) await db.exec(statement.trim());
}
console.log('ready');

// Exports as `wrangler d1 export` does, and imports the split export. Reports the longest statement before and after.
async function restoreBackup() {
  const [exported] = await db.prepare('PRAGMA miniflare_d1_export(?,?,?);').bind(false, false).raw();
  const script = new URL('../../wasm/edge/split-backup.js', import.meta.url).pathname;
  const split = execFileSync('node', [script], { input: exported.join('\n'), maxBuffer: 1 << 26 }).toString();
  const statements = split.trim().split(/(?<=;)\n/), restored = await mf.getD1Database('RESTORED');
  for (const statement of statements) await restored.prepare(statement).run();
  const content = async from => JSON.stringify(await from.prepare('SELECT * FROM runs ORDER BY id').raw());
  const longest = list => Math.max(...list.map(text => Buffer.byteLength(text)));
  return { Before: longest(exported), After: longest(statements), Same: await content(db) === await content(restored) };
}

for await (const _ of createInterface({ input: process.stdin })) console.log(JSON.stringify(await restoreBackup()));
await mf.dispose();
