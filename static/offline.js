// The service worker, which lets the site open without a network. `make dist` writes the list of files into it, so each
// build has its own worker and its own cache.
//
// A file with a hash in its name never changes, and comes from a cache. Pages and lessons keep their names, so they
// come from the network whenever it answers. That is how a reload gets a new build.
'use strict';
const filesByLanguage = CACHED_FILES, version = CACHE_VERSION;
// The page names its language in this script's address. Another language is another worker, which adds to the cache.
const language = new URLSearchParams(location.search).get('language') ?? 'en';
const files = [...filesByLanguage[''], ...filesByLanguage[language] ?? []];
const { scope } = self.registration, cacheName = `etcdscope ${version} ${scope}`;
const hashed = /\.[0-9a-f]{10}\.\w+$/;

// How long to wait for a slow network before using the cache, in ms. A reload asks for the latest, so it waits longer.
const timeout = 2000;
const reloadTimeout = 20000;

// Some hosts redirect /embed.html to /embed. A browser refuses a redirected response from a service worker when it
// loads a page, so the cache gets a copy that is not marked as redirected.
async function store(cache, file) {
  const response = await fetch(file, { cache: hashed.test(file) ? 'default' : 'no-cache' });
  if (!response.ok) throw new Error(`${file}: status ${response.status}`);
  await cache.put(file, response.redirected ? new Response(response.body, response) : response);
}

async function install() {
  // The page does not ask for a worker then, but the browser updates an earlier one by itself. It tries again later.
  if (navigator.connection?.saveData) throw new Error('the visitor has asked to save data');

  const cache = await caches.open(cacheName);
  // A few downloads at a time leave a slow connection free for the visitor, who is likely to need the engine next.
  const queue = [...new Set([...files.filter(file => file.startsWith('app.')), ...files])];
  await store(cache, queue.shift());
  await Promise.all([1, 2, 3].map(async () => {
    while (queue.length > 0) await store(cache, queue.shift());
  }));
  await self.skipWaiting(); // Otherwise the previous worker stays until its last tab is closed.
}

// The previous build's cache stays, because open tabs may still load scripts from it. One host may have several copies
// of the site, such as pinned versions, and each deletes only its own caches.
async function deleteOldCaches() {
  const older = [];
  for (const name of await caches.keys()) { // oldest first
    const ours = name.startsWith('etcdscope ') && await caches.match(scope, { cacheName: name });
    if (ours && name !== cacheName) older.push(name);
  }
  await Promise.all(older.slice(0, -1).map(name => caches.delete(name)));
}

/**
 * Finds a file of this build. A page's address may leave out ".html" or "index.html".
 * @param {Request} request
 * @returns {Promise<Response | undefined>}
 */
async function findCached(request) {
  const options = { cacheName, ignoreSearch: true };
  const exact = await caches.match(request, options);
  if (exact || request.mode !== 'navigate') return exact;

  const page = request.url.replace(/[?#].*/, '').replace(/\/$/, '/index') + '.html';
  return caches.match(page, options);
}

/** @param {Request} request */
async function networkFirst(request) {
  const cached = await findCached(request);
  if (!cached) return fetch(request);

  const reloading = request.mode === 'navigate' && ['no-cache', 'reload'].includes(request.cache);
  const timedOut = new Promise(resolve => setTimeout(resolve, reloading ? reloadTimeout : timeout));
  const fetched = fetch(request, { cache: 'no-cache' }).catch(() => undefined);
  const response = await Promise.race([fetched, timedOut]);
  return response && response.status < 400 ? response : cached;
}

/** @param {Request} request */
async function cacheFirst(request) {
  return await caches.match(request) ?? fetch(request);
}

self.addEventListener('install', event => event.waitUntil(install()));
self.addEventListener('activate', event => event.waitUntil(deleteOldCaches()));
self.addEventListener('fetch', event => {
  const { request } = event;
  if (request.method !== 'GET') return;
  if (request.cache === 'no-store' && request.mode !== 'navigate') return; // The page is asking what the server has.
  event.respondWith(hashed.test(request.url) ? cacheFirst(request) : networkFirst(request));
});
