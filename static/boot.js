// Starts everything: the worker, which compiles the simulator for both while it arrives and starts the engines, then
// the page. Whatever fails is said in the page's own words.
//
// Every element of the class etcdscope becomes a page of its own. What it takes for itself stands in its data:
// data-name begins its ids and the names of what it remembers (only one may have none), data-run is the link's fragment
// that it opens, data-address lets it use the document's fragment for that, data-storage lets it remember small
// choices, and with data-letters single-letter keys work until a person switches them off. An element that is empty
// gets the markup of index.html. An element that comes later becomes a page then, and one that leaves the document
// stops, with its run.
'use strict';
const home = new URL('.', document.currentScript.src || location).href, bytes = +document.currentScript.dataset.bytes;
const bootName = /boot\.[0-9a-f]{10}\.js/; // Its hash covers every script and binary that this one loads.
const build = document.currentScript.src.match(bootName)?.[0]; // Only a published site has one.
let files = {}; // where the others are, by name, if they came with the document (`make single`)
const at = file => files[file] || new URL(file, home).href;
const idOf = (root, id) => root.dataset.name ? root.dataset.name + '-' + id : id;
const part = (root, id) => document.getElementById(idOf(root, id));
const pages = new Map(); // the roots whose markup stands, each with what unmounts it, or null before it is mounted
let mount = null; // makes a page of a root; null while the simulator is on its way

