// Holds random classes for TestClassLosesNothing: interleave.mjs STATIC SEED CLASSES
import assert from 'node:assert/strict';

import { Network } from './network.mjs';
import { Browser, settled } from './page.mjs';

const { process } = globalThis; // Importing it would make standard input non-blocking.
const steps = 90;
const studentLink = '#class=AAAAA', teacherLink = studentLink + '&key=teacher';
const options = ['a', 'b', 'c'];
const checked = { commands: 0, answers: 0, runs: 0, lessons: 0 };

/** Returns a seeded generator of numbers in [0, 1). It is mulberry32. */
const generator = seed => () => {
  let x = seed = seed + 0x6D2B79F5 | 0;
  x = Math.imul(x ^ x >>> 15, x | 1);
  x ^= x + Math.imul(x ^ x >>> 7, x | 61);
  return ((x ^ x >>> 14) >>> 0) / 2 ** 32;
};

class Class {
  log = [];
  // What the people have done, which is all that the checks know.
  commands = [{ run: [] }]; // each of the teacher's commands, with the run that it led to and the tab that has it
  storedCommand = 0;
  questions = new Map(); // for each question and student: the choices that may count, and whether one has to
  lessons = new Map(); // for each lesson, the students who have finished it
  runs = [];

  constructor(seed) {
    this.random = generator(seed);
    this.network = new Network(commands => {
      const last = Number(commands.at(-1)?.Text ?? 0);
      assert(last >= this.storedCommand, `the class's run went back from command ${this.storedCommand} to ${last}`);
      this.storedCommand = last;
    });
    const browsers = (...names) => names.map(name => new Browser(name, this.network, this.random));
    this.teachers = browsers('laptop', 'phone');
    this.students = browsers('Ann', 'Bob', 'Chi');
    this.everyone = [...this.teachers, ...this.students];
    // Each class favors other actions, so that long waits and bursts of one kind of fault both occur.
    for (const action of [this.teacherActions, this.studentActions, this.mishaps].flatMap(Object.values)) {
      action[0] *= this.pick([1, 1, 4]);
    }
  }

  pick(list) { return list[Math.floor(this.random() * list.length)]; }

  /** Picks an open tab of one of the browsers. */
  tabOf(browsers) { return this.pick(browsers.flatMap(browser => browser.tabs)); }

  note(tab, text) { this.log.push(`${tab.browser.name}, tab ${tab.browser.tabs.indexOf(tab) + 1}: ${text}`); }

  async open(browser, link = this.teachers.includes(browser) ? teacherLink : studentLink) {
    this.note(await browser.open(link), 'opens ' + (link || 'the home page'));
    await this.pass(300); // The page looks for a class in this browser first.
  }

  async pass(ms) {
    this.network.advance(ms);
    await settled();
  }

  // A tab that is closed or sent elsewhere cannot deliver its run anymore.
  abandon(tab) { for (const command of this.commands) if (command.tab === tab) command.tab = null; }

  teacherActions = {
    command: [6, tab => {
      const text = String(this.commands.length);
      if (!tab.page.follows && !tab.page.term) return; // It has not got the class's run yet.
      tab.page.command(text);
      this.commands.push({ run: tab.page.run, tab });
    }],
    ask: [4, ({ page }) => {
      const text = `Question ${this.questions.size}`;
      if (!page.press('Ask a question')) return;
      page.submit({ text, option: options });
      this.questions.set(text, new Map());
    }],
    sendLesson: [2, async ({ page }) => {
      const lesson = `L${this.lessons.size}`;
      if (!page.press('Send a lesson')) return;
      await settled();
      page.submit({ lesson });
      this.lessons.set(lesson, new Set());
    }],
    reveal: [1, ({ page }) => page.press('Show the answers')],
    closeQuestion: [1, ({ page }) => page.press('Close the question')],
    followLinkAgain: [1, tab => { this.abandon(tab); return tab.navigate(teacherLink); }],
    returnInNewTab: [1, async ({ browser }) => {
      await this.open(browser, '');
      const tab = browser.tabs.at(-1);
      if (!tab.page.press('Return to the class')) tab.close();
    }],
  };

