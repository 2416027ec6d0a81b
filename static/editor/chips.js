// The commands, the view and the highlights of the selected step.
import { button, element } from '../site/elements.js';
import { t } from '../tools/language.js';
import { chooseFrom } from '../walkthrough/menu.js';
import { draft, edit } from './draft.js';
import { fit, iconButton, onEnter, textArea } from './parts.js';
import { revealTag } from './reveal.js';

/**
 * @param {Node} content
 * @param {import('./engine.js').Edit} removal
 */
function chip(content, removal) {
  const remove = iconButton('×', t('Remove %s', content.textContent), () => edit(removal));
  return element('span', { className: 'step-chip' }, content, remove);
}

/**
 * Puts a field in the place of a command's chip.
 * @param {HTMLElement} opener
 * @param {number} index
 */
function retype(opener, index) {
  const closed = /** @type {HTMLElement} */ (opener.parentElement);
  const { step } = draft;
  const problem = element('p', { className: 'step-mistake', role: 'alert' });
  const area = textArea(t('Command'), () => problem.replaceChildren());
  const form = element('div', { className: 'command-form' }, area, problem);
  Object.assign(area, { value: opener.textContent, spellcheck: false, autocapitalize: 'off' });

  let submitted = area.value;
  const close = () => {
    submitted = area.value;
    form.replaceWith(closed);
    opener.focus();
  };
  const submit = async () => {
    if (area.value === submitted) return;
    submitted = area.value;
    await draft.edit({ verb: 'retype', step, index, text: area.value })
      .catch(error => { problem.textContent = error.message; });
  };
  const finish = () => area.value.trim() === opener.textContent ? close() : submit();

  const links = element('div', { className: 'step-links' }, button(t('Done'), finish, { className: 'link' }));
  if (index > 0) links.append(button(t('Move earlier'), () => edit({ verb: 'earlier', index }), { className: 'link' }));
  form.append(links);
  onEnter(area, finish);
  area.addEventListener('blur', submit);
  area.addEventListener('keydown', event => event.key === 'Escape' && close());

  closed.replaceWith(form);
  fit(area);
  area.focus();
}

/**
 * @param {Element} anchor
 * @param {number} index
 * @param {string} command
 */
async function chooseWait(anchor, index, command) {
  const items = ['1ms', '100ms', '1s', '15s'].map(label => ({ label, group: t('Instead, go on after') }));
  const item = await chooseFrom(anchor, items);
  if (item) edit({ verb: 'retype', index, text: `${command}\nrun ${item.label}` });
}

/**
 * Adds to the chips what running the step has shown.
 * @param {Element} chips
 * @param {import('./engine.js').Step} step
 */
export function markChips(chips, { statements, mistake, outcome }) {
  for (const [i, { line }] of statements.entries()) {
    chips.children[i].classList.toggle('broken', line === mistake?.line);
    const wait = chips.children[i].querySelector('.chip-wait');
    if (!wait || !outcome) continue;
    wait.toggleAttribute('hidden', !outcome.waits[i]);
    wait.textContent = t('plays for %s', outcome.waits[i]);
  }
}

/** @param {import('./engine.js').Step} step */
export function chipsOf(step) {
  const chips = step.statements.map(({ text }, index) => {
    const opener = button(text, pressed => retype(pressed, index), { title: t('Change this command') });
    const made = chip(opener, { verb: 'retype', index, text: '' });
    opener.after(button('', anchor => chooseWait(anchor, index, text), { className: 'chip-wait', hidden: true }));
    return made;
  });
  if (step.kind && step.view) chips.push(chip(element('small', {}, t('View: %s', step.viewName)), { verb: 'view' }));
  if (step.reveals) chips.push(chip(element('small', {}, revealTag(draft.step)), { verb: 'reveal' }));
  for (const target of step.points) {
    const text = step.points.filter(other => other !== target).join('\n');
    chips.push(chip(element('small', {}, t('Point at %s', target)), { verb: 'point', text }));
  }

  if (chips.length || !step.kind) return chips;
  return [element('p', { className: 'note' },
    t('Click a member in the picture, use the buttons below it, or type a command.'))];
}
