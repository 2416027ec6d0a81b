// A clock that only the test moves. clock.go installs it in every document of a page and in the engine's worker.

/** Replaces the timers, performance.now and Date of this global scope, and returns the handle that moves them. */
function replaceClock(date) {
  const timers = new Map();
  let lastID = 0;
  const clock = {
    now: 0,
    date,
    onDateRead() {},
    pass(ms) {
      clock.now += ms;
      clock.date += ms;
    },
    // Yields the callbacks of the timers that are due, earliest first. Timers that they set wait for the next call.
    * due() {
      for (const [id, timer] of [...timers].filter(([, t]) => t.at <= clock.now).sort(([, a], [, b]) => a.at - b.at)) {
        if (!timers.has(id)) continue;
        if (timer.repeats) timer.at = clock.now + timer.delay; else timers.delete(id);
        yield timer.callback;
      }
    },
  };
  const setTimer = repeats => (callback, ms, ...args) => {
    const delay = Math.max(0, Number(ms) || 0);
    timers.set(++lastID, { at: clock.now + delay, delay, repeats, callback: () => callback(...args) });
    return lastID;
  };
  const readDate = () => {
    clock.onDateRead();
    return Math.floor(clock.date);
  };
  globalThis.setTimeout = setTimer(false);
  globalThis.setInterval = setTimer(true);
  globalThis.clearTimeout = globalThis.clearInterval = id => { timers.delete(id); };
  performance.now = () => clock.now;
  globalThis.Date = new Proxy(Date, {
    construct: (real, args, target) => Reflect.construct(real, args.length ? args : [readDate()], target),
    get: (real, name) => name === 'now' ? readDate : real[name],
  });
  return clock;
}

/**
 * Makes the worker's clock follow the page's, which is stamped on each message. The engine computes until a time budget
 * is spent, so each time.Now in Go costs a fixed amount: a tick then does the same work on every machine.
 */
function controlWorker() {
  const readCost = 0.25;
  let clock, last;
  addEventListener('message', ({ data: { testClock: stamp } }) => {
    if (!stamp) return; // the page runs in real time
    if (!clock) {
      clock = replaceClock(stamp.date);
      clock.onDateRead = () => clock.pass(readCost);
    }
    clock.pass(stamp.now - (last ?? stamp.now));
    last = stamp.now;
    for (const callback of clock.due()) callback();
  });
}

/**
 * Returns the set of operations that this document has started and that end in real time: requests, scripts, database
 * transactions and questions to the engine. The clock waits for them, so to the page they take no time.
 */