  studentActions = {
    answer: [6, ({ page, browser }) => {
      const choice = Math.floor(this.random() * options.length), text = page.bar.querySelector('h2')?.textContent;
      // Nobody changes tabs faster than a message travels.
      for (const s of this.network.sockets) while (s.page.tab.browser === browser && s.up.length) s.up.shift()();
      if (!page.press(`${choice + 1}${options[choice]}`)) return;
      const answers = this.questions.get(text);
      answers.set(browser, { ...answers.get(browser), choices: [...answers.get(browser)?.choices ?? [], choice] });
    }],
    sendRun: [3, ({ page, browser }) => {
      page.press('Explore on my own');
      page.link = `#v=1&seed=${this.runs.length}`;
      if (this.runs.filter(run => run.name === browser.name).length === 8 || !page.press('Send my run')) return;
      page.submit({ name: browser.name });
      this.runs.push({ name: browser.name, link: page.link });
    }],
    studyLesson: [7, ({ page, browser, lesson: { taking, finished } }) => {
      if (taking && !finished) {
        page.showLesson({ taking, finished: taking });
        this.lessons.get(taking).add(browser.name);
      } else if (page.press('Start') || page.press('Sent lessons') && page.press('Start', page.dialog)) {
        page.submit({ name: browser.name });
      }
    }],
    backToClass: [1, ({ page }) => page.press('Back to the class')],
  };

  mishaps = {
    reload: [5, tab => tab.reload()],
    close: [2, tab => { this.abandon(tab); tab.close(this.random() < 0.3); }],
    goHome: [2, tab => { this.abandon(tab); return tab.navigate(''); }],
    secondTab: [2, ({ browser }) => browser.tabs.length < 2 && this.open(browser)],
    loseConnection: [3, ({ page }) => this.network.sockets.forEach(s => s.page === page && this.network.cut(s))],
    goOffline: [2, ({ browser }) => {
      browser.offline = true;
      this.network.sockets.forEach(s => s.page.tab.browser === browser && this.network.cut(s));
    }],
    crashServer: [1, () => this.network.crash()],
  };

  async act(tab, actions, name) {
    if (!tab) return;
    this.note(tab, name);
    await actions[name][1](tab);
    // Work is most at risk just after it was done.
    if (actions !== this.mishaps && tab.browser.tabs.includes(tab) && this.random() < 0.3) {
      await this.act(tab, this.mishaps, this.pick(Object.keys(this.mishaps)));
    }
  }

  async step() {
    const [actions, browsers] = this.pick([[this.teacherActions, this.teachers], [this.studentActions, this.students],
      [this.studentActions, this.students], [this.mishaps, this.everyone]]);
    const name = this.pick(Object.entries(actions).flatMap(([name, [weight]]) => Array(weight).fill(name)));
    await this.act(this.tabOf(browsers), actions, name);
    const browser = this.pick(this.everyone);
    if (this.random() < 0.5) browser.offline = false;
    if (this.random() < 0.4 && browser.tabs.length === 0) await this.open(browser);
    if (this.random() < 0.3) this.network.restart();
    await this.pass(1 + Math.floor(this.random() * 1500));
    for (let n = this.random() * 24; n > 1; n--) await this.deliver(0.15);
    this.noteCountedAnswers();
  }

  /** Delivers one message or advances a save, and reports whether there was anything to do. */
  async deliver(saving) {
    for (const browser of this.everyone) browser.fireStorageEvents();
    const queue = this.random() >= saving && this.pick(this.network.queues());
    if (!queue) return this.network.save();
    queue.shift()();
    await null; // The page's engine replies in a microtask.
    return true;
  }

  // An answer has to count once the student has been told that it does.
  noteCountedAnswers() {
    for (const { page, browser } of this.students.flatMap(student => student.tabs)) {
      const answer = this.questions.get(page.bar.querySelector('h2')?.textContent)?.get(browser);
      const [pressed] = page.bar.findAll(e => e.ariaPressed === 'true');
      const last = answer?.choices.at(-1);
      if (browser.tabs.length === 1 && page.bar.textContent.includes('Your answer is counted') &&
        pressed.textContent.startsWith(String(last + 1))) Object.assign(answer, { choices: [last], counts: true });
    }
  }

  async drain() {
    for (let round = 0; this.network.timers.size > 0 || round === 0; round++) {
      assert(round < 50, 'a page keeps retrying');
      await this.pass(15_000);
      for (let n = 0; await this.deliver(0); n++) assert(n < 10_000, 'the messages never end');
    }
  }

  /** Ends all faults, brings everyone back, and checks that they all see the teacher's latest run. */
  async recover() {
    this.log.push('everything works again');
    this.network.restart();
    for (const browser of this.everyone) {
      browser.offline = false;
      if (browser.tabs.length === 0) await this.open(browser);
    }
    await this.drain();
    const latest = this.commands.length - 1;
    if (this.commands[latest].tab) assert.equal(this.storedCommand, latest, "the teacher's last command is lost");
    for (const tab of this.everyone.flatMap(browser => browser.tabs)) {
      const { page, browser } = tab;
      if (page.bar.textContent.includes('Exploring on your own')) continue;
      assert.deepEqual(page.run, this.commands[this.storedCommand].run, `${browser.name} does not see the class's run`);
      checked.commands += page.run.length;
    }
    for (const student of this.students) { // A question that is still open has taken every answer.
      const { bar } = student.tabs[0].page, open = !bar.querySelector('progress');
      const answer = open && this.questions.get(bar.querySelector('h2')?.textContent)?.get(student);
      if (answer) Object.assign(answer, { choices: answer.choices.slice(-1), counts: true });
    }
  }

