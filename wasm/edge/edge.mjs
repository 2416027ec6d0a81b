// The worker: pages of classes go to their room, the browser binary to binary.mjs, and all else to web/site.
import { clientOf } from './address.mjs';
import { isBinary, serveBinary } from './binary.mjs';
import site from './worker.mjs';

export { Room } from './room.mjs';

const isPicture = (request, url) => request.method === 'GET' && /^\/r\/[\w-]+\.(svg|png)$/.test(url.pathname);

// Applies the rate limit of wrangler.jsonc. Go cannot count, because each request gets a new instance.
async function limited(request, env, ctx) {
  const key = clientOf(request.headers.get('CF-Connecting-IP') ?? '');
  if (!env.LIMIT || (await env.LIMIT.limit({ key })).success) return site.fetch(request, env, ctx);
  const error = { code: 'too_many', message: 'Too many requests from this address: try again in a minute.' };
  return Response.json({ error }, { status: 429, headers: { 'Retry-After': '60', 'Cache-Control': 'no-store' } });
}

// Drawing replays the run, so each data center caches the result. Other parameters do not change the picture.
async function picture(request, url, env, ctx) {
  const query = new URLSearchParams(['t', 'width'].map(name => [name, url.searchParams.get(name) ?? '']));
  const key = `${url.origin}${url.pathname}?${query}`, tag = request.headers.get('If-None-Match');
  const cached = await caches.default.match(new Request(key, { headers: tag ? { 'If-None-Match': tag } : {} }));
  if (cached) return cached;
  const response = await limited(request, env, ctx);
  if (response.status === 200) await caches.default.put(key, response.clone());
  return response;
}

export default {
  async fetch(request, env, ctx) {
    const url = new URL(request.url);
    const code = url.pathname.match(/^\/api\/classes\/(\w+)\/live$/)?.[1];
    if (isBinary(url)) return serveBinary(request, url, env.ASSETS);
    if (isPicture(request, url)) return picture(request, url, env, ctx);
    if (!code) return request.method === 'POST' ? limited(request, env, ctx) : site.fetch(request, env, ctx);
    // A POST to a room opens it: that is for web/site only.
    if (request.method !== 'GET' || request.headers.get('Upgrade')?.toLowerCase() !== 'websocket') {
      return new Response(null, { status: 426 });
    }
    const origin = request.headers.get('Origin');
    if (origin && URL.parse(origin)?.host !== url.host) return new Response(null, { status: 403 });
    return env.CLASSES.get(env.CLASSES.idFromName(code.toUpperCase())).fetch(request);
  },
};
