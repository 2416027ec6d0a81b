// Runs app.wasm as the browser's worker does. Each line of standard input is a tick in base64, and each line of
// standard output is the reply.
/* global require, process, Buffer, Go */
'use strict';
const fs = require('node:fs'), path = require('node:path'), readline = require('node:readline');
const dir = process.argv[2];
require(path.join(dir, 'wasm_exec.js'));

const worker = new EventTarget();
globalThis.addEventListener = worker.addEventListener.bind(worker);
globalThis.postMessage = ({ reply }) => console.log(Buffer.from(reply).toString('base64'));

const go = new Go();
WebAssembly.instantiate(fs.readFileSync(path.join(dir, 'app.wasm')), go.importObject).then(({ instance }) => {
  go.run(instance).then(() => process.exit(1)); // The engine never returns.
  readline.createInterface({ input: process.stdin }).on('close', () => process.exit(0)).on('line', line => {
    const tick = new Uint8Array(Buffer.from(line, 'base64')).buffer;
    worker.dispatchEvent(new MessageEvent('message', { data: { session: 0, tick } }));
  });
});
