// Writing a lesson on the page: record what you do, mark moments, ask a question, try it, share it. What comes of it
// are the two files of docs/lessons.md, and the engine reads them as it reads any lesson.
'use strict';
window.Editor = (host, part) => {
  const { el, button, main, field, foot, note, form, linkbox } = window.Nodes;
  const { dialog, close } = window.Nodes.Dialog(part, 'editor'), { remembered, remember } = window.Nodes.Storage(host);
  const t = host.translate;
  const bytesMost = 1 << 15; // of both files: twice what core/lesson reads of one
  const keptMost = 10; // lessons that were tried or opened, for a reload

  const state = el('p', { role: 'status' }), doing = el('div', { class: 'row' });
  const bar = el('section', { class: 'class', 'aria-label': t('Lesson editor'), hidden: true },
    el('div', { class: 'row' }, state, doing));
  part('bars').append(bar);
  function say(text, ...buttons) {
    const had = bar.contains(document.activeElement);
    bar.hidden = false;
    state.textContent = text;
    doing.replaceChildren(...buttons, button(t('Close the editor'), () => { bar.hidden = true; }));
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
    if (part('app').dataset.taking) host.perform('lesson leave');
    say(t('Set up the cluster as it should be when the lesson starts.'), button(t('Start here'), async () => {
      solve(t('Now do what students should do.'), [await moment()]);
    }, main));
  }

  function solve(text, moments) {
    const marking = then => async () => {
      const now = await moment(), last = moments.at(-1);
      if (now.at >= last.at && last.lines.every((line, i) => line === now.lines[i])) then([...moments, now]);
      else solve(t('This moment does not follow from the last one that you marked. Continue from there.'), moments);
    };
    const stop = all => solve(t('Stop %d is marked. Keep going.', all.length - 1), all);
    say(text, button(t('Pause students here'), marking(stop)), button(t('Make this the goal'), marking(ask), main));
  }

  const list = part('app').id + '-claims', examples = ['leader == n1', 'leader == none for 5s', 'leaders == 2',
    'not n2.up', 'value a == 1', 'n3.value a == none', 'c1.last == acknowledged', 'c1.last == indeterminate'];

  // Asks for the texts. What was typed is still there if the person closes the dialog and comes back.
  function ask(moments) {
    const text = (label, name, set) => field(label, { name, required: true, autocomplete: 'off', ...set });
    const holds = (label, name, value, set) => text(label, name, { value, list, spellcheck: 'false', ...set });
    const row = (...fields) => el('div', { class: 'row' }, fields);
    const stops = moments.slice(1, -1).map((m, i) => row(text(t('What students see at stop %d', i + 1), 'stop'),
      holds(t('Reached when'), 'reached', difference(moments[i], m))));
    const answers = ['leader == n1', 'value a == 1', 'c1.last == failed'].map((placeholder, i) => row(
      text(t('Answer %d', i + 1), 'option', { required: i < 2 }),
      holds(t('Correct if this is ever true'), 'claim', '', { required: i < 2, placeholder })));
    const asked = form(data => replace(JSON.stringify(written(moments, data))),
      text(t('Title'), 'title', { maxlength: 40 }), text(t('Starting situation'), 'observe'),
      text(t('Question'), 'question'), answers,
      el('datalist', { id: list }, examples.map(claim => el('option', { value: claim }))),
      note(t('The run decides which answer is correct, so exactly one condition should become true.')),
      el('p', { class: 'note' }, t('For example:'),
        examples.map(claim => [' ', el('code', { class: 'pill' }, claim)])),
      note(t('To list what a condition can use, type “help facts” in the console.')),
      row(text(t('Task for students'), 'act'),
        holds(t('The goal is reached when'), 'goal', difference(moments[0], moments.at(-1)))),
      stops, text(t('Explanation'), 'explain'),
      foot(el('button', main, t('Create the lesson')), button(t('Close'), close)));
    const open = () => dialog(t('Write a lesson'), asked);
    say(t('The run is recorded.'), button(t('Write the text'), open, main));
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
        const { text, error } = file.size > 2 * bytesMost ? { error: t('This lesson is too long') }
          : host.decode(await file.arrayBuffer());
        if (error) problems.push(`${file.name}: ${error}.`);
        else if (text.includes('\uFFFD')) problems.push(t('%s is not UTF-8. Save the file as UTF-8.', file.name));
        else if (!/^--\s+\w+\s+--/m.test(text)) problems.push(t('%s is not a lesson file.', file.name));
        else areas[/^--\s+start\s+--/m.test(text) ? 0 : 1].value = text;
      }
      wrong.textContent = problems.join(' ');
      keep();
    } });
    async function attempt() {
      wrong.textContent = await take(files());
      if (wrong.textContent) return;
      close();
      say(t('You are previewing your lesson.'), button(t('Edit'), edit));
    }
    async function share() { // only what the engine takes is worth a link
      wrong.textContent = await take(files());
      if (!wrong.textContent) shared.replaceChildren(linkbox(t, host.home + '#own=' + await pack(files())));
    }
    const side = (label, i) => el('div', null, el('label', { class: 'field' }, label, areas[i]),
      button(t('Save as a file'), () => host.save(new Blob([areas[i].value]), ['lesson.txt', 'lesson-texts.txt'][i])));
    dialog(t('Write a lesson'),
      note(draft[0] ? t('These two files are your lesson. Try it to see which answer the run proves correct.')
        : t('Record what you do on the page, or write the two files here. They are stored in this browser.')),
      el('p', { class: 'row' },
        button(draft[0] ? t('Record again') : t('Record what I do'), record, draft[0] ? null : main),
        button(t('Open files'), () => chooser.click()), chooser,
        remembered('draft.before') && button(t('Restore the last draft'), () => replace(remembered('draft.before'))),
        bar.hidden && state.textContent && button(t('Continue recording'), () => { bar.hidden = false; close(); })),
      el('div', { class: 'both' }, [t('Script'), t('Text')].map(side)),
      el('div', { class: 'at-hand' }, wrong, shared,
        foot(button(t('Try it'), attempt, draft[0] ? main : null), button(t('Create a link'), share),
          button(t('Close'), close))));
  }

  // Takes a lesson under a name that follows from its texts. Resolves to what the engine objects to; "": nothing.
  function take(files, link) {
    const text = JSON.stringify(files), id = 'own-' + [...text].reduce((h, c) => h * 31 + c.codePointAt() >>> 0, 0);
    if (text.length > bytesMost) return Promise.resolve(t('This lesson is too long') + '.');
    const all = [...new Set([id, ...remembered('own').split(' ')])];
    all.splice(keptMost).forEach(old => [old, 'lesson.' + old].forEach(name => remember(name, '')));
    remember('own', all.join(' '));
    remember(id, text);
    if (link) host.ownLinks = { ...host.ownLinks, [id]: link }; // The address keeps it, so that it can be passed on.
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
    if (files.length !== 2) throw new Error(t('This lesson link is cut off or too long. Ask for a new one.'));
    const error = await take(files, link);
    if (error) throw new Error(error);
  }

  return { edit, own, read };
};
