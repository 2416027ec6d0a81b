// Takes a teacher through a set of exercises. Each question is a walkthrough, which a class turns into a poll, so all
// that is left to do here is to open the next one.
import { main } from '../nodes.js';
import { button, element } from '../site/elements.js';
import { openExercise } from './pending.js';

/**
 * @typedef {object} Classroom what the bar needs from class.js
 * @property {() => boolean} isTeaching
 * @property {() => void} open starts a class
 * @property {(box: HTMLElement, ...nodes: unknown[]) => void} fill
 */

/**
 * @param {import('./question.js').Host} host
 * @param {(id: string) => HTMLElement} part
 * @param {Classroom} classroom
 */
export function ExerciseBar(host, part, classroom) {
  const t = host.translate;
  const summary = element('div', { className: 'agenda-step', role: 'status' });
  const [task, arrows] = ['task', 'arrows'].map(name => element('div', { className: 'agenda-' + name }));
  const bar = element('section', { className: 'agenda', hidden: true }, summary, task, arrows);

  /**
   * Opens a neighboring question, and reports whether an exercise is open at all.
   * @param {number} by
   */
  function move(by) {
    const now = openExercise(), link = now?.links[now.index + by];
    if (link) location.hash = link + (location.hash.split('&').includes('present') ? '&present' : '');
    return Boolean(now);
  }

  function show() {
    const now = openExercise();
    bar.hidden = !now;
    if (!now) return;

    const { index, links, set } = now;
    bar.setAttribute('aria-label', t('Raft exercises'));
    const href = Reflect.get(host, 'pageURL')('exercises/' + set);
    classroom.fill(summary, element('b', {}, t('Exercise %d of %d', index + 1, links.length)), ' ',
      element('span', {}, element('a', { href }, t('Back to the set'))));
    const isUnasked = Reflect.get(host, 'slide')?.step === 0;
    classroom.fill(task, classroom.isTeaching()
      ? isUnasked && button(t('Ask this question'), () => host.perform('lesson on'), main)
      : button(t('Open a class'), classroom.open, main));
    classroom.fill(arrows,
      button(t('Previous exercise'), () => move(-1), { ariaDisabled: index === 0 ? 'true' : null }),
      button(t('Next exercise'), () => move(1), { ariaDisabled: index + 1 === links.length ? 'true' : null }));
  }

  part('bars').append(bar);
  // From one unasked question to the next, nothing else changes for the class.
  addEventListener('hashchange', show, { signal: host.signal });
  return { show, move };
}
