// Calls the methods of <etcd-scope> as a page might, and notes what comes of each. embed.json has the notes of e9c03cfa.
window.observe = async attributes => {
  const element = document.createElement('etcd-scope'), notes = [], events = [];
  for (const [name, value] of Object.entries(attributes)) element.setAttribute(name, value);
  for (const kind of ['elected', 'committed', 'watched', 'compacted', 'started', 'crashed']) {
    element.addEventListener('etcdscope:' + kind, e => events.push(`${kind} ${e.detail.where} ${e.detail.number}`));
  }
  document.body.prepend(element);
  await new Promise(done => element.addEventListener('etcdscope:ready', done));
  await element.pause();
  let before = await element.getState();
  for (const [method, ...args] of [
    // A seek precedes each command, so that the run does not depend on how many frames the last one played for.
    ['seek', '2s'], ['do', 'put color red'], ['seek', '3s'], ['do', 'get color'], ['seek', '4s'],
    ['do', 'put color blue --prev-kv'], ['seek', '5s'], ['do', 'compaction 3'], ['seek', '6s'],
    ['do', 'get color --rev 3 -w fields | grep Version'], ['seek', '7s'], ['do', 'crash leader'], ['seek', '10s'],
    ['do', 'crash n9'], ['step', 5], ['step', -2], ['speed', 2], ['speed', -1], ['seek', 'mark:crash'], ['seek', 1000],
    ['do', 'put big --size 5000'], ['seek', '2s'], ['do', 'get big --print-value-only'],
    ['reset', 9], ['open', '#v=1&members=5&seed=2&t=1000000'],
  ]) {
    const result = await element[method](...args)
      .then(v => v?.length > 100 ? `${v.length} characters` : v, () => 'rejects');
    const state = await element.getState();
    notes.push(JSON.stringify([method, ...args]) + ' ' + JSON.stringify({
      result, time: Math.sign(state.at - before.at), playing: state.playing, leader: state.leader,
      up: state.members.filter(m => m.up).length, revision: Math.max(...state.members.map(m => m.revision)),
      events: method === 'do' ? undefined : events.splice(0),
    }));
    before = state;
  }
  element.remove();
  return notes.map(note => note.replaceAll('"', "'"));
};
