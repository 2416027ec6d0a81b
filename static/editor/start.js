// Where a walkthrough starts from.
import { call } from '../figure/worker.js';
import { find } from '../tools/elements.js';

/**
 * Returns the script that a fragment names, and the step to select. It returns undefined for the start screen.
 * @param {string} fragment
 * @returns {Promise<{script: string, step: number} | undefined>}
 */
export async function sourceOf(fragment) {
  if (fragment.startsWith('#walkthrough=')) return call('readLink', { fragment });
  if (fragment !== '#new') return undefined;
  return { script: 'config preset=etcd members=3\nsay {leader} leads a cluster of 3 members.\n\nstep New step\n', step: 1 };
}

export function showStart() {
  find('start-blank').onclick = () => location.assign('#new');
}
