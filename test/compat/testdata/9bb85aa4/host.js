// The script of host.html. Each step resolves when what docs/embedding.md promises has happened, and rejects otherwise.
'use strict';
const element = id => document.getElementById(id);
const inside = id => element(id).shadowRoot.querySelector('iframe').contentDocument;
const events = [], plainPorts = [];
for (const kind of ['ready', 'elected', 'committed', 'watched', 'compacted', 'started', 'crashed', 'violation', 'goal',
  'play', 'pause', 'time', 'ended', 'select', 'linkchange', 'error', 'resize']) {
  addEventListener('etcdscope:' + kind, e => events.push({ ...e.detail, id: e.target.id, kind }));
}
addEventListener('message', e => {
  if (e.source === element('plain').contentWindow && e.data.type === 'ready') plainPorts.push(e.ports[0]);
});

const count = (id, kind) => events.filter(e => e.id === id && e.kind === kind).length;

async function until(what, condition) {
  window.waitingFor = what;
  while (!await condition()) await new Promise(resolve => setTimeout(resolve, 20));
}

function check(what, holds) {
  if (!holds) throw new Error(what);
}

const fired = (id, kind, test = () => true) =>
  until(`${kind} from ${id}`, () => events.some(e => e.id === id && e.kind === kind && test(e)));

window.steps = {
  async attributes() {
    await fired('driven', 'ready');
    const driven = element('driven');
    await driven.pause(); // Requests are carried out in order, so the attributes have been applied after this one.
    const state = await driven.getState(), page = inside('driven');
    for (const key of ['at', 'end', 'playing', 'leader', 'summary', 'members', 'marks', 'selected', 'link']) {
      check('state.' + key, key in state);
    }
    for (const key of ['name', 'up', 'role', 'term', 'commit', 'revision']) {
      check('member.' + key, key in state.members[0]);
    }
    check('nodes', state.members.length === 5);
    check('at', state.at > 0);
    check('run and seed', /preset=article&seed=8/.test(await driven.getLink()));
    check('height', driven.offsetHeight === 600);
    check('title', driven.shadowRoot.querySelector('iframe').title === 'Five members');
    check('theme', page.body.dataset.theme === 'projector');
    check('panels', page.querySelectorAll('[role=tab]').length === 1);
    const shown = selector => [...page.querySelectorAll(selector)].some(e => e.checkVisibility());
    check('actions', shown('[data-a="target crash"]') && !shown('[data-a=splitter]'));
    check('allow-links', !shown('a[href]:not(.skip)'));
    await until('lang', () => page.body.textContent.includes('Chia sẻ'));
  },

  async methods() {
    const driven = element('driven'), at = async () => (await driven.getState()).at;
    await driven.setLang('en');
    await until('setLang', () => !inside('driven').body.textContent.includes('Chia sẻ'));
    await driven.setTheme('dark');
    check('setTheme', inside('driven').body.dataset.theme === 'dark');
    await driven.setPanels('log keys');
    check('setPanels', inside('driven').querySelectorAll('[role=tab]').length === 2);
    await driven.speed('adaptive');
    await driven.speed(2);
    await driven.seek(1000);
    check('seek', await at() === 1000);
    await driven.step(3);
    check('step', await at() > 1000);
    let now = 1100;
    for (const line of ['watch color --client c2', 'put color red', 'compaction 2', 'crash n3', 'restart n3']) {
      await driven.do(line);
      await driven.seek(`${now += 1000}ms`);
    }
    await driven.seek('mark:crash');
    check('seek to a mark', await at() === 4100);
    await driven.play();
    await driven.pause();
    check('do rejects a mistake', await driven.do('crash n9').then(() => false, e => e.message.includes('n9')));
    check('getTrace', JSON.parse((await driven.getTrace()).split('\n')[0]).format === 'etcdscope journal');
    check('exportImage svg', (await (await driven.exportImage('svg')).text()).startsWith('<svg'));
    check('exportImage png', (await driven.exportImage('png')).type === 'image/png');
    await driven.reset(9);
    check('reset', (await driven.getLink()).includes('seed=9'));
    await driven.open('#v=1&members=3&t=1000&select=n2');
    check('open', (await driven.getState()).selected === 'n2');
  },

  async events() {
    await fired('driven', 'elected', e => e.number > 1 && /^n\d$/.test(e.where) && e.at > 0);
    await fired('driven', 'committed', e => e.number === 2 && e.text.includes('color'));
    await fired('driven', 'watched', e => e.number === 2 && e.where === 'c2');
    await fired('driven', 'compacted', e => e.number === 2);
    await fired('driven', 'crashed', e => e.where === 'n3');
    await fired('driven', 'started', e => e.where === 'n3');
    await fired('driven', 'select', e => e.text === 'n2');
    await fired('driven', 'linkchange', e => e.text.includes('put+color+red'));
    await fired('driven', 'resize', e => e.height > 0);
    for (const kind of ['goal', 'play', 'pause', 'time']) await fired('driven', kind);
    // Without the election restriction, a member that lacks a committed entry becomes the leader.
    await element('driven').open('#v=1&members=3&clients=1&preset=article&seed=6&off=election-restriction&t=1000&a=' +
      '1232964+put+color+red+--endpoint+n3;1262912+split+n3,c1+%7C+n1,n2;2413447+split+n1,c1+%7C+n2,n3');
    await element('driven').seek('5s');
    await fired('driven', 'violation', e => e.text.startsWith('leader-completeness'));
    element('driven').setAttribute('speed', 'fast');
    await fired('driven', 'error', e => e.text.length > 0);
  },

  async playback() {
    const player = element('player'), button = player.shadowRoot.querySelector('button');
    check('load=click and label', !player.shadowRoot.querySelector('iframe') && button.textContent.includes('Watch a'));
    button.click();
    await fired('player', 'pause', e => e.at > 0); // autoplay, then pause-on-markers
    check('scenario', (await player.getLink()).includes('/pods/pod1'));
    check('controls=none', !inside('player').querySelector('footer').checkVisibility());
    player.removeAttribute('pause-on-markers');
    await until('loop', () => count('player', 'ended') > 1);
    await player.pause();
  },

  async lesson() {
    await fired('course', 'ready');
    await until('the question', () => inside('course').querySelector('.question'));
    check('controls=basic', inside('course').querySelector('footer').checkVisibility() &&
      !inside('course').querySelector('#console').checkVisibility());
  },

  async plainFrame() {
    await until('the plain frame', () => plainPorts.length === 1);
    element('plain').contentWindow.postMessage({ 'etcd-scope': 1, type: 'hello' }, '*');
    await until('an answer to hello', () => plainPorts.length === 2);
    const answers = new Map(), port = plainPorts[1];
    port.onmessage = ({ data }) => answers.set(data.id, data);
    port.postMessage({ id: 1, type: 'seek', value: 500 });
    await until('an answer to seek', () => answers.get(1)?.ok);
    port.postMessage({ id: 2, type: 'state' });
    port.postMessage({ id: 3, type: 'seek', value: -1 });
    await until('the state', () => answers.get(2)?.value.at === 500);
    await until('a refusal', () => answers.get(3)?.ok === false && answers.get(3).error);
  },
};
