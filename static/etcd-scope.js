// <etcd-scope>: an etcd cluster in a document of any site.
//
//   <script src="https://…/etcd-scope.js" defer></script>
//   <etcd-scope run="#v=1&amp;members=3&amp;seed=7" title="Three members elect a leader">
//     <a href="https://…/#v=1&amp;members=3&amp;seed=7">Three members elect a leader</a>
//   </etcd-scope>
//
// What stands in the element is seen until the simulator is there, and for ever where no scripts run. The simulator has
// a frame of its own, so that it shares no style, key, storage or memory with the document. docs/embedding.md says what
// the attributes are, and what a script can do with the element.
//
// With a view attribute the element is a figure instead, which figure.js shows without a frame.
import { diagnose, framesAreBlocked, outdated, watchPolicy } from './element/diagnose.js';
import { fileURL } from './site/files.js';

(() => {
  if (customElements.get('etcd-scope')) return; // the document has the script twice
  const home = fileURL('.');
  if (!('adoptedStyleSheets' in document)) { // Safari before 16.4, for example
    const explain = () => document.querySelectorAll('etcd-scope').forEach(el => el.attachShadow({ mode: 'open' })
      .append('This etcd figure needs a newer browser: Safari 16.4, Firefox 121 or Chrome 111.'));
    return document.readyState === 'loading' ? addEventListener('DOMContentLoaded', explain) : explain();
  }
  const height = width => width < 600 ? 640 : 560; // px, that the page needs in a frame of this width
  const style = new CSSStyleSheet();
  style.replaceSync(`:host{display:block;position:relative;min-height:80px;overflow:hidden;contain:layout}
    :host([hidden]){display:none}:host([view]){min-height:0;overflow:visible}
    :host([view]) slot:not([hidden]){display:block}
    slot[data-empty]{min-height:240px;border-radius:12px;background:#8881}
    .failure{margin:0;padding:14px 20px;border:1px solid #d55e00;border-radius:var(--etcd-radius,12px);
      background:#d55e0014;font:14px/1.5 var(--etcd-font,system-ui,sans-serif);overflow-wrap:anywhere;
      text-align:left;white-space:pre-line}.failure b{display:block}
    .failure button{display:block;margin-top:8px;padding:6px 12px;font:inherit;cursor:pointer}
    slot:not([data-empty])+.failure{margin-top:8px}slot[data-empty]:has(+.failure){position:absolute;opacity:0}
    iframe{position:absolute;inset:0;width:100%;height:100%;border:0}iframe:not([data-ready]){visibility:hidden}
    :host>button{position:absolute;inset:0;margin:auto;width:max-content;max-width:90%;height:52px;padding:0 24px;
      border:0;border-radius:10px;background:#0072b2;color:#fff;font:600 17px system-ui,sans-serif;cursor:pointer}
    :host>button:focus-visible{outline:3px solid #fff;box-shadow:0 0 0 6px #0072b2}`);
  // Frames that are not in sight wait: the simulator is loaded when it is about to be seen.
  const seen = new IntersectionObserver(list => list.forEach(e => e.isIntersecting && e.target.begin()),
    { rootMargin: '200px' });
  // The attributes that the frame reads in its address.
  const passed = ['scenario', 'seed', 'nodes', 'at', 'speed', 'autoplay', 'loop', 'pause-on-markers', 'controls',
    'panels', 'actions', 'theme', 'lang', 'allow-links'];
  let requests = 0;

  const { origin } = new URL(home);
  watchPolicy(() => {
    for (const el of document.querySelectorAll('etcd-scope')) if (el.frame) el.failed(new Error('frame-src'));
  });

  class EtcdScope extends HTMLElement {
    static observedAttributes = ['run', 'lesson', 'height', 'view', 'script', 'data-controls', ...passed];

    connectedCallback() {
      if (!this.shadowRoot) {
        for (const name of Object.keys(properties).filter(name => Object.hasOwn(this, name))) {
          const value = this[name]; // it was set before the element was defined, and hides the accessor
          delete this[name];
          this[name] = value;
        }
        this.isFigure = this.hasAttribute('view');
        this.attachShadow({ mode: 'open', slotAssignment: this.isFigure ? 'manual' : 'named' })
          .append(document.createElement('slot'));
        this.shadowRoot.adoptedStyleSheets = [style];
      }
      if (this.isFigure) this.showFallback();
      const load = this.getAttribute('load');
      if (load === 'click') return this.offer(); // until then it is as high as what stands in it
      this.measure();
      if (load === 'eager') this.begin();
      else seen.observe(this);
    }

    // A figure's own text is its script. Only its child elements are shown while it loads.
    showFallback() {
      const slot = this.shadowRoot.querySelector('slot');
      slot.assign(...this.children);
      slot.hidden = Boolean(this.shadowRoot.querySelector('.etcd-figure'));
      slot.toggleAttribute('data-empty', !this.firstElementChild);
      if (document.readyState === 'loading') addEventListener('DOMContentLoaded', () => this.showFallback());
    }

    measure() {
      if (this.isFigure) return;
      this.style.height = (parseInt(this.getAttribute('height'), 10) || height(this.clientWidth)) + 'px';
    }

    disconnectedCallback() { // sites that swap pages without a reload take elements out
      seen.unobserve(this);
      this.shadowRoot.querySelectorAll('iframe, button, .failure').forEach(e => e.remove());
      this.figure?.then(figure => figure.close(), () => {});
      this.port?.close();
      this.port = this.frame = this.figure = null;
    }

    attributeChangedCallback(name) {
      if (name === 'view' && this.shadowRoot && !this.isFigure && !this.frame) { // Angular binds after inserting
        this.isFigure = true;
        this.style.height = '';
      }
      if (this.isFigure) {
        this.figure?.then(figure => name === 'theme' ? figure.followTheme() : figure.start(), () => {});
      } else if (name === 'height') {
        if (this.style.height) this.measure();
      } else if (this.frame) this.frame.src = this.address();
    }

    // offer shows a button instead of the simulator, for documents with many of them.
    offer() {
      const button = document.createElement('button');
      button.textContent = '▶ ' + (this.getAttribute('label') || 'Try it');
      button.onclick = () => { button.remove(); this.begin(); };
      this.shadowRoot.append(button);
    }

    address() {
      const url = new URL('embed.html', home);
      for (const name of passed) {
        if (this.hasAttribute(name)) url.searchParams.set(name, this.getAttribute(name));
      }
      if (this.dataset.controls) url.searchParams.set('controls', this.dataset.controls);
      const lesson = this.getAttribute('lesson');
      url.hash = lesson ? 'lesson/' + lesson : this.getAttribute('run') || '';
      return url.href;
    }

    // begin loads the simulator.
    begin() {
      seen.unobserve(this);
      if (this.frame || this.figure) return;
      if (this.isFigure) {
        this.shadowRoot.querySelector('button')?.remove();
        this.acceptEarlyPresses(true);
        this.figure = import(fileURL('figure.js')).then(({ Figure }) => new Figure(this));
        return this.figure.catch(e => this.failed(e));
      }
      this.measure();
      const frame = this.frame = document.createElement('iframe');
      frame.title = this.getAttribute('title') || 'Interactive etcd cluster';
      frame.allow = 'fullscreen; clipboard-write';
      frame.referrerPolicy = 'no-referrer';
      // In a frame of the document's own site these two permissions would cancel the sandbox.
      if (new URL(home).origin !== location.origin)
        frame.sandbox = 'allow-scripts allow-same-origin allow-forms allow-popups allow-downloads';
      if (!this.innerHTML.trim()) frame.dataset.ready = ''; // no poster: the frame shows how far it is
      frame.src = this.address();
      this.shadowRoot.append(frame);
    }

    // A prerendered figure's buttons remember their presses while it loads, and figure.js repeats them.
    acceptEarlyPresses(accept) {
      this.earlyPresses = new Set();
      for (const button of this.querySelectorAll('.ef-bar button[type=button]:not([aria-disabled])')) {
        button.disabled = !accept;
        button.removeAttribute('aria-busy');
        button.onclick = () => {
          button.setAttribute('aria-busy', 'true');
          this.earlyPresses.delete(button); // An impatient second press counts once, and the latest choice wins.
          this.earlyPresses.add(button);
        };
      }
    }

    // failed says in the element's own box why it did not load. A fallback picture stays.
    async failed(error) {
      this.acceptEarlyPresses(false);
      const text = this.isFigure ? await diagnose(error, 'etcd-scope.js') : framesAreBlocked();
      const note = Object.assign(document.createElement('p'), { className: 'failure', lang: 'en' });
      note.setAttribute('role', 'alert');
      note.append(document.createElement('b'), text);
      note.firstChild.textContent = 'The etcd simulator did not load.';
      if (text === outdated) {
        const reload = document.createElement('button');
        reload.textContent = 'Reload the page';
        reload.onclick = () => location.reload();
        note.append(reload);
      }
      this.shadowRoot.querySelectorAll('iframe, .failure').forEach(e => e.remove());
      this.shadowRoot.querySelector('slot').after(note);
      if (!this.isFigure) this.style.height = '';
      this.tell('error', { text, line: 0 });
    }

    // greeted takes the port that the simulator sends when it is ready.
    greeted(port, value) {
      this.port = port;
      const answers = this.answers = new Map(); // by the number of the request
      port.onmessage = ({ data }) => {
        if (data.value?.kind === 'resize') this.measure();
        if (data.type === 'notice') return this.tell(data.value.kind, data.value);
        const answer = answers.get(data.id);
        answers.delete(data.id);
        if (data.ok) answer?.resolve(data.value);
        else answer?.reject(new Error(data.error));
      };
      this.frame.dataset.ready = '';
      this.shadowRoot.querySelector('slot').hidden = true;
      this.tell('ready', value);
    }

    tell(type, detail) { this.dispatchEvent(new CustomEvent('etcdscope:' + type, { detail, bubbles: true })); }

    // ask lets the simulator do something, and resolves with its answer.
    ask(type, value, wait) {
      if (this.isFigure && this.isConnected) {
        this.begin();
        return this.figure.then(figure => figure.ask(type, value, wait));
      }
      if (!this.port) return Promise.reject(new Error('the simulator is not ready: wait for etcdscope:ready'));
      const id = ++requests;
      const answer = new Promise((resolve, reject) => this.answers.set(id, { resolve, reject }));
      this.port.postMessage({ id, type, value, wait });
      return answer;
    }

    play() { return this.ask('play'); }
    pause() { return this.ask('pause'); }
    step(n = 1) { return this.ask('step', n); }
    seek(to) { return this.ask('seek', to); }
    speed(times) { return this.ask('speed', times); }
    reset(seed) { return this.ask('reset', seed); }
    do(command, options) { return this.ask('do', command, options?.wait); }
    open(run) { return this.ask('open', run); }
    getState() { return this.ask('state'); }
    getLink() { return this.ask('link'); }
    getTrace() { return this.ask('trace'); }
    exportImage(kind = 'svg') { return this.ask('image', kind); }
    setLang(name) { return this.ask('lang', name); }
    setTheme(name) { return this.ask('theme', name); }
    setPanels(list) { return this.ask('panels', list); }
  }

  // Frameworks set a property instead of an attribute, if the element has one of that name or if they are told to.
  const properties = Object.fromEntries([...EtcdScope.observedAttributes, 'load', 'label', 'previews', 'clicker']
    .filter(name => !['lang', 'data-controls'].includes(name))
    .map(name => [name.replace(/-(.)/g, (_, c) => c.toUpperCase()), name]));
  for (const [property, name] of Object.entries(properties)) {
    const method = EtcdScope.prototype[property];
    const isFlag = ['autoplay', 'clicker', 'loop', 'pause-on-markers'].includes(name);
    Object.defineProperty(EtcdScope.prototype, property, {
      configurable: true,
      get() { return method ?? (isFlag ? this.hasAttribute(name) : this.getAttribute(name)); }, // speed stays a method
      set(value) {
        if (typeof value === 'function') {
          Object.defineProperty(this, property, { value, writable: true, configurable: true, enumerable: true });
        } else if (isFlag) this.toggleAttribute(name, value === '' || Boolean(value));
        else if (value === null || value === undefined) this.removeAttribute(name);
        else if (this.getAttribute(name) !== String(value)) this.setAttribute(name, value); // a change restarts the run
      },
    });
  }

  addEventListener('message', e => {
    if (e.data?.['etcd-scope'] !== 1 || e.origin !== origin) return;
    for (const el of document.querySelectorAll('etcd-scope')) {
      if (el.frame?.contentWindow !== e.source) continue;
      if (e.data.type === 'ready') el.greeted(e.ports[0], e.data.value);
      if (e.data.type === 'error') el.tell('error', e.data.value);
    }
  });
  customElements.define('etcd-scope', EtcdScope);
})();
