// A class as a person sees it: a code to join by, the way to the teacher's run and back, questions, runs that students
// send. It comes when somebody has a use for it. web/page/class_js.go writes the messages and reads them; here is the
// connection: to a server or, where there is none, between the windows of one machine, with the room in the teacher's.
'use strict';
(() => {
  const kinds = { enter: 0, ask: 2, reveal: 3, close: 4, choose: 5, send: 6 }; // of web/class/message.go
  const letters = '23456789ACDEFGHJKMNPQRTVWXY'; // none that looks like another
  const chance = (bytes, how) => Array.from(crypto.getRandomValues(new Uint8Array(bytes)), how).join('');
  const newCode = () => chance(5, n => letters[n % letters.length]);
  const newKey = () => chance(16, n => n.toString(36));

  // --- connections: each calls open, then hear with each message, and lost; a lost one may open again by itself

  function toServer(me, home, on) {
    const socket = new WebSocket(new URL(`api/classes/${me.code}/live`, home).href.replace(/^http/, 'ws'));
    socket.binaryType = 'arraybuffer';
    socket.onopen = on.open;
    socket.onmessage = e => on.hear(new Uint8Array(e.data));
    socket.onclose = on.lost;
    return {
      send: data => socket.readyState === WebSocket.OPEN && socket.send(data),
      close: () => { socket.onclose = null; socket.close(); },
    };
  }

  const channel = code => new BroadcastChannel('etcdscope.class.' + code);

  // To the window of this machine that has the room. Nobody may be there to say that there is none.
  function toWindow(me, on) {
    const air = channel(me.code), from = newKey(), silence = setTimeout(on.lost, 1000);
    air.onmessage = ({ data: m }) => {
      if (m.to === from && m.data) return on.hear(m.data);
      if (m.to !== from && m.to !== 'all') return;
      clearTimeout(silence);
      if (m.here) on.open(); else on.lost();
    };
    air.postMessage({ from, to: 'room', hello: true });
    return {
      send: data => air.postMessage({ from, to: 'room', data }),
      close: () => { clearTimeout(silence); air.postMessage({ from, to: 'room', gone: true }); air.close(); },
    };
  }

  // This page has the room, and is connection 0 itself: it hears an answer when the room is done with the message.
  function asRoom(me, newRoom, on) {
    const air = channel(me.code), pages = [null];
    const room = newRoom(me.key, me.room ? Uint8Array.from(atob(me.room), c => c.charCodeAt()) : null,
      (to, data) => to ? air.postMessage({ to: pages[to], data }) : queueMicrotask(() => on.hear(data)));
    air.onmessage = ({ data: m }) => {
      if (m.to !== 'room') return;
      if (m.hello) return air.postMessage({ to: m.from, here: true });
      if (!pages.includes(m.from)) pages.push(m.from);
      const page = pages.indexOf(m.from);
      if (m.gone || !room.hear(page, m.data)) room.lose(page);
    };
    air.postMessage({ to: 'all', here: true });
    queueMicrotask(on.open);
    return {
      send: data => room.hear(0, data),
      save: () => { me.room = btoa(Array.from(room.save(), c => String.fromCharCode(c)).join('')); },
      close: () => { air.postMessage({ to: 'all', here: false }); air.close(); },
    };
  }

  // Whether a window of this machine has the room of a code.
  const isHere = code => new Promise(done => {
    const air = channel(code), from = newKey();
    const end = here => { air.close(); done(here); };
    air.onmessage = ({ data: m }) => m.to === from && end(true);
    air.postMessage({ from, to: 'room', hello: true });
    setTimeout(end, 300, false);
  });

  // --- nodes

  const { el, button, main, field, foot, note, form, linkbox, Dialog } = window.Nodes;

  // Shows other nodes in a box, if they differ. The focus stays where it was.
  function fill(box, ...nodes) {
    const next = el('div', null, nodes);
    if (next.innerHTML === box.innerHTML) return;
    const at = [...box.querySelectorAll('button')].indexOf(document.activeElement);
    box.replaceChildren(...next.childNodes);
    if (at >= 0) (box.querySelectorAll('button')[at] || box.querySelector('button'))?.focus({ preventScroll: true });
  }

  // The question that is put, for the teacher or a student.
  function question(seen, teacher, say, choose) {
    const q = seen.question, all = (seen.counts || []).reduce((sum, n) => sum + n, 0), open = !teacher && !seen.shown;
    const option = (text, i) => button([
      el('kbd', { 'aria-hidden': 'true' }, i + 1), el('span', null, text),
      seen.shown && q.right === i && el('b', { class: 'right' }, '✓ right'),
      seen.shown && el('span', { class: 'share' }, `${seen.counts[i]} of ${all}`,
        el('progress', { max: all || 1, value: seen.counts[i], 'aria-hidden': 'true' })),
    ], open ? () => choose(i) : null,
    { 'aria-pressed': String(seen.chosen === i), 'aria-disabled': !open && 'true' });
    return [el('h2', null, q.text), el('div', { class: 'options' }, q.options.map(option)),
      teacher && el('div', { class: 'row' },
        !seen.shown && [el('span', { class: 'note' }, `${all} of ${seen.students} have answered`),
          button('Show the answers', () => say('reveal'), main)],
        button('Take the question away', () => say('ask')))];
  }

  const inWords = seen => `${seen.question.text} ` + seen.question.options.map((option, i) => `${i + 1}: ${option}` +
    (seen.shown ? `, ${seen.counts[i]} answers${seen.question.right === i ? ', right' : ''}` : '')).join('. ');

  function status(me, seen) {
    if (!me) return seen.why;
    const code = el('b', null, me.code), entered = 'asked' in seen;
    if (seen.lost) return entered ? 'The connection to the class is lost. Trying again…'
      : ['No class answers to ', code, ' yet. Trying again…'];
    if (!entered) return ['Joining the class ', code, '…'];
    if (me.teacher) return ['Class ', code, ` · ${seen.students} student${seen.students === 1 ? '' : 's'}`];
    return [me.explores ? 'You are on your own' : 'Following the teacher', seen.sent > 0 && ' · your run is sent'];
  }

  // --- a page's part in a class

  window.Classroom = (host, part, presenter) => {
    const name = 'etcdscope.class', wants = host.class;
    let me = null; // what a reload must not lose: { code, key, url, teacher, local, explores, room }
    let seen = { runs: [] }; // what the room has said
    let line = null, timer = 0, pause = 0; // the connection; when it was lost, how long to wait for the next, s

    async function connect() {
      clearTimeout(timer);
      line?.close();
      line = null;
      const mine = me, local = me.local ?? await isHere(me.code);
      if (me !== mine || line) return;
      const on = {
        open: () => {
          clearTimeout(timer);
          seen = { ...seen, runs: [] };
          say('enter', { key: me.key });
          if (me.teacher) wants.lead(1);
        },
        hear: data => { me.local = local; hear(data); },
        lost: () => {
          clearTimeout(timer);
          pause = Math.min(15, pause * 2 || 0.5);
          timer = setTimeout(connect, 1000 * pause * (0.5 + Math.random() / 2)); // not everybody at once
          seen.lost = true;
          show();
        },
      };
      line = !local ? toServer(me, host.home, on) : me.teacher ? asRoom(me, wants.room, on) : toWindow(me, on);
    }

    const say = (kind, what = {}) => line?.send(wants.say(kinds[kind], what));

    function hear(data) {
      const a = wants.hear(data, !me.teacher && !me.explores);
      if (a.code === 'not-whole') return wants.lead(1);
      if (['no-class', 'version', 'full'].includes(a.code)) return end(a.refused);
      if (a.closed) return end('The class is over. What you see is yours now.');
      if (a.asked !== seen.asked) seen = { ...seen, question: null, chosen: undefined };
      seen = { ...seen, lost: false, ...a, runs: [...seen.runs, ...a.runs], sent: a.sent || seen.sent,
        question: a.question || seen.question };
      pause = 0;
      keep();
      show();
    }

    function keep() {
      try { // storage may be forbidden: then a reload leaves the class
        if (me) sessionStorage.setItem(name, JSON.stringify(me)); else sessionStorage.removeItem(name);
      } catch { /* as above */ }
    }

    function enter(what) {
      if (me) end('');
      me = what;
      keep();
      show();
      connect();
    }

    // Ends this page's part; why is what a person has to know.
    function end(why) {
      clearTimeout(timer);
      if (me.teacher) wants.lead(0); else wants.leave();
      line?.close();
      line = me = null;
      seen = { runs: [], why };
      if (location.hash.startsWith('#class=')) history.replaceState(history.state, '', location.pathname);
      keep();
      show();
    }

    async function open() {
      let made = { code: newCode(), key: newKey(), local: true };
      try {
        const res = await fetch(new URL('api/classes', host.home), { method: 'POST' });
        if (res.ok) made = { ...await res.json(), local: false };
        else if (res.status >= 429) return dialog(...opening('The server opens no class now. Try again in a while.'));
      } catch { /* there is no server: the windows of this machine are the class */ }
      enter({ ...made, teacher: true });
      dialog(...invitation());
    }

    function explore(on) {
      me.explores = on;
      if (on) wants.leave(); else connect(); // who enters is shown the whole run
      keep();
      show();
    }
    host.explores = () => explore(true); // the person has done something to the run
    host.attending = () => me && !me.teacher;
    host.send = (name, link) => say('send', { name, link }); // a run, or results
    host.moment = data => line?.send(data);

    // --- what is seen: a line, and the question below it

    const state = el('p', { role: 'status' }), doing = el('div', { class: 'row' }), asked = el('div');
    const spoken = el('p', { class: 'sr', role: 'status' }); // the question, for who does not see it come
    const bar = el('section', { class: 'class', 'aria-label': 'Class' },
      el('div', { class: 'row' }, state, doing), asked, spoken);
    part('bars').append(bar);

    function show() {
      const runs = seen.runs.length;
      bar.hidden = !me && !seen.why;
      part('app').toggleAttribute('data-asked', Boolean(seen.question));
      fill(state, status(me, seen));
      fill(asked, seen.question && question(seen, me.teacher, say, choose));
      fill(spoken, seen.question && inWords(seen));
      fill(doing, !me ? button('Close', () => { seen = { runs: [] }; show(); })
        : me.teacher ? [button('Ask a question', () => dialog(...asking())),
          runs > 0 && button(`Students’ runs (${runs})`, () => dialog(...sentRuns())),
          button('Code', () => dialog(...invitation()))]
          : !me.explores ? button('Explore on my own', () => explore(true))
            : [button('Back to the class', () => explore(false), main),
              button('Send my run', () => dialog(...sending()))]);
    }

    function choose(i) {
      seen.chosen = i;
      say('choose', { choice: i });
      show();
    }

    // A digit answers, unless somebody writes or has switched such keys off.
    host.root.addEventListener('keydown', e => {
      const i = '12345'.indexOf(e.key);
      if (i < 0 || i >= seen.question?.options.length || !seen.question || me.teacher || seen.shown || e.ctrlKey ||
        e.altKey || e.metaKey || e.target.closest('dialog,input:not([type=range]),textarea,select') ||
        presenter.remembered('letters') === 'off') return;
      e.preventDefault();
      e.stopImmediatePropagation();
      choose(i);
    }, true);

    // --- dialogs: one, with what it is for at the moment

    const { dialog, close } = Dialog(part, 'class');
    const done = () => button('Done', close, { ...main, autofocus: true });
    const projector = () => [button('Present on a projector', () => { close(); presenter.present(true); }),
      button('Notes', () => { close(); presenter.notes(counts); })];
    // Only the teacher's notes have them before everybody sees them.
    const counts = () => seen.question && seen.counts
      ? seen.question.options.map((option, i) => `${option}: ${seen.counts[i]}`).join(' · ') : '';

    function opening(wrong) {
      const join = form(data => {
        close();
        location.hash = 'class=' + data.get('code').trim().toUpperCase();
      }, el('div', { class: 'row' }, field('Code of a class', { name: 'code', pattern: '\\s*\\w{5}\\s*', required: true,
        autocomplete: 'off', autocapitalize: 'characters' }), el('button', null, 'Join')));
      return ['Class', wrong && el('p', { class: 'warn', role: 'alert' }, wrong),
        note('Open a class, and everybody who joins it sees your run as you play it. They can explore on their own ' +
          'and come back, answer your questions, and send you their runs. Nobody needs an account.'),
        el('div', { class: 'row' }, button('Open a class', open, { ...main, autofocus: true }), projector()), join,
        foot(button('Close', close))];
    }

    function invitation() {
      const link = me.url || host.home + '#class=' + me.code, drawn = el('div', { class: 'drawn' });
      if (!me.local) drawn.innerHTML = wants.drawn(link); // the page writes it
      return [me.teacher ? 'Your class' : 'The class', el('p', { class: 'code' }, me.code), drawn,
        linkbox(link),
        note(me.local ? 'No server here knows classes: this one is for other tabs and windows of this browser. It ' +
          'lasts as long as this page is open.' : 'Students open the link, or type the code under Class.'),
        foot(done(), me.teacher && projector(), me.teacher ? button('End the class', () => { close(); say('close'); })
          : button('Leave the class', () => { close(); end(''); }))];
    }

    function asking() {
      // The question of the lesson that the teacher takes stands there already.
      const lesson = what => [...part('drawer').querySelectorAll(what)].map(e => e.textContent);
      const options = lesson('.options span');
      const answer = i => el('div', { class: 'row' },
        field(`Answer ${i + 1}`, { name: 'option', maxlength: 120, required: i < 2, value: options[i] }),
        el('label', { class: 'check' }, el('input', { type: 'radio', name: 'right', value: i }), 'right'));
      return ['Ask a question', form(data => {
        const all = data.getAll('option').map(text => text.trim()), right = all[data.get('right') ?? -1];
        const given = all.filter(Boolean);
        say('ask', { question: { text: data.get('text'), options: given, right: given.indexOf(right) } });
        close();
      }, field('Question', { name: 'text', maxlength: 200, required: true, autofocus: true,
        value: lesson('.question')[0] }),
      [0, 1, 2, 3, 4].map(answer),
      note('Nobody sees what is right, or what the others say, until you show the answers.'),
      foot(el('button', main, 'Ask everybody'), button('Cancel', close)))];
    }

    const sending = () => ['Send my run', form(data => {
      host.send(data.get('name'), wants.link());
      close();
    }, field('Your name, if you like', { name: 'name', maxlength: 30, autocomplete: 'off', autofocus: true }),
    note('The teacher gets your run as it is now, with all that you did.'),
    foot(el('button', main, 'Send my run'), button('Cancel', close)))];

    function sentRuns() {
      const names = seen.runs.map((run, i) => (run.name || `Run ${i + 1}`) +
        (run.link.startsWith('#results=') ? ' · results' : ''));
      const list = seen.runs.map((run, i) => el('li', null,
        el('label', null, el('input', { type: 'checkbox', name: 'pair', value: i }), names[i]),
        button('Open', () => { close(); host.perform('open ' + run.link); }, { 'aria-label': 'Open: ' + names[i] })));
      const hint = el('p', { class: 'note', role: 'status' }, 'Open one for the whole class, or choose two.');
      const frame = i => el('figure', null, el('figcaption', null, names[i]), el('iframe', { title: names[i],
        src: host.embed + '?controls=basic#' + seen.runs[i].link.replace(/^#/, '') }));
      return ['Students’ runs', form(data => {
        const two = data.getAll('pair');
        if (two.length !== 2) hint.textContent = 'Choose two runs.';
        else dialog('Side by side', el('div', { class: 'beside' }, two.map(frame)),
          foot(done(), button('Back to the list', () => dialog(...sentRuns()))));
      }, hint, el('ul', { class: 'sent' }, list), foot(done(), !host.single && el('button', null, 'Side by side')))];
    }

    // --- a link to a class, or the reload of a page that is in one

    function arrive() {
      const code = location.hash.match(/^#class=(\w{5})$/)?.[1].toUpperCase();
      if (code && code !== me?.code) enter({ code, key: newKey() });
    }
    addEventListener('hashchange', arrive);
    addEventListener('pagehide', () => { if (me) { line?.save?.(); keep(); line?.close(); } });
    addEventListener('pageshow', e => { if (e.persisted && me) connect(); });
    document.addEventListener('visibilitychange', () => { // a phone that wakes up does not wait
      if (!document.hidden && me && seen.lost) connect();
    });
    try { me = JSON.parse(sessionStorage.getItem(name)); } catch { /* storage is forbidden */ }
    if (me) connect();
    arrive();
    show();
    return { open: () => dialog(...me ? invitation() : opening()) };
  };
})();
