// What the scripts share that come later and have dialogs of their own: class.js, learn.js, own-lessons.js.
import { button, element, flatten } from './site/elements.js';

export const main = { className: 'primary' };
export const field = (label, set) =>
  element('label', { className: 'field' }, label, element('input', { type: 'text', ...set }));
export const foot = (...buttons) => element('div', { className: 'foot' }, buttons);
export const note = text => element('p', { className: 'note' }, text);

// A form that hands over what was written in it.
export const form = (done, ...kids) => element('form', { onsubmit: e => {
  e.preventDefault();
  done(new FormData(e.target));
} }, kids);

// A link with a button that copies it.
export function linkbox(t, link) {
  const input = element('input', { type: 'text', readOnly: true, defaultValue: link, ariaLabel: t('Link') });
  return element('div', { className: 'linkbox' }, input, button(t('Copy'), pressed => {
    input.select(); // where the browser does not let a page copy, the person can
    const copied = () => { pressed.textContent = t('Copied'); };
    if (navigator.clipboard) navigator.clipboard.writeText(link).then(copied, () => {});
    else if (document.execCommand('copy')) copied(); // a plain-HTTP origin has no navigator.clipboard
  }));
}

// One dialog of a page, with what it is for at the moment. Unless a button wants the focus its heading gets it: what
// had it may be gone.
export function Dialog(part, name) {
  const id = `${part('app').id}-h-${name}`, front = element('dialog', { 'aria-labelledby': id, 'data-of': name });
  part('app').firstElementChild.append(front);
  function dialog(title, ...nodes) {
    front.replaceChildren(element('h2', { id, tabIndex: -1 }, title), ...flatten(nodes));
    if (!front.open) front.showModal();
    (front.querySelector('[autofocus]') || front.firstChild).focus();
    if (front.querySelector('.foot [autofocus]')) front.scrollTop = 0; // Focusing it has scrolled to the end.
  }
  return { dialog, close: () => front.close() };
}

// What a page remembers, under the names that web/page uses. Where it may not, it lasts as long as the page.
export function Storage(host) {
  const here = new Map(), key = name => ['etcdscope', host.name, name].filter(Boolean).join('.');
  const stored = use => { try { return host.storage && use(localStorage); } catch { return ''; } };
  return {
    remembered: name => here.get(name) ?? (stored(s => s.getItem(key(name))) || ''),
    remember: (name, text) => {
      here.set(name, text);
      stored(s => text ? s.setItem(key(name), text) : s.removeItem(key(name)));
    },
  };
}

// The parts of a text in the format txtar, by their names; that of the first is "".
export function parts(text) {
  const pieces = ['', ...text.split(/^-- (.+) --\s*$/m)];
  return new Map(pieces.flatMap((name, i) => i % 2 ? [] : [[name, pieces[i + 1].trim()]]));
}
