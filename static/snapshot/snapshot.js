// The dialog for a real snapshot. A worker reads the file and renders the report (web/internal/inspector); this script
// passes it the user's commands and applies its patches. Each file gets new workers, and ending them cancels it.

/**
 * @typedef {object} Host
 * @property {HTMLElement} root
 * @property {string} name the page's prefix for IDs
 * @property {boolean} single whether the site is one file
 * @property {(template: string, ...args: unknown[]) => string} translate
 * @property {(file: Blob, name: string) => void} save
 * @property {() => {playing: boolean} | null} state
 * @property {(intent: string) => void} perform
 * @property {() => string} guide
 * @property {() => Promise<boolean>} checkForUpdate offers a reload if the site has been replaced
 * @property {(otherwise: string) => Promise<string>} whyNotLoaded
 * @property {(rehearsal: object) => void} rehearse
 *
 * @typedef {object} Site
 * @property {(id: string) => HTMLElement} find
 * @property {(file: string) => string} at a file's address
 * @property {() => string} catalog the PO file in use
 *
 * @typedef {object} Reply
 * @property {WebAssembly.Module} [module] the worker has started
 * @property {string} [status] what it is doing
 * @property {number} [percent]
 * @property {Blob} [verify] the file, unpacked, if it has a checksum
 * @property {string} [error] why the file cannot be read, with code in backticks
 * @property {string} [fatal] why the worker stopped
 * @property {string} [patch] the answer to a command, for paint.js
 * @property {number[]} [roots] the numbers of the report and the panel, with the first patch
 * @property {string} [focus] a selector
 * @property {File} [save]
 * @property {object} [rehearsal]
 *
 * @typedef {object} Reading one file
 * @property {Worker[]} workers the reader, and the one for the checksum
 * @property {{all: (patch: string) => void, root: (id: number, el: Element) => void}} paint
 * @property {string[]} queue commands that wait for the reader
 * @property {boolean} busy
 * @property {string} [catalog] that the reader has
 */

/**
 * @param {FileSystemDirectoryEntry} folder
 * @param {string} path
 * @returns {Promise<File[]>} the file at a path, or nothing
 */
function fileAt(folder, path) {
  return new Promise(resolve => {
    const missing = () => resolve([]);
    folder.getFile(path, {}, entry => {
      /** @type {FileSystemFileEntry} */ (entry).file(file => resolve([file]), missing);
    }, missing);
  });
}

/**
 * Looks in the same places as snapshot.FindDatabase.
 * @param {FileSystemDirectoryEntry} folder
 * @returns {Promise<File[]>}
 */
async function databasesIn(folder) {
  for (const path of ['member/snap/db', 'snap/db', 'db']) {
    const found = await fileAt(folder, path);
    if (found.length) return found;
  }
  const reader = folder.createReader();
  const found = [];
  for (;;) {
    /** @type {FileSystemEntry[]} */
    const batch = await new Promise(resolve => reader.readEntries(resolve, () => resolve([])));
    if (!batch.length) return found;
    for (const child of batch) {
      if (child.isDirectory) found.push(...await fileAt(folder, `${child.name}/member/snap/db`));
    }
  }
}

/**
 * @param {Host} host
 * @param {Site} site
 */
