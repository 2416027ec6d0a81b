// What stands beside lessons: the quiz, a person's results, and a lesson as one text. It comes when somebody asks for
// one of them. Questions and texts are files under lessons/; results stay in the browser until their owner sends them.
import { maxNameLength } from './class/constants.js';
import { Dialog, field, foot, form, linkbox, main, note, parts, Storage } from './nodes.js';
import { button, element } from './site/elements.js';

window.Learn = (host, part) => {
  const { dialog, close } = Dialog(part, 'learn'), { remembered, remember } = Storage(host);
  const t = host.translate;
  const lines = text => text.split(/\r?\n/).filter(line => line.trim() && line[0] !== '#');
  const inline = text => text.split('`').map((piece, i) => i % 2 ? element('code', {}, piece) : piece);
  const done = () => button(t('Close'), close);

  // The questions, each with its options, the reason for the right one, and the lesson that shows it.
  async function questions(language) {
    const [key, texts, catalog] = await host.read(
      ['lessons/quiz/key.txt', `lessons/${language}/quiz.txt`, `lessons/${language}/catalog.txt`]);
    const prose = parts(texts), titles = new Map(lines(catalog).map(line => line.split('\t')).map(w => [w[0], w[6]]));
    return lines(key).map((line, i) => {
      const [text, ...options] = lines(prose.get('question ' + (i + 1)));
      const [, lesson] = /:(\w+)/.exec(line);
      return { text, why: prose.get('why ' + (i + 1)), lesson, title: titles.get(lesson),
        options: line.split(' ').map((word, k) => ({ text: options[k], right: word === 'right' })) };
    });
  }

  // --- the quiz: answers are a digit a question, and "-" where none is given yet

  const whole = (answers, list) => answers.length === list.length && list.every((q, i) => q.options[answers[i]]);
  const shuffled = list => [...list.keys()].map(i => [Math.random(), i]).sort((a, b) => a[0] - b[0]).map(([, i]) => i);

  async function quiz(language) {
    const list = await questions(language), round = whole(remembered('quiz.before'), list) ? 'after' : 'before';
    const answers = [...remembered('quiz.begun').padEnd(list.length, '-')];
    const order = round === 'after' ? shuffled(list) : [...list.keys()];
    order.sort((a, b) => (answers[a] === '-') - (answers[b] === '-')); // who comes back goes on
    const places = list.map(q => shuffled(q.options));
    function ask(n) {
      const i = order[n], q = list[i];
      const option = k => element('label', { className: 'choice' },
        element('input', { type: 'radio', name: 'answer', value: k, required: true,
          defaultChecked: answers[i] === String(k) }),
        element('div', {}, inline(q.options[k].text)));
      dialog(round === 'before' ? t('Quiz before the lessons') : t('Quiz after the lessons'), form(data => {
        answers[i] = data.get('answer');
        const last = n + 1 === list.length;
        remember('quiz.begun', last ? '' : answers.join(''));
        if (!last) return ask(n + 1);
        remember('quiz.' + round, answers.join(''));
        show(list, mine(), language, true);
      }, note(t('Question %d of %d', n + 1, list.length)),
      element('fieldset', { className: 'asks' }, element('legend', {}, inline(q.text)),
        element('div', { className: 'choices' }, places[i].map(option))),
      foot(element('button', main, t('Next')), n > 0 && button(t('Back'), () => ask(n - 1)),
        button(t('Finish later'), close))));
    }
    ask(Math.max(0, order.findIndex(i => answers[i] === '-')));
  }

  // --- results: "#results=BEFORE/AFTER/S1,S2,G1:3", the number of faults behind a level of golf

  function mine() {
    const lessons = remembered('learned').split(' ').filter(id => /^[A-Z]\d+$/.test(id))
      .map(id => [id, remembered('golf.' + id)].filter(Boolean).join(':'));
    return `#results=${remembered('quiz.before')}/${remembered('quiz.after')}/${lessons.join()}`;
  }

  function show(list, link, language, own) {
    const [, before, after, lessons] = /^#results=(\d*)\/(\d*)\/((?:[A-Z]\d+(?::\d+)?,?){0,200})$/.exec(link) || [];
    if (lessons === undefined || [before, after].some(answers => answers && !whole(answers, list)))
      throw new Error(t('This results link is damaged, or is for another version of the quiz. Ask for a new one.'));
    const points = answers => !answers ? t('not taken')
      : t('%d of %d', list.filter((q, i) => q.options[answers[i]].right).length, list.length);
    const answer = (when, o) => o && element('p', {},
      element('b', { className: o.right ? 'good' : 'wrong' }, o.right ? '✓ ' : '✕ ', when), ' ', inline(o.text));
    const reason = q => element('p', { className: 'reason' }, element('b', {}, t('Right answer:')), ' ',
      inline(q.options.find(o => o.right).text), '. ', inline(q.why), ' ',
      button(t('Lesson: %s', q.title), () => { close(); host.perform('take ' + q.lesson); }, { className: 'link' }));
    const all = lessons.split(',').filter(Boolean), golf = all.filter(id => id.includes(':'));
    const fact = (name, value) => element('div', {}, element('dt', {}, name), element('dd', {}, value || t('none')));
    dialog(own ? t('My results') : t('Shared results'),
      element('dl', { className: 'scores' },
        fact(t('Quiz before'), points(before)), fact(t('Quiz after'), points(after)),
        fact(t('Lessons completed'), all.filter(id => !golf.includes(id)).join(', ')),
        fact(t('Faults used in golf levels'), golf.join(', ').replaceAll(':', ': '))),
      own && [note(t('Your results are stored in this browser. Anyone with this link can see them.')),
        linkbox(t, host.home + link)],
      own && host.attending?.() && sending(link),
      before && element('ol', { className: 'answers' }, list.map((q, i) => element('li', {},
        element('b', {}, inline(q.text)),
        answer(t('Before:'), q.options[before[i]]), answer(t('After:'), q.options[after[i]]), reason(q)))),
      foot(done(),
        own && button(before ? t('Take the quiz again') : t('Take the quiz'), () => host.extra('quiz', language))));
  }

  const sending = link => form(data => { host.send(data.get('name'), link); close(); },
    element('div', { className: 'row' },
      field(t('Your name (optional)'), { name: 'name', maxLength: maxNameLength }),
      element('button', {}, t('Send to the teacher'))));

  const results = async (language, link) => show(await questions(language), link || mine(), language, !link);

  // --- a lesson from its beginning to its end, for paper and for screen readers

  async function transcript(language, id) {
    const [logic, prose] = (await host.read([`lessons/${id}.txt`, `lessons/${language}/${id}.txt`])).map(parts);
    const texts = pattern => [...prose].filter(([name]) => pattern.test(name)).map(([, text]) => inline(text));
    const section = (title, pattern, list) => texts(pattern).length > 0 && [title && element('h3', {}, title),
      list ? element('ol', {}, texts(pattern).map(text => element('li', {}, text)))
        : texts(pattern).map(text => element('p', {}, text))];
    const solution = (logic.get('solution') ?? '').replace(/^expect .*\r?\n?/gm, '')
      .replace(/^run (until )?(.*?)( within \S+)?$/gm,
        (_, until, what) => `# ${until ? t('Wait until: %s', what) : t('Wait %s', what)}`);
    dialog(prose.get(''), element('div', { className: 'transcript' },
      section(t('Predict'), /^(observe|question)$/), section('', /^[A-Z]$/, true), section(t('Try it'), /^act$/),
      section(t('Hints'), /^hint /, true), element('h3', {}, t('A solution')), element('pre', {}, solution),
      section(t('What you see'), /^stop /, true), section(t('Explanation'), /^(explain|real|source)$/),
      section(t('Go further'), /^vary$/)),
    foot(done(), button(t('Print'), () => print())));
  }

  return { quiz, results, transcript };
};
