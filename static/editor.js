// Writing a lesson on the page: record what you do, mark moments, ask a question, try it, share it. What comes of it
// are the two files of docs/lessons.md, and the engine reads them as it reads any lesson.
'use strict';
window.Editor = (host, part) => {
  const { el, button, main, field, foot, note, form, linkbox } = window.Nodes;
  const { dialog, close } = window.Nodes.Dialog(part, 'editor'), { remembered, remember } = window.Nodes.Storage(host);
  const bytesMost = 1 << 15; // of both files: twice what core/lesson reads of one
  const keptMost = 10; // lessons that were tried or opened, for a reload

  const state = el('p', { role: 'status' }), doing = el('div', { class: 'row' });
  const bar = el('section', { class: 'class', 'aria-label': 'Writing a lesson', hidden: true },
    el('div', { class: 'row' }, state, doing));
  part('bars').append(bar);
  function say(text, ...buttons) {
    const had = bar.contains(document.activeElement);
    bar.hidden = false;
    state.textContent = text;
    doing.replaceChildren(...buttons, button('Stop writing', () => { bar.hidden = true; }));
    if (had) buttons[0].focus();
  }

  // --- recording

  // Pauses the run. Resolves to its state, with the lines of the script that leads there.
  async function moment() {
    host.perform('pause');
    const lines = (await (await host.file('export script 0')).text()).trim().split('\n');
    return { ...host.state(), lines };
  }

  // An expression that holds at one moment and did not at another; "": nothing of this kind has changed.
  function difference(from, to) {
    const revision = m => Math.max(0, ...m.members.filter(n => n.up).map(n => n.revision));
    return [
      ...to.members.map((n, i) => n.up !== from.members[i]?.up && `${n.up ? '' : 'not '}${n.name}.up`),
      to.leader !== from.leader && (!to.leader ? 'leader == none'
        : 'leader != none' + (from.leader && ' and leader != ' + from.leader)), // who wins is a matter of chance
      revision(to) > revision(from) && `revision >= ${revision(to)}`,
    ].filter(Boolean).join(' and ');
  }

  function record() {
    close();
    host.perform('drawer close');
    say('Bring the cluster into the state in which the lesson begins.', button('It begins here', async () => {
      solve('Now do what learners are to do.', [await moment()]);
    }, main));
  }

  function solve(text, moments) {
    const marking = then => async () => {
      const now = await moment(), last = moments.at(-1);
      if (now.at >= last.at && last.lines.every((line, i) => line === now.lines[i])) then([...moments, now]);
      else solve('This moment does not follow the one you marked last. Go on from there.', moments);
    };
    say(text, button('Pause learners here', marking(all => solve(`Stop ${all.length - 1} is marked. Go on.`, all))),
      button('This is the goal', marking(ask), main));
  }

  const list = part('app').id + '-claims', examples = ['leader == n1', 'leader == none for 5s', 'leaders == 2',
    'not n2.up', 'value a == 1', 'n3.value a == none', 'c1.last == acknowledged', 'c1.last == indeterminate'];

  // Asks for the texts. What was typed is still there if the person closes the dialog and comes back.
  function ask(moments) {
    const text = (label, name, set) => field(label, { name, required: true, autocomplete: 'off', ...set });
    const holds = (label, name, value, set) => text(label, name, { value, list, spellcheck: 'false', ...set });
    const row = (...fields) => el('div', { class: 'row' }, fields);
    const stops = moments.slice(1, -1).map((m, i) => row(text(`What is seen at stop ${i + 1}`, 'stop'),
      holds('It is reached when', 'reached', difference(moments[i], m))));
    const answers = ['leader == n1', 'value a == 1', 'c1.last == failed'].map((placeholder, i) => row(
      text(`Answer ${i + 1}`, 'option', { required: i < 2 }),
      holds('It is right if at some moment', 'claim', '', { required: i < 2, placeholder })));
    const asked = form(data => replace(JSON.stringify(written(moments, data))),
      text('Title', 'title', { maxlength: 40 }), text('How things stand', 'observe'), text('Question', 'question'),
      answers,
      el('datalist', { id: list }, examples.map(claim => el('option', { value: claim }))),
      note('You do not say which answer is right: the run decides. Exactly one condition should come true.'),
      el('p', { class: 'note' }, 'For example:', examples.map(claim => [' ', el('code', { class: 'pill' }, claim)])),
      note('In the console, help facts lists all that a condition can name.'),
      row(text('What learners are to do', 'act'),
        holds('The goal is reached when', 'goal', difference(moments[0], moments.at(-1)))),
      stops, text('Why it is so', 'explain'), foot(el('button', main, 'Make the lesson'), button('Close', close)));
    const open = () => dialog('Write a lesson', asked);
    say('The run is recorded.', button('Write the texts', open, main));
    open();
  }

  // The two files.
  function written(moments, data) {
    const first = moments[0], last = moments.at(-1), commands = last.lines.slice(first.lines.length);
    const run = ms => `run ${Math.round(ms * 1000)}us`, letter = i => 'ABC'[i];
    const file = (head, list) => head +
      list.map(([name, ...text]) => `\n-- ${name} --\n${text.join('\n')}`).join('') + '\n';
    const given = name => data.getAll(name).filter(Boolean), one = name => [name, data.get(name)];
    const typed = commands.map(line => line.replace(/^at (\S+) (.*)/, '$1: `$2`')); // the moments matter, too
    return [
      file('track start\nminutes 3', [['start', ...first.lines, run(first.at)],
        ['options', ...given('claim').map((claim, i) => `${letter(i)} ${claim}`)], ['stops', ...given('reached')],
        ['goal', `${data.get('goal')} within 60s`], ['solution', ...commands, run(last.at - first.at)]]),
      file(data.get('title'), [one('observe'), one('question'), ...given('option').map((text, i) => [letter(i), text]),
        one('act'), ...given('stop').map((text, i) => [`stop ${i + 1}`, text]),
        ...typed.length ? [['hint 1', typed.join('; ')]] : [], one('explain')]),
    ];
  }

  // --- the files

  // Puts other files in the place of the draft, which can be had back.
  function replace(draft) {
    remember('draft.before', remembered('draft'));
    remember('draft', draft);
    edit();
  }

  function edit() {
    const draft = JSON.parse(remembered('draft') || '["", ""]'), shared = el('div');
    const wrong = el('p', { class: 'wrong', role: 'alert' });
    const areas = draft.map(text => el('textarea', { class: 'paste', rows: 14, spellcheck: 'false', wrap: 'off',
      oninput: keep }, text));
    const files = () => areas.map(area => area.value);
    function keep() {
      remember('draft', JSON.stringify(files()));
      shared.replaceChildren(); // the link is of what was there before
    }
    const chooser = el('input', { type: 'file', multiple: true, accept: '.txt', hidden: true, onchange: async () => {
      const problems = [];
      for (const file of chooser.files) {
        const { text, error } = file.size > 2 * bytesMost ? { error: 'This lesson is too long' }
          : host.decode(await file.arrayBuffer());
        if (error) problems.push(`${file.name}: ${error}.`);
        else if (text.includes('\uFFFD')) problems.push(`${file.name} is not UTF-8. Save the file as UTF-8.`);
        else if (!/^--\s+\w+\s+--/m.test(text)) problems.push(`${file.name} is no file of a lesson.`);
        else areas[/^--\s+start\s+--/m.test(text) ? 0 : 1].value = text;
      }
      wrong.textContent = problems.join(' ');
      keep();
    } });
    async function attempt() {
      wrong.textContent = await take(files());
      if (wrong.textContent) return;
      close();
      say('You are trying your lesson.', button('Edit it', edit));
    }
    async function share() { // only what the engine takes is worth a link
      wrong.textContent = await take(files());
      if (!wrong.textContent) shared.replaceChildren(linkbox(host.home + '#own=' + await pack(files())));
    }
    const side = (label, i) => el('div', null, el('label', { class: 'field' }, label, areas[i]),
      button('Save as a file', () => host.save(new Blob([areas[i].value]), ['lesson.txt', 'lesson-texts.txt'][i])));
    dialog('Write a lesson',
      note(draft[0] ? 'These two files are your lesson. Try it: at its end the run shows which answers were right.'
        : 'Record what you do on the page, or write the two files here. They stay in this browser.'),
      el('p', { class: 'row' }, button(draft[0] ? 'Record anew' : 'Record what I do', record, draft[0] ? null : main),
        button('Open files', () => chooser.click()), chooser,
        remembered('draft.before') && button('Back to the draft before', () => replace(remembered('draft.before'))),
        bar.hidden && state.textContent && button('Go on where I stopped', () => { bar.hidden = false; close(); })),
      el('div', { class: 'both' }, ['The run', 'The texts'].map(side)),
      el('div', { class: 'at-hand' }, wrong, shared,
        foot(button('Try it', attempt, draft[0] ? main : null), button('Make a link', share), button('Close', close))));
  }

  // Takes a lesson under a name that follows from its texts. Resolves to what the engine objects to; "": nothing.
  function take(files) {
    const text = JSON.stringify(files), id = 'own-' + [...text].reduce((h, c) => h * 31 + c.codePointAt() >>> 0, 0);
    if (text.length > bytesMost) return Promise.resolve('This lesson is too long.');
    const all = [...new Set([id, ...remembered('own').split(' ')])];
    all.splice(keptMost).forEach(old => [old, 'lesson.' + old].forEach(name => remember(name, '')));
    remember('own', all.join(' '));
    remember(id, text);
    return new Promise(resolve => {
      host.begun = error => {
        host.begun = null;
        resolve(error);
      };
      host.perform('take ' + id);
    });
  }

  // A file of such a lesson, by the name that it would have on a server.
  function read(name) {
    const text = remembered(/own-\d+/.exec(name)?.[0]);
    if (!text) throw new Error('404');
    return JSON.parse(text)[name.split('/').length - 2];
  }

  // --- links: both files, deflated, in base64url

  async function pack(files) {
    const packed = new Blob([files.join('\0')]).stream().pipeThrough(new CompressionStream('deflate'));
    return btoa(String.fromCharCode(...new Uint8Array(await new Response(packed).arrayBuffer())))
      .replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');
  }

  async function unpack(code) {
    const bytes = Uint8Array.from(atob(code.replaceAll('-', '+').replaceAll('_', '/')), c => c.charCodeAt());
    const reader = new Blob([bytes.slice(0, bytesMost)]).stream().pipeThrough(new DecompressionStream('deflate'))
      .pipeThrough(new TextDecoderStream()).getReader();
    let text = '';
    for (let read; !(read = await reader.read()).done;) {
      if ((text += read.value).length > bytesMost) return [];
    }
    return text.split('\0');
  }

  async function own(_, link) {
    const files = await unpack(link.slice('#own='.length)).catch(() => []);
    if (files.length !== 2) throw new Error('This link to a lesson is cut off or too long. Ask for it again.');
    const error = await take(files);
    if (error) throw new Error(error);
  }

  return { edit, own, read };
};
