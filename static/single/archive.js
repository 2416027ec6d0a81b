// Reads the files that are packed into an HTML file.

/** @type {Record<string, string>} */
const types = { css: 'text/css', js: 'text/javascript', svg: 'image/svg+xml', wasm: 'application/wasm' };

/**
 * Resolves to a blob URL for each file.
 * @param {string} archive the files, gzipped and in Base64
 * @param {{name: string, start: number, end: number}[]} index
 */
export async function unpack(archive, index) {
  const packed = await (await fetch('data:;base64,' + archive)).blob();
  const contents = await new Response(packed.stream().pipeThrough(new DecompressionStream('gzip'))).arrayBuffer();
  return Object.fromEntries(index.map(({ name, start, end }) => {
    const type = types[name.slice(name.lastIndexOf('.') + 1)];
    return [name, URL.createObjectURL(new Blob([new Uint8Array(contents, start, end - start)], { type }))];
  }));
}

/** @param {Element} element a script or a style sheet that is about to be added */
export const loaded = element => new Promise((resolve, reject) => {
  element.addEventListener('load', resolve);
  element.addEventListener('error', () => reject(new Error('a packed file did not load')));
});