export function Inspector(host, { find, at, catalog }) {
  const t = host.translate, dialog = /** @type {HTMLDialogElement} */ (find('dlg-snapshot'));
  const [search, chooser] = /** @type {HTMLInputElement[]} */ ([find('snapshot-search'), find('snapshot-file')]);
  const report = find('snapshot-report'), panel = find('snapshot-panel');
  /** @type {Reading | undefined} */
  let shown;
  /** @type {Reading | undefined} It replaces shown only once it has been read, so that a wrong file loses nothing. */
  let pending;
  /** @type {Promise<WebAssembly.Module[]> | undefined} */
  let modules;
  /** @type {HTMLElement} where the focus goes when the panel closes */
  let opener = search;
  /** @type {boolean | undefined} whether the run plays again when the dialog closes */
  let resume;

  /** @param {string} name */
  async function download(name) {
    const response = await fetch(at(name));
    if (!response.ok) throw new Error(`${name}: ${response.status}`);
    return response;
  }

  const compile = () => modules ??= Promise.all(['snapshot.wasm', 'snapshot-sha256.wasm']
    .map(name => WebAssembly.compileStreaming(download(name)))).catch(e => { modules = undefined; throw e; });

  /** Drops the file that is being read, if there is one, and shows what was there before. */
  function settle(error = '') {
    pending?.workers.forEach(worker => worker.terminate());
    pending = undefined;
    dialog.dataset.state = shown ? 'open' : 'empty';
    find('snapshot-error').replaceChildren(...error.split('`').filter(() => error)
      .map((part, i) => i % 2 ? Object.assign(document.createElement('code'), { textContent: part }) : part));
    find('h-snapshot').focus();
  }

  function forget() {
    shown?.workers.forEach(worker => worker.terminate());
    shown = undefined;
    report.textContent = panel.textContent = search.value = '';
    cover();
  }

  /**
   * @param {string} status
   * @param {number} [percent]
   */
  function showProgress(status, percent) {
    if (find('snapshot-status').textContent !== status) find('snapshot-status').textContent = status;
    if (percent === undefined) find('snapshot-progress').removeAttribute('value');
    else find('snapshot-progress').setAttribute('value', String(percent));
  }

  /**
   * @param {Reading} reading
   * @param {string} reason
   */
  async function notLoaded(reading, reason) {
    const why = await host.whyNotLoaded(t('Loading failed (%s). Check your connection, then try again.', reason));
    if (pending === reading) settle(why);
  }

  /** @param {File | Promise<File>} chosen */
  async function read(chosen) {
    settle();
    /** @type {Reading} */
    const reading = pending = { workers: [], paint: Reflect.get(window, 'Paint')(), queue: [], busy: true };
    dialog.dataset.state = 'reading';
    showProgress(t('Loading the snapshot reader…'));
    const loaded = await Promise.all([chosen, compile()]).catch(({ message }) => notLoaded(reading, message));
    if (!loaded || pending !== reading) return;
    const [file, [module, sha256]] = loaded, reader = reading.workers[0] = new Worker(at('worker.js'));
    const stopped = (/** @type {string} */ why) => {
      if (shown === reading) forget();
      settle(t('The reader stopped (%s). The browser may be out of memory, so try `etcdscope inspect`.', why));
    };
    reader.onerror = e => e.message ? stopped(e.message) : notLoaded(reading, 'worker');
    reader.onmessage = (/** @type {MessageEvent<Reply>} */ { data }) => {
      if (reading !== pending && reading !== shown) return;
      if (data.module) post(reading, '', file);
      else if (data.status) showProgress(data.status, data.percent);
      else if (data.verify) verify(reading, data.verify, sha256);
      else if (data.error) settle(data.error);
      else if (data.fatal) stopped(data.fatal);
      else answered(reading, data);
    };
    reader.postMessage({ module });
  }

  /** @param {FileSystemDirectoryEntry} folder */
  async function readFolder(folder) {
    const found = await databasesIn(folder);
    if (found.length === 1) read(found[0]);
    else if (found.length) settle(t('%s has several data directories. Drop one of them.', folder.name));
    else settle(t('%s has no `member/snap/db` that you can read. Drop a snapshot or a data directory.', folder.name));
  }

  /**
   * @param {Reading} reading
   * @param {Blob} file
   * @param {WebAssembly.Module} module
   */
  function verify(reading, file, module) {
    const worker = reading.workers[1] = new Worker(at('snapshot-checksum.js'));
    worker.onmessage = ({ data }) => send(data, reading);
    worker.onerror = () => {
      send('verified -1', reading);
      host.checkForUpdate();
    };
    worker.postMessage({ file, sha256: module });
  }

  /**
   * @param {Reading} reading
   * @param {string} command
   * @param {File} [file]
   */
  function post(reading, command, file) {
    reading.workers[0].postMessage({ line: command, file, page: host.name, guide: host.guide(),
      width: report.clientWidth || innerWidth, catalog: reading.catalog === catalog() ? undefined : catalog() });
    Object.assign(reading, { busy: true, catalog: catalog() });
  }

  /**
   * Gives a command. While the reader is busy, a newer command replaces one of the same kind.
   * @param {string} command
   */
  function send(command, reading = shown) {
    const verb = command.split(' ')[0];
    if (reading?.busy) reading.queue = [...reading.queue.filter(other => other.split(' ')[0] !== verb), command];
    else if (reading) post(reading, command);
  }

  /**
   * @param {Reading} reading
   * @param {Reply} reply
   */
  function answered(reading, { roots, patch = '', focus, save, rehearsal }) {
    if (roots) {
      forget();
      [shown, pending, focus] = [reading, undefined, '.snap-finding h3'];
      [report, panel].forEach((el, i) => reading.paint.root(roots[i], el));
      settle();
    }
    reading.paint.all(patch);
    cover();
    const target = focus && (/** @type {HTMLElement | null} */ (dialog.querySelector(focus)) ?? opener);
    const zoomed = focus === '.snap-crumbs' || focus === '.snap-pages h4'; // The picture should stay in place.
    if (target) target.focus({ preventScroll: zoomed });
    if (target && zoomed) target.scrollIntoView({ block: 'nearest' });
    if (save) host.save(save, save.name);
    if (rehearsal) {
      leave();
      host.rehearse(rehearsal);
    }
    reading.busy = false;
    const next = reading.queue.shift();
    if (next) post(reading, next);
  }

  /** Keeps the focus out of the report while the panel hides it, as on a phone. */
  function cover() { report.inert = panel.offsetWidth > report.offsetWidth; }

  /** @type {Record<string, () => void>} */
  const ownCommands = {
    choose: () => chooser.click(),
    cancel: () => settle(),
    forget: () => { forget(); settle(); },
    sample: () => read(download('snapshot-sample.bin').then(async r => new File([await r.blob()], 'sample.db'))),
  };

  dialog.addEventListener('click', e => {
    const control = /** @type {Element} */ (e.target).closest('button'), command = control?.dataset.do;
    if (!command) return;
    if (!panel.contains(control)) opener = control;
    if (/^(key|list|search|recipe) /.test(command)) search.value = '';
    if (ownCommands[command]) ownCommands[command](); else send(command);
  });
  panel.addEventListener('input', e => send(`version ${/** @type {HTMLInputElement} */ (e.target).value}`));
  search.addEventListener('input', () => { opener = search; send(`type ${search.value}`); });
  search.addEventListener('keydown', e => {
    if (!e.isComposing && (e.key === 'Enter' || e.key === 'ArrowDown')) send(`search ${search.value}`);
  });
  panel.addEventListener('keydown', e => {
    const row = /** @type {Element} */ (e.target).closest('.snap-results button');
    const next = row && { ArrowDown: row.nextElementSibling, ArrowUp: row.previousElementSibling ?? search }[e.key];
    if (!(next instanceof HTMLElement)) return;
    e.preventDefault();
    next.focus();
  });
  chooser.addEventListener('change', () => {
    if (chooser.files?.length) read(chooser.files[0]);
    chooser.value = ''; // so that the same file can be chosen again
  });
  dialog.addEventListener('drop', e => {
    if (!e.dataTransfer?.files.length) return;
    e.preventDefault();
    e.stopPropagation(); // The page would open it as a run.
    const entry = [...e.dataTransfer.items].find(item => item.kind === 'file')?.webkitGetAsEntry();
    if (entry?.isDirectory) readFolder(/** @type {FileSystemDirectoryEntry} */ (entry));
    else read(e.dataTransfer.files[0]);
  });
  const stepBack = (/** @type {Event} */ e) => {
    if (!pending && !panel.firstChild) return;
    e.preventDefault();
    if (pending) settle(); else send('close');
  };
  dialog.addEventListener('keydown', e => e.key === 'Escape' && stepBack(e));
  dialog.addEventListener('cancel', e => e.target === dialog && stepBack(e)); // Android's Back button
  const leave = () => { resume = false; dialog.close(); };
  /** Back leads from a rehearsal to its report. Otherwise, the dialog makes way for the run that is opened. */
  const navigated = (/** @type {PopStateEvent} */ e) => {
    if (e.state && !dialog.open && find('illustration').querySelector('[data-a="extra snapshot"]')) dialog.showModal();
    else leave();
    resume = false;
  };
  addEventListener('popstate', navigated);
  dialog.addEventListener('close', () => {
    send('close'); // The panel may show a Secret.
    if (resume) host.perform('play');
  });
  host.root.addEventListener('etcdscope:removed', () => {
    removeEventListener('popstate', navigated);
    for (const reading of [shown, pending]) reading?.workers.forEach(worker => worker.terminate());
    shown = pending = undefined;
  }, { once: true });
  new ResizeObserver(() => dialog.open && send('resize')).observe(report);
  find('snapshot-sample').hidden = host.single;

  return {
    /** @param {File} [file] */
    open(file) {
      if (!dialog.open) {
        resume = host.state()?.playing; // The run is hidden, and would take CPU time from the reader.
        if (resume) host.perform('pause');
        dialog.showModal();
      }
      find('h-snapshot').focus();
      if (file) read(file); else compile().catch(() => {}); // read tries again, and reports the failure.
    },
  };
}
