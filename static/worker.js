// The engine's side: fetches the simulator, compiles it while it arrives, runs it, and gives it to the page. Browsers
// compile a function when it is first called, so the page finds done what the engine has called. What is compiled is
// the fetched answer itself and no copy: for one without an address Chromium makes up a name from all its bytes, 20 ms
// on each side. From then on Go answers the messages.
import { readBlobsThrough } from './single/blobs.js';
import { fileURL } from './site/files.js';

if (!self.Go) importScripts(fileURL('wasm_exec.js')); // The single file puts it before this script.

async function fetched(address) {
  const res = await fetch(address);
  if (!res.ok) throw new Error(`app.wasm: the server answered ${res.status}`);
  count(res.clone()).catch(() => {}); // who compiles says what is wrong
  return res;
}

// Tells the page how much has come, ten times a second.
async function count(res) {
  const packed = res.headers.has('content-encoding'), sent = +res.headers.get('content-length');
  const body = res.body.getReader(), began = performance.now();
  for (let got = 0, last = 0, read; !(read = await body.read()).done;) {
    got += read.value.length;
    const now = performance.now();
    if (now - last < 100) continue;
    last = now;
    self.postMessage({ got, packed, sent, took: (now - began) / 1000 });
  }
}

async function start({ module, from }) {
  const said = []; // what Go wrote before it stopped: a panic's first line is the reason
  globalThis.fs.writeSync = (fd, bytes) => {
    const t = new TextDecoder().decode(bytes);
    said.push(t);
    console.error(t);
    return bytes.length;
  };
  const go = new Go();
  go.exit = () => {};
  const made = module ? { module, instance: await WebAssembly.instantiate(module, go.importObject) }
    : await WebAssembly.instantiateStreaming(await fetched(from), go.importObject);
  const ended = go.run(made.instance);
  self.postMessage({ module: made.module });
  await ended;
  throw new Error(said.join('').split('\n')[0] || 'the engine ended');
}

self.onmessage = ({ data, ports }) => {
  self.onmessage = null;
  if (ports[0]) readBlobsThrough(ports[0]);
  start(data).catch(e => self.postMessage({ fatal: e.message }));
};