  /** Ends the class, and returns the rows of the CSV file that a third device downloads after a restart. */
  async results() {
    const { page } = this.tabOf(this.teachers);
    this.network.stored = () => {}; // A class that has ended does not keep the teacher's run.
    assert(page.press('Code') && page.press('End the class', page.dialog) && page.press('End the class', page.dialog));
    await this.drain();
    this.network.crash();
    this.network.restart();
    const desktop = new Browser('desktop', this.network, this.random);
    await this.open(desktop, teacherLink);
    await this.drain();
    const [{ page: last }] = desktop.tabs;
    assert(last.press('Download results'), 'there are no results');
    await settled();
    const [header, ...rows] = (await last.saved.text()).trim().split('\r\n')
      .map(line => line.replaceAll('"', '').split(','));
    return rows.map(row => Object.fromEntries(header.map((column, i) => [column, row[i]])));
  }

  check(rows) {
    const counts = text => rows.filter(row => row.question.startsWith(text)).map(row => Number(row.count));
    const names = link => rows.filter(row => row.link.endsWith('/' + link)).map(row => row.name).sort();
    for (const [text, answers] of this.questions) {
      const got = rows.filter(row => row.question === text).map(row => Number(row.count));
      assert.equal(got.length, options.length, `${text} has ${got.length} rows`);
      // Each student adds one to the count of one of their choices, or possibly nothing if none had to count.
      let possible = [options.map(() => 0)];
      for (const { choices, counts } of answers.values()) {
        possible = possible.flatMap(sums => [...new Set(choices), ...counts ? [] : [-1]]
          .map(choice => sums.map((sum, i) => sum + Number(i === choice))));
        checked.answers += Number(Boolean(counts));
      }
      assert(possible.some(sums => sums.join() === got.join()), `${text} counts ${got}, want ${possible.join(' or ')}`);
    }
    for (const [id, finishers] of this.lessons) {
      assert.deepEqual(counts(`#lesson/${id} `), [finishers.size, this.students.length - finishers.size],
        `finished and not finished of lesson ${id}`);
      assert.deepEqual(names(`#results=//${id}`), [...finishers].sort(), `the names for lesson ${id}`);
      checked.lessons += finishers.size;
    }
    for (const { name, link } of this.runs) assert.deepEqual(names(link), [name], `the run ${link}`);
    checked.runs += this.runs.length;
  }

  async hold() {
    // Ann has not joined yet, but an earlier release has left a run in her outbox.
    const run = { name: 'Ann', link: '#v=1&members=5' };
    this.students[0].localStorage.setItem('etcdscope.class.AAAAA.student', JSON.stringify({ code: 'AAAAA', key: 'ann',
      since: this.network.now, local: false, inUse: false, outbox: [{ ...run, kind: 'send', id: 'earlier' }] }));
    this.runs.push(run);
    for (const browser of [this.teachers[0], ...this.students.slice(1)]) await this.open(browser);
    await this.drain();
    await this.teacherActions.sendLesson[1](this.tabOf(this.teachers));
    for (let i = 1; i <= steps; i++) {
      await this.step();
      if (i % 15 > 0) continue;
      // The teacher now waits for these answers, so they have to count.
      for (const student of this.students) await this.act(this.tabOf([student]), this.studentActions, 'answer');
      await this.recover();
    }
    this.check(await this.results());
  }
}

const [first, count] = process.argv.slice(3).map(Number);
assert(Number.isSafeInteger(first) && count > 0, 'SEED and CLASSES must be numbers');
for (let seed = first; seed < first + count; seed++) {
  const held = new Class(seed);
  try {
    await held.hold();
  } catch (error) {
    console.error(`${held.log.join('\n')}\n\n${error.stack}\n\nTo reproduce this, run:\n` +
      `SEED=${seed} CLASSES=1 go test ./web/internal/ui/classroom -run TestClassLosesNothing`);
    process.exit(1);
  }
}
console.error('checked', checked);
assert(first !== 1 || count < 5 || Object.values(checked).every(n => n > 0), 'the default classes check too little');
