// The field for typing commands. A command with a mistake stays in it.
import { button, element, find } from '../site/elements.js';
import { pageURL } from '../site/files.js';
import { t } from '../tools/language.js';
import { type } from './acting.js';
import { completionsOf } from './engine.js';
import { report } from './notice.js';
import { fit, onEnter } from './parts.js';

const completionsMost = 10;
const prompt = /** @type {HTMLTextAreaElement} */ (find('prompt'));
const problem = find('prompt-problem');
const completions = find('completions');

/** @param {string} text */
function enter(text) {
  prompt.value = text;
  fit(prompt);
  completions.replaceChildren();
}

async function complete() {
  const line = prompt.value;
  const found = line && !line.includes('\n') ? await completionsOf(line) : [];
  if (line !== prompt.value) return;
  completions.replaceChildren(...found.slice(0, completionsMost).map(({ before, word, help }) => button(word, () => {
    enter(before + word + (/[={]$/.test(word) ? '' : ' '));
    prompt.focus();
    complete().catch(report);
  }, { title: help })));
}

onEnter(prompt, async () => {
  const text = prompt.value;
  if (!text.trim()) return;
  enter('');
  if (/^\s*help\b/.test(text)) {
    const link = element('a', { href: pageURL('docs/commands.html'), target: '_blank' }, t('List all commands'));
    completions.append(t('Type an etcdctl or kubectl command, or a fault such as “crash n1”.'), ' ', link);
    return;
  }

  try {
    await type(text.replace(/^\$ /gm, ''));
  } catch (error) {
    enter([text, prompt.value].filter(Boolean).join('\n'));
    problem.textContent = /** @type {Error} */ (error).message;
  }
});

prompt.addEventListener('input', () => {
  problem.textContent = '';
  fit(prompt);
  complete().catch(report);
});

prompt.addEventListener('keydown', event => {
  const offered = completions.querySelectorAll('button');
  if (event.key !== 'Tab' || event.shiftKey || offered.length !== 1) return;
  event.preventDefault();
  offered[0].click();
});

find('to-caption').addEventListener('click', () => {
  find('steps-tab').click();
  /** @type {HTMLElement | null} */ (document.querySelector('.caption-field textarea'))?.focus();
});
