// Loads the features that few visitors need when one is first used.
import { hasClass } from '../class/pending.js';

/** @typedef {import('./host.js').Host} Host */
/** @typedef {import('./screen.js').Screen} Screen */

/**
 * @param {Host} host
 * @param {Screen} screen
 */
export async function loadOwnLessons(host, screen) {
  const { createOwnLessons } = await import('./own-lessons.js');
  host.ownLessons ??= createOwnLessons(host, screen.part);
  return host.ownLessons;
}

/**
 * @param {Host} host
 * @param {Screen} screen
 */
async function loadQuiz(host, screen) {
  await import('../learn.js');
  host.learn ??= Reflect.get(window, 'Learn')(host, screen.part);
  return host.learn;
}

/**
 * @param {Host} host
 * @param {Screen} screen
 */
async function loadHandover(host, screen) {
  const { offerInspector } = await import('../snapshot/handover.js');
  return { snapshot: (/** @type {File} */ file) => offerInspector(file, screen.part('page'), host.translate) };
}

/** @param {Host} host */
async function loadRecordings(host) {
  const { createRecordings } = await import('./recording.js');
  host.recordings ??= createRecordings(host);
  return host.recordings;
}

/** @type {Record<string, (host: Host, screen: Screen) => Promise<any>>} */
const loaders = { edit: loadOwnLessons, own: loadOwnLessons, snapshot: loadHandover,
  cluster: loadRecordings, send: loadRecordings, recording: loadRecordings };

/**
 * @param {Host} host
 * @param {Screen} screen
 * @param {'cluster' | 'files' | 'own' | 'quiz' | 'recording' | 'results' | 'send' | 'snapshot' | 'transcript'} name
 * @param {...(string | File)} args
 */
export async function openExtra(host, screen, name, ...args) {
  const load = loaders[name] ?? loadQuiz;
  try {
    await host.spoken;
    const feature = await load(host, screen);
    await feature[name](...args);
  } catch (error) {
    if (name === 'cluster') host.noCluster(); // The page has waited for it, and now shows the example.
    const { message } = /** @type {Error} */ (error);
    const isOurSentence = message.endsWith('.') && !(error instanceof TypeError);
    const problem = isOurSentence ? message
      : host.translate('Loading failed (%s). Check your connection, then reload the page.', message);
    host.perform('warn ' + await screen.whyNotLoaded(problem));
  }
}

/**
 * @param {Host} host
 * @param {Screen} screen
 * @returns {Promise<import('../class/classroom.js').Classroom | undefined>}
 */
export function loadClass(host, screen) {
  async function failed() {
    host.attends = undefined;
    const problem = host.translate('The class could not be loaded. Check your connection, then reload the page.');
    host.perform('warn ' + await screen.whyNotLoaded(problem));
  }
  host.attends ??= import('../class/classroom.js').then(module => module.createClassroom(host, screen.part), failed);
  return host.attends;
}

/**
 * Loads the class as soon as there is one to join or resume.
 * @param {Host} host
 * @param {Screen} screen
 */
export function watchForClass(host, screen) {
  const check = () => hasClass() && loadClass(host, screen);
  for (const type of ['hashchange', 'pageshow']) addEventListener(type, check, { signal: screen.signal });
  check();
}
