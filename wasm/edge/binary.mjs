// Serves the browser binary. Uncompressed, it can exceed Cloudflare's limit of 25 MiB for a static asset, so
// .assetsignore leaves it out of the upload, and the worker answers its URL from the .br and .gz copies. It does so
// whatever the binary's size, so that every deployment takes the path that the tests cover.

/** @typedef {Request & {cf?: {clientAcceptEncoding?: string}}} EdgeRequest */

// Cloudflare does not apply _headers to a worker's responses. A figure on another site needs the CORS header.
const binaryHeaders = {
  'Content-Type': 'application/wasm',
  'Cache-Control': 'public, max-age=31536000, immutable',
  'Vary': 'Accept-Encoding',
  'Access-Control-Allow-Origin': '*',
  'X-Content-Type-Options': 'nosniff',
};

/** @param {URL} url */
export const isBinary = url => /^\/app\.[0-9a-f]{10}\.wasm$/.test(url.pathname);

/**
 * Reports whether the client accepts an encoding.
 * @param {EdgeRequest} request
 * @param {string} encoding
 */
function accepts(request, encoding) {
  // Cloudflare replaces Accept-Encoding with what it accepts itself, and keeps the client's value in request.cf.
  const header = request.cf?.clientAcceptEncoding ?? request.headers.get('Accept-Encoding') ?? '';
  return header.toLowerCase().replace(/\s/g, '').split(',').some(item => {
    const [name, weight = '1'] = item.split(';q=');
    return name === encoding && Number(weight) > 0;
  });
}

/**
 * Sends the best compressed copy that the client accepts, or unpacks the gzip copy if it accepts neither.
 * @param {EdgeRequest} request
 * @param {URL} url
 * @param {{fetch: typeof fetch}} assets the binding to the uploaded files
 * @returns {Promise<Response>}
 */
export async function serveBinary(request, url, assets) {
  const encoding = ['br', 'gzip'].find(name => accepts(request, name));
  const suffix = encoding === 'br' ? '.br' : '.gz';
  const copy = await assets.fetch(url.origin + url.pathname + suffix, { method: request.method });
  if (!copy.ok) return copy; // A page from an earlier build gets a 404, which must not be cached forever.

  if (!encoding) {
    const unpacked = request.method === 'HEAD' ? null : copy.body?.pipeThrough(new DecompressionStream('gzip'));
    return new Response(unpacked, { headers: binaryHeaders });
  }

  // Without encodeBody, the runtime would compress the body a second time.
  const options = { headers: { ...binaryHeaders, 'Content-Encoding': encoding }, encodeBody: 'manual' };
  return new Response(copy.body, options);
}