// Before the first paint, so that the page does not flash: the theme, and whether the picture that the page came with
// is of another run than the one that is asked for.
function prepare(root) {
  const asked = 'address' in root.dataset && (/^#(\w+=|lesson\/)/.test(location.hash) || history.state?.etcdscope);
  if (root.dataset.run || asked) root.dataset.opens = '';
  try {
    const theme = 'storage' in root.dataset &&
      localStorage.getItem(['etcdscope', root.dataset.name, 'theme'].filter(Boolean).join('.'));
    if (theme) dress(root, theme);
  } catch { /* storage is forbidden: the system's choice holds */ }
}

// Gives a page a theme; without one it has the system's. The window's scroll bars have that of the document.
function dress(root, theme) {
  for (const el of root === document.body ? [root, document.documentElement] : [root]) {
    if (theme) el.dataset.theme = theme; else delete el.dataset.theme;
  }
}

// The languages beside English, each with its catalog. A page in English loads none of this.
const catalogs = { vi: 'vi.po' };
const inUse = new WeakMap(); // the catalog of each root that is not in English
const markupTexts = new WeakMap(); // the texts that each root's markup came with
const statuses = new WeakMap(); // for each root, a function that shows its loading or failure message again

// Fills in a template as Go's fmt does, so that one catalog serves both: %s, %d, %v, %q, %[2]s and %%.
function format(template, ...args) {
  let next = 0;
  return template.replace(/%(?:\[(\d)\])?([sdvq%])/g, (_, index, verb) => {
    if (verb === '%') return '%';
    if (index) next = index - 1;
    return verb === 'q' ? JSON.stringify(args[next++]) : String(args[next++]);
  });
}

// Returns the function that translates a root's messages. Name it t, and pass it a literal, so that `make messages`
// finds the message.
const translator = root => (template, ...args) => format(inUse.get(root)?.entries.get(template) ?? template, ...args);

// Lists the text nodes and attributes of index.html. It runs before the page is mounted, so that nothing that Go paints
// is ever looked up. internal/publish/catalog/markup.go extracts the same texts.
function textsOf(element) {
  if (element.matches('script, style, noscript, svg, code, kbd, pre, [translate=no]')) return [];
  const attributes = ['title', 'aria-label', 'placeholder'].map(name => element.getAttributeNode(name));
  const own = [...attributes, ...[...element.childNodes].filter(node => node.nodeType === Node.TEXT_NODE)]
    .filter(node => node?.nodeValue.trim()).map(node => ({ node, english: node.nodeValue, shown: node.nodeValue }));
  return [...own, ...[...element.children].flatMap(textsOf)];
}

// Shows what a root's markup and this script say in the language of a catalog, or in English without one.
function useCatalog(root, catalog) {
  inUse.set(root, catalog);
  Object.assign(root === document.body ? document.documentElement : root,
    { lang: catalog?.language ?? 'en', dir: catalog?.direction ?? 'ltr' });
  for (const text of markupTexts.get(root)) {
    if (text.node.nodeValue !== text.shown) continue; // the page has put its own text there
    const translation = catalog?.entries.get(text.english.trim().replace(/\s+/g, ' '));
    text.node.nodeValue = text.shown = text.english.replace(/\S(.*\S)?/s, english => translation ?? english);
  }
  statuses.get(root)?.();
  root.dispatchEvent(new CustomEvent('etcdscope:language'));
}

async function fetchCatalog(language) {
  const [res] = await Promise.all([fetch(at(catalogs[language])), once('language.js')]);
  if (!res.ok) throw new Error(res.status);
  return new window.Catalog(await res.text());
}

// The language that a page begins in: that of data-language, the one that was chosen, or the browser's.
function preferred(root) {
  let { language, name, storage } = root.dataset;
  try {
    language ||= storage !== undefined && localStorage[['etcdscope', name, 'language'].filter(Boolean).join('.')];
  } catch { /* storage is forbidden */ }
  language = (language || navigator.language).toLowerCase().split('-')[0];
  return Object.hasOwn(catalogs, language) ? language : 'en';
}

// Shows a page in a language. Of two that are asked for the later one holds, whichever arrives first.
async function speak(host, language) {
  const { root } = host;
  host.language = language;
  let catalog;
  try {
    if (Object.hasOwn(catalogs, language))
      catalog = inUse.get(root)?.language === language ? inUse.get(root) : await fetchCatalog(language);
  } catch {
    const t = host.translate;
    return warnNotLoaded(host,
      t('The translation could not be loaded. Check your connection, then choose the language again.'));
  }
  if (host.language !== language || !catalog && !inUse.get(root)) return;
  useCatalog(root, catalog);
  host.useCatalog(catalog?.source ?? '');
}

// Translates what a page says while the simulator is on its way, or does not come. Once it is mounted, speak decides.
async function greet(root) {
  files = await window.etcdscopeFiles || files;
  const language = preferred(root);
  if (language === 'en') return;
  const catalog = await fetchCatalog(language);
  if (pages.get(root) === null) useCatalog(root, catalog);
}

// Shows a message now, and again whenever the language changes.
function showStatus(root, id, say) {
  statuses.set(root, () => { part(root, id).textContent = say(translator(root), root); });
  statuses.get(root)();
}

// Shows why a page cannot go on. Given a translator, say returns what happened and what to do about it.
function fail(root, say) {
  part(root, 'app').dataset.state = 'failed';
  part(root, 'loading').hidden = true;
  showStatus(root, 'fatal-text', t => say(t).join(' '));
  part(root, 'fatal').hidden = false;
  root.dispatchEvent(new CustomEvent('etcdscope:failed', { detail: say(format)[0] }));
}
const failAll = say => [...pages.keys()].forEach(root => fail(root, say));

/**
 * Reports whether the site has been replaced since this page was loaded, and if so offers a reload. It never reloads by
 * itself, because the user may be presenting, or reading something that is not saved.
 * @returns {Promise<boolean>}
 */
async function checkForUpdate() {
  if (!build) return false;
  const smallestPage = await fetch(at('embed.html'), { cache: 'no-store' }).then(res => res.text()).catch(() => '');
  const latest = smallestPage.match(bootName)?.[0];
  if (!latest || latest === build) return false;

  for (const root of pages.keys()) {
    const savesRun = 'address' in root.dataset && 'storage' in root.dataset;
    if (savesRun && !updateDismissed) part(root, 'update').hidden = false;
  }
  return true;
}
let updateDismissed = false;
const checkOnReturn = () => document.hidden || checkForUpdate();

/**
 * Says why a file did not load. Once the site has been replaced the file is gone, and trying again cannot help.
 * @param {{translate: (template: string) => string}} host
 * @param {string} otherwise what to say if the site is unchanged
 * @returns {Promise<string>}
 */
async function whyNotLoaded({ translate: t }, otherwise) {
  updateDismissed = false;
  return await checkForUpdate() ? t('To use this feature, reload the page and get the new version.') : otherwise;
}

/**
 * @param {{translate: (template: string) => string, perform: (intent: string) => void}} host
 * @param {string} otherwise
 */
async function warnNotLoaded(host, otherwise) {
  host.perform('warn ' + await whyNotLoaded(host, otherwise));
}

// Makes a page of a root, as far as that can be done yet.
function adopt(root) {
  pages.set(root, null);
  markupTexts.set(root, [root, ...root === document.body ? document.querySelectorAll('head title') : []]
    .flatMap(textsOf));
  part(root, 'update-reload').addEventListener('click', () => location.reload());
  part(root, 'update-later').addEventListener('click', () => {
    updateDismissed = true;
    part(root, 'update').hidden = true;
    part(root, 'stage').focus();
  });
  part(root, 'fatal-retry').addEventListener('click', () => location.reload());
  part(root, 'fatal-fresh').addEventListener('click', () => {
    history.replaceState(null, '', location.pathname);
    location.reload();
  });
  if (mount) pages.set(root, mount(root)); else greet(root).catch(() => {}); // speak tries again, and says so
}

// Makes pages of roots; those that are empty have to wait for the markup of index.html.
async function welcome(roots) {
  roots.forEach(prepare);
  roots.filter(root => root.firstElementChild).forEach(adopt);
  if (roots.every(root => root.firstElementChild)) return;
  const res = await fetch(at('index.html'));
  if (!res.ok) throw new Error(`index.html: the server responded with ${res.status}`);
  const model = new DOMParser().parseFromString(await res.text(), 'text/html');
  for (const root of roots.filter(root => root.isConnected && !root.firstElementChild)) {
    for (const id of ['app', 'fatal']) root.append(named(root, document.importNode(model.getElementById(id), true)));
    adopt(root);
  }
  if (!document.querySelector('.sprite'))
    document.body.prepend(document.importNode(model.querySelector('.sprite'), true));
}

// Follows the roots that come into the document and leave it. What changes within a page is of no interest.
function follow(changes) {
  if (changes.every(change => change.target.closest?.('.etcdscope'))) return;
  for (const [root, unmount] of pages) {
    if (root.isConnected) continue;
    pages.delete(root);
    root.dispatchEvent(new CustomEvent('etcdscope:removed'));
    unmount?.();
    root.textContent = ''; // if it comes back it begins anew
    [inUse, statuses].forEach(map => map.delete(root));
  }
  const come = [...document.querySelectorAll('.etcdscope')].filter(root => !pages.has(root));
  welcome(come).catch(e => come.forEach(root => { root.textContent = e.message + '.'; }));
}

// Lets the ids in a copy of the markup, and what refers to them, begin with the root's name. The drawings of the sprite
// are everybody's.
function named(root, copy) {
  for (const el of [copy, ...copy.querySelectorAll('*')]) {
    for (const name of ['id', 'for', 'aria-labelledby', 'aria-controls']) {
      if (el.hasAttribute(name)) el.setAttribute(name, idOf(root, el.getAttribute(name)));
    }
    const href = el.getAttribute('href') || '';
    if (href[0] === '#' && el.localName === 'a') el.setAttribute('href', '#' + idOf(root, href.slice(1)));
  }
  return copy;
}

// Drawings below each other as a file of their own: each element carries what the style sheet says of it.
function sketch(drawings) {
  const file = document.createElementNS('http://www.w3.org/2000/svg', 'svg');
  let y = 0;
  for (const drawing of drawings) {
    const copy = drawing.cloneNode(true), seen = drawing.querySelectorAll('*');
    copy.querySelectorAll('*').forEach((el, i) => {
      const style = getComputedStyle(seen[i]);
      for (const name of ['fill', 'stroke', 'stroke-width', 'stroke-dasharray', 'paint-order', 'font', 'text-anchor',
        'rx', 'fill-opacity'])
        el.style.setProperty(name, style.getPropertyValue(name));
    });
    copy.setAttribute('y', y);
    y += drawing.height.baseVal.value;
    file.append(copy);
    file.setAttribute('width', drawing.width.baseVal.value);
    file.setAttribute('height', y);
  }
  file.style.background = getComputedStyle(drawings[0].closest('.card')).backgroundColor;
  return new XMLSerializer().serializeToString(file);
}

// Offers a file to be saved.
function save(file, name) {
  const href = URL.createObjectURL(file);
  Object.assign(document.createElement('a'), { href, download: name }).click();
  URL.revokeObjectURL(href);
}

// Has the server keep a run. Resolves to its short address, or to why there is none.
async function shorten(t, run) {
  try {
    const { url, error } = await (await fetch(at('api/runs'), { method: 'POST', body: run })).json();
    return { run, url: url || '', why: url ? '' : error.message };
  } catch {
    return { run, url: '', why: t('This site cannot store short links. The link above contains the whole run.') };
  }
}

function script(src) {
  return new Promise((ok, no) => {
    const s = document.createElement('script');
    s.src = at(src); s.onload = ok; s.onerror = () => no(new Error(src + ' did not load'));
    document.head.append(s);
  });
}

function progress(say, share) {
  for (const root of pages.keys()) {
    if (part(root, 'fatal').hidden) showStatus(root, 'progress-text', say);
    part(root, 'progress').hidden = !share;
    if (share) part(root, 'progress').value = 100 * share;
  }
}

// Says how much of the simulator has come, how much it is and how long the rest will take. `make dist` writes down how
// many bytes there are, since a server that compresses does not say it.
function arrived({ got, packed, sent, took }) {
  const total = packed ? bytes : sent, share = total ? Math.min(1, got / total) : 0;
  const left = Math.ceil(took / share * (1 - share));
  progress((t, root) => {
    const mega = n => (n / 1e6).toFixed(1).replace('.', inUse.get(root)?.language === 'vi' ? ',' : '.');
    const done = mega(share * (sent || total)), all = mega(sent || total);
    return !share ? t('Loading the simulator: %s MB', mega(got))
      : took > 0.5 && left ? t('Loading the simulator: %s of %s MB, about %d s left', done, all, left)
        : t('Loading the simulator: %s of %s MB', done, all);
  }, share);
}

// The module that another frame of the same document has compiled or compiles. A frame that goes away meanwhile does
// not say so.
async function shared() {
  for (let i = 0; window !== parent && i < parent.length; i++) {
    let module, watch;
    const frame = parent[i];
    try { module = frame !== window && frame.etcdscopeModule; } catch { /* it is of another site */ }
    if (!module) continue;
    const gone = new Promise((_, no) => { watch = setInterval(() => frame.closed && no(), 500); });
    return Promise.race([module, gone]).finally(() => clearInterval(watch));
  }
  throw new Error('there is none');
}

// Has the worker run a module, or what it fetches from an address and compiles; resolves to the module.
const run = (worker, what) => new Promise((ok, no) => {
  worker.onerror = e => no(new Error(e.message || 'worker.js did not load'));
  worker.onmessage = ({ data }) => {
    if (data.got) return arrived(data);
    worker.onmessage = null;
    worker.onerror = e => failAll(t => [t('The simulator stopped: %s.', e.message), t('Try again.')]);
    if (data.module) ok(data.module); else no(new Error(data.fatal));
  };
  worker.postMessage(what);
});

async function start() {
  const welcomed = welcome([...document.querySelectorAll('.etcdscope')]);
  welcomed.catch(() => {});
  if (!window.WebAssembly || !window.Worker) {
    await welcomed; // an empty root has no place to say it yet
    return failAll(t => [t('This browser cannot run WebAssembly in a worker.'),
      t('Open the page in a recent Firefox, Chrome, Edge or Safari, with JavaScript enabled.')]);
  }
  files = await window.etcdscopeFiles || files;
  if (location.protocol === 'file:' && !files['app.wasm']) {
    return failAll(t => [t('Browsers do not run this page from a file.'),
      t('Run “etcdscope serve”, or put this folder on a web server.')]);
  }
  const worker = new Worker(at('worker.js'));
  // The worker fetches it, unless it came with the document: that may have no address at which a worker could.
  const running = window.etcdscopeModule = shared()
    .catch(() => files['app.wasm'] && WebAssembly.compileStreaming(fetch(files['app.wasm'])))
    .then(module => run(worker, module ? { module } : { from: at('app.wasm') }));
  running.catch(() => {});
  const scripts = Promise.all([script('wasm_exec.js'), script('motion.js'),
    import(at('paint.js')).then(({ Paint }) => { window.Paint = Paint; })]);
  scripts.catch(() => {});
  await welcomed;
  progress(t => t('Loading the simulator…'));
  new MutationObserver(follow).observe(document, { childList: true, subtree: true });
  const module = await running;
  await scripts;
  const pause = () => new Promise(done => setTimeout(done)); // lets this thread do something else in between
  progress(t => t('Starting…'));
  const go = new Go();
  window.etcdscope = {}; // Go puts mount into it
  const page = await WebAssembly.instantiate(module, go.importObject);
  await pause();
  go.run(page).then(() => failAll(t => [t('The page stopped.'), t('Try again.')]));
  let sessions = 0;
  mount = root => {
    const { name = '', run = '' } = root.dataset, own = what => what in root.dataset;
    // A server that has a public URL writes it into data-home. Links lead there, however the page was opened.
    const single = Boolean(files['app.wasm']), published = root.dataset.home;
    const path = single ? location.pathname : location.pathname.replace(/\/(embed|index)(\.html)?$/, '/');
    const here = own('address') ? location.origin + path : home;
    const removal = new AbortController();
    root.addEventListener('etcdscope:removed', () => removal.abort(), { once: true });
    const host = {
      signal: removal.signal, // for listeners outside the root, which would keep a removed page alive
      root, worker, session: sessions++, name, run, notices: own('notices'),
      notice: detail => root.dispatchEvent(new CustomEvent('etcdscope:notice', { detail })),
      address: own('address'), storage: own('storage'), letters: own('letters'),
      home: published || here, server: here, embed: published ? published + 'embed.html' : at('embed.html'), single,
      theme: theme => dress(root, theme),
      language: preferred(root), speak: language => { host.spoken = speak(host, language); },
      translate: translator(root), lookup: message => inUse.get(root)?.entries.get(message) ?? message,
      read: names => Promise.all(names.map(async name => {
        if (name.includes('/own-')) return (await editor(host)).read(name);
        const res = await fetch(at(name), { cache: 'no-cache' });
        if (!res.ok) throw new Error(res.status);
        return res.text();
      })).finally(() => {
        if (host.storage) checkForUpdate(); // Lessons keep their names, so these may belong to a newer build.
      }),
      checkForUpdate, whyNotLoaded: otherwise => whyNotLoaded(host, otherwise),
      extra: (...args) => extra(host, ...args),
      file: intent => new Promise(got => { // that an intent would save
        host.save = file => { host.save = save; got(file); };
        host.perform(intent);
      }),
      figures: () => single || once('etcd-scope.js').catch(() => {}), // without it, Share has no preview
      classroom: async () => (await attend(host))?.open(),
      present: async () => (await attend(host))?.present(true),
      fail: (what, todo) => fail(root, () => [what, todo]), sketch, save, shorten: run => shorten(host.translate, run),
    };
    if (part(root, 'fatal').hidden) statuses.delete(root);
    // The guide links to these. They name no run, so they leave the address before the page reads it.
    const tool = host.address && { '#diagnose': 'diagnose', '#snapshot': 'extra snapshot',
      '#lessons': 'drawer', '#drills': 'drills' }[location.hash];
    if (tool) history.replaceState(history.state, '', location.pathname + location.search);
    const unmount = window.etcdscope.mount(host); // and it gives host what the document can ask of the page
    if (tool) {
      const app = part(root, 'app');
      new MutationObserver((_, observer) => {
        if (app.dataset.state !== 'ready') return;
        observer.disconnect();
        host.perform(tool);
      }).observe(app, { attributeFilter: ['data-state'] });
    }
    host.speak(host.language);
    if (host.storage) {
      const come = () => (location.hash.startsWith('#class=') || inClass()) && attend(host);
      addEventListener('hashchange', come, { signal: host.signal });
      come();
      document.addEventListener('visibilitychange', checkOnReturn);
    }
    root.dispatchEvent(new CustomEvent('etcdscope:ready', { detail: host }));
    return unmount;
  };
  await pause();
  for (const root of pages.keys()) pages.set(root, mount(root));
  // What a published page needs is kept for when there is no network.
  const { offline } = document.body.dataset;
  if (offline) navigator.serviceWorker?.register(at(offline)).catch(() => {}); // a private window forbids it
}

// Loads scripts that few people need, each once. One that did not come is asked for again the next time.
const loaded = {};
const once = name => loaded[name] ||= script(name).catch(e => { delete loaded[name]; throw e; });
const later = (...names) => once('nodes.js').then(() => Promise.all(names.map(once)));
const learn = host => later('learn.js').then(() => host.learn ||= window.Learn(host, id => part(host.root, id)));
const editor = host => later('editor.js').then(() => host.editor ||= window.Editor(host, id => part(host.root, id)));
const inspector = host => import(at('snapshot.js')).then(({ Inspector }) => {
  const { root } = host;
  host.inspector ||= Inspector(host, { find: id => part(root, id), at, catalog: () => inUse.get(root)?.source ?? '' });
  return { snapshot: (_, file) => host.inspector.open(file) };
});

// Opens what these scripts have: quiz, results, transcript; edit, own; snapshot.
const openers = { edit: editor, own: editor, snapshot: inspector };
const extra = (host, what, ...args) => host.spoken.then(() => (openers[what] ?? learn)(host))
  .then(script => script[what](...args))
  .catch(({ message }) => warnNotLoaded(host, message.endsWith('.') ? message
    : host.translate('Loading failed (%s). Check your connection, then try again.', message)));

// What a class needs comes when there is one.
function inClass() {
  try {
    return sessionStorage.getItem('etcdscope.class') || localStorage.getItem('etcdscope.agenda') ||
      Object.keys(localStorage).some(name => /^etcdscope\.class\.\w+\.teacher$/.test(name));
  } catch { return false; }
}
const attend = host => host.attends ||= Promise.all([
  ...['class-outbox.js', 'class-memory.js', 'class-results.js', 'class-assignment.js', 'class-connection.js',
    'class-question.js', 'class-poll.js', 'class-plans.js', 'class-agenda.js', 'class-entry.js', 'class-work.js',
    'class-status.js'].map(name => import(at(name))),
  later('class.js', 'present.js'),
]).then(([{ Outbox }, memory, { resultsCSV }, tasks, connections, questions, { Polls }, plans, { Agenda },
  { Entry }, { Work }, wording]) => {
  const find = id => part(host.root, id);
  return window.Classroom(host, find, window.Presenter(host, find),
    { Outbox, memory, resultsCSV, tasks, connections, questions, Polls, plans, Agenda, Entry, Work, wording });
}, () => {
  host.attends = undefined;
  warnNotLoaded(host, host.translate('The class could not be loaded. Check your connection, then reload the page.'));
});

const begin = () => start().catch(e => failAll(t => [e.message + '.',
  navigator.onLine ? t('Check your connection and try again.') : t('You are offline. Reconnect, then try again.')]));
if (document.readyState === 'loading') { // the script stands at the beginning of a page's body
  if (document.body?.matches('.etcdscope')) prepare(document.body);
  document.addEventListener('DOMContentLoaded', begin);
} else begin();
