// A worker that checks the SHA-256 at the end of a snapshot, and reports to web/internal/present/inspector.
// It uses hash-wasm's module, because Web Crypto needs the whole file in memory and Go's code is too slow here.
'use strict';

/**
 * @typedef {object} Hash
 * @property {WebAssembly.Memory} memory
 * @property {() => number} Hash_GetBuffer the address of the input, and later of the digest
 * @property {(bits: number) => void} Hash_Init
 * @property {(length: number) => void} Hash_Update
 * @property {() => void} Hash_Final
 */

/**
 * Yields the content of a blob. Reading into one buffer takes half the time, but Safari cannot do that.
 * @param {Blob} blob
 */
async function* chunksOf(blob) {
  const size = 4 << 20;
  let reader;
  try {
    reader = blob.stream().getReader({ mode: 'byob' });
  } catch {
    for (let at = 0; at < blob.size; at += size) yield new Uint8Array(await blob.slice(at, at + size).arrayBuffer());
    return;
  }
  for (let buffer = new ArrayBuffer(size); ;) {
    const { value, done } = await reader.read(new Uint8Array(buffer));
    if (done) return;
    yield value;
    buffer = value.buffer;
  }
}

/** @param {{file: Blob, sha256: WebAssembly.Module}} request */
async function verify({ file, sha256 }) {
  const digestBytes = 32, bufferBytes = 16 << 10, end = file.size - digestBytes;
  const hash = /** @type {Hash} */ ((await WebAssembly.instantiate(sha256)).exports);
  const buffer = new Uint8Array(hash.memory.buffer, hash.Hash_GetBuffer(), bufferBytes);
  hash.Hash_Init(256);
  let hashed = 0, reported = performance.now();
  for await (const chunk of chunksOf(file.slice(0, end))) {
    hashed += chunk.length;
    for (let at = 0; at < chunk.length; at += bufferBytes) {
      const part = chunk.subarray(at, at + bufferBytes);
      buffer.set(part);
      hash.Hash_Update(part.length);
    }
    if (performance.now() - reported < 1000) continue;
    reported = performance.now();
    self.postMessage(`verified ${Math.floor(100 * hashed / end)}`);
  }
  if (hashed !== end) throw new Error('the file has changed');
  hash.Hash_Final();
  const stored = new Uint8Array(await file.slice(end).arrayBuffer());
  return stored.every((byte, i) => byte === buffer[i]) ? 'checksum ok' : 'checksum mismatch';
}

self.onmessage = async ({ data }) => self.postMessage(await verify(data).catch(() => 'verified -1'));