function trackOperations(clock) {
  const pending = new Set();
  const track = promise => {
    const over = promise.catch(() => {}).then(() => pending.delete(over));
    pending.add(over);
  };
  const trackUntil = (target, ...events) =>
    track(new Promise(done => events.forEach(name => target.addEventListener(name, done))));
  const observe = (owner, name, onResult) => {
    const real = owner[name];
    owner[name] = function (...args) {
      const result = real.apply(this, args);
      onResult(result);
      return result;
    };
  };
  observe(window, 'fetch', track);
  for (const name of ['text', 'json', 'blob', 'arrayBuffer']) {
    for (const { prototype } of [Response, Blob]) if (name in prototype) observe(prototype, name, track);
  }
  for (const name of ['instantiate', 'compileStreaming']) observe(WebAssembly, name, track);
  observe(IDBFactory.prototype, 'open', request => trackUntil(request, 'success', 'error', 'blocked'));
  observe(IDBDatabase.prototype, 'transaction', transaction => trackUntil(transaction, 'complete', 'abort'));
  new MutationObserver(changes => {
    for (const node of document.readyState === 'loading' ? [] : changes.flatMap(change => [...change.addedNodes])) {
      if (node.localName === 'script' && node.src && node.parentNode === document.head) {
        trackUntil(node, 'load', 'error');
      }
    }
  }).observe(document, { childList: true, subtree: true });

  window.Worker = class extends Worker {
    #unanswered = [];
    #failed = false;

    constructor(...args) {
      super(...args);
      const fail = () => {
        this.#failed = true;
        this.#unanswered.splice(0).forEach(done => done());
      };
      this.addEventListener('error', fail);
      this.addEventListener('message', ({ data }) => {
        if (data.fatal && !data.request) fail();
        else if (data.reply || data.module || data.request) this.#unanswered.shift()?.();
      });
    }

    postMessage(message, transfer) {
      const question = message.tick || message.module || message.from || message.request;
      if (question && !this.#failed) track(new Promise(done => this.#unanswered.push(done)));
      super.postMessage({ ...message, testClock: { now: clock.now, date: clock.date } }, transfer);
    }
  };
  return pending;
}

/** Lets a document pass calls down to its frames, of any origin. Returns the function that calls all of them. */
function connectFrames(methods, sleep) {
  const frames = new Map(); // by window: the functions that resolve its unanswered calls, by number
  let lastCall = 0;
  const send = (target, message) => target.postMessage({ testClock: message }, '*');
  addEventListener('message', async event => {
    const message = event.data?.testClock;
    if (!message) return;
    event.stopImmediatePropagation();
    if (message.method) {
      send(parent, { answers: message.call, result: await methods[message.method](...message.args) });
    } else if (message.answers) {
      frames.get(event.source)?.get(message.answers)?.(message.result);
    } else if (event.source) { // a new document in the frame: the previous one answers nothing more
      frames.get(event.source)?.forEach(resolve => resolve());
      frames.set(event.source, new Map());
    }
  }, true);
  if (window !== parent) send(parent, {});

  const callFrame = async (frame, calls, method, args) => {
    const call = ++lastCall;
    const answer = new Promise(resolve => calls.set(call, resolve));
    send(frame, { call, method, args });
    const silent = Symbol();
    let result = silent;
    while (result === silent && !frame.closed) result = await Promise.race([answer, sleep(100, silent)]);
    calls.delete(call);
    return result === true;
  };
  return (method, ...args) => {
    for (const frame of frames.keys()) {
      if (frame.closed) frames.delete(frame);
    }
    return Promise.all([...frames].map(([frame, calls]) => callFrame(frame, calls, method, args)));
  };
}

/** Takes over the clock of a document and offers it as window.testClock. The lengths of the steps are in ms. */
function controlDocument({ date, frameStep, idleStep }) {
  if (window.testClock) return;
  const realTimeout = setTimeout.bind(window), realFrame = requestAnimationFrame.bind(window);
  const realClear = clearTimeout.bind(window);
  const sleep = (ms, value) => new Promise(done => realTimeout(done, ms, value));
  const clock = replaceClock(date), pending = trackOperations(clock);

  const tasks = new MessageChannel(), waitingForTask = [];
  tasks.port1.onmessage = () => waitingForTask.shift()();
  const nextTask = () => new Promise(done => {
    waitingForTask.push(done);
    tasks.port2.postMessage(null);
  });
  const runAsTask = callback => {
    try { callback(clock.now); } catch (error) { reportError(error); }
    return nextTask();
  };

  const animationFrames = new Map();
  let lastFrame = 0, inSight = true;
  window.requestAnimationFrame = callback => {
    animationFrames.set(++lastFrame, callback);
    return lastFrame;
  };
  window.cancelAnimationFrame = id => { animationFrames.delete(id); };
  if (window !== parent) { // browsers give no animation frames to a frame that is scrolled out of sight
    addEventListener('DOMContentLoaded', () => new IntersectionObserver(list => {
      inSight = list.at(-1).isIntersecting;
    }).observe(document.documentElement));
  }

  const methods = {
    // Waits for the pending operations, without letting time pass.
    async settle() {
      await inFrames('settle');
      do {
        await Promise.all(pending);
        await nextTask();
      } while (pending.size);
    },

    // Lets time pass, runs what is due and draws one animation frame. Resolves to whether another frame is wanted.
    // The date never stays behind earliest, so that it does not go back when the page is reloaded.
    async step(ms, earliest = 0) {
      await methods.settle();
      clock.pass(ms);
      clock.date = Math.max(clock.date, earliest);
      for (const callback of clock.due()) await runAsTask(callback);
      for (const [id, callback] of inSight ? [...animationFrames] : []) {
        if (animationFrames.delete(id)) await runAsTask(callback);
      }
      const framesAnimate = await inFrames('step', ms, clock.date);
      await methods.settle();
      return animationFrames.size > 0 || framesAnimate.includes(true);
    },

    // Lets time pass until the value, if it is a promise, has settled.
    async resolve(value) {
      if (!value?.then) return value;
      let settled = false;
      Promise.allSettled([value]).then(() => { settled = true; });
      await methods.settle();
      for (let animating = true; !settled;) {
        if (!animating) await sleep(idleStep);
        animating = await methods.step(animating ? frameStep : idleStep);
      }
      return value;
    },

    // Ends CSS transitions and lets the browser lay the page out, which is when it calls the page's observers.
    async render() {
      for (const animation of document.getAnimations()) {
        if (Number.isFinite(animation.effect.getComputedTiming().endTime)) animation.finish();
      }
      // A browser may withhold frames from a window that it considers covered. Measuring an element still lays it out.
      let fallback;
      await new Promise(done => {
        realFrame(done);
        fallback = realTimeout(done, 20000);
      });
      realClear(fallback);
      await methods.settle();
    },
  };
  const inFrames = connectFrames(methods, sleep);
  window.testClock = methods;
}

/* global clockOptions */
if (globalThis.document) controlDocument(clockOptions); else controlWorker();
