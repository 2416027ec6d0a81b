// worker.js DIR PORT [migrate]: runs the worker that lies in DIR at http://127.0.0.1:PORT/, with an empty database that
// has its tables if migrate is given. It says "ready", and ends when its input does.
import { Miniflare } from 'miniflare';
import { readFile, readdir } from 'node:fs/promises';

const [dir, port, migrate] = process.argv.slice(2);
const migrations = new URL('../../web/site/migrations/', import.meta.url);
const mf = new Miniflare({
  host: '127.0.0.1', port: Number(port), cf: false, telemetry: { enabled: false },
  workers: [{
    name: 'edge', rootPath: dir, modulesRoot: dir, modules: true, scriptPath: 'edge.mjs',
    modulesRules: [
      { type: 'ESModule', include: ['**/*.mjs', '**/*.js'] }, { type: 'CompiledWasm', include: ['**/*.wasm'] },
    ],
    compatibilityDate: '2026-04-01', bindings: { HOME_URL: `http://127.0.0.1:${port}/` }, d1Databases: ['DB'],
    durableObjects: { CLASSES: { className: 'Room', useSQLite: true } },
  }],
});
await mf.ready;
const db = await mf.getD1Database('DB');
for (const name of migrate ? (await readdir(migrations)).sort() : []) {
  const text = (await readFile(new URL(name, migrations), 'utf8')).replace(/--.*$/gm, '').replace(/\s+/g, ' ');
  for (const statement of text.split(';').filter(s => s.trim())) await db.exec(statement.trim());
}
console.log('ready');
process.stdin.resume().on('end', () => mf.dispose());
