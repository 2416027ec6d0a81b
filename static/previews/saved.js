// Reads the saved pictures with which figures and the simulator answer while the engine loads.

/**
 * A figure's states have only the first two properties. web/poster/screen.go describes the others.
 * @typedef {{pieces: number[], next: Record<string, number>, progress?: string, step?: string}} State
 */
/** @typedef {{version: number, source: string, loading: string, pieces: string[], states: State[]}} Saved */

const maxBytes = 4e6;

/**
 * @param {string} address
 * @param {AbortSignal} [signal]
 * @returns {Promise<Saved>}
 */
export async function fetchSaved(address, signal) {
  const response = await fetch(address, { signal, priority: 'high' });
  const reader = /** @type {ReadableStream<Uint8Array<ArrayBuffer>>} */ (response.body).getReader();
  const chunks = [];
  let bytes = 0;
  for (let read = await reader.read(); !read.done; read = await reader.read()) {
    bytes += read.value.length;
    if (bytes > maxBytes) throw new Error('it is larger than 4 MB');
    chunks.push(read.value);
  }
  if (!response.ok) throw new Error('the server responded with ' + response.status);
  return JSON.parse(await new Blob(chunks).text());
}

/**
 * Returns a state's markup, unless it is missing or too large.
 * @param {Saved} saved
 * @param {number} state
 */
export function joinPieces(saved, state) {
  const pieces = saved.states[state]?.pieces.map(n => saved.pieces[n]);
  if (!pieces || pieces.reduce((bytes, piece) => bytes + piece.length, 0) > maxBytes) return;
  const template = document.createElement('template');
  template.innerHTML = pieces.join('');
  return template.content;
}
