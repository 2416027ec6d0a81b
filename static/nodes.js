// What the scripts share that come later and have dialogs of their own: class.js, learn.js, own-lessons.js.
'use strict';
(() => {
  function el(tag, set, ...kids) {
    const e = document.createElement(tag);
    for (const [key, value] of Object.entries(set || {})) {
      if (key.startsWith('on')) e[key] = value;
      else if (value != null && value !== false) e.setAttribute(key, value === true ? '' : value);
    }
    e.append(...kids.flat(9).filter(kid => kid || kid === 0));
    return e;
  }
  const button = (text, onclick, set) => el('button', { type: 'button', onclick, ...set }, text);
  const main = { class: 'primary' };
  const field = (label, set) => el('label', { class: 'field' }, label, el('input', { type: 'text', ...set }));
  const foot = (...buttons) => el('div', { class: 'foot' }, buttons);
  const note = text => el('p', { class: 'note' }, text);

  // A form that hands over what was written in it.
  const form = (done, ...kids) => el('form', { onsubmit: e => {
    e.preventDefault();
    done(new FormData(e.target));
  } }, kids);

  // A link with a button that copies it.
  function linkbox(t, link) {
    const input = el('input', { type: 'text', readonly: true, value: link, 'aria-label': t('Link') });
    return el('div', { class: 'linkbox' }, input, button(t('Copy'), ({ target }) => {
      input.select(); // where the browser does not let a page copy, the person can
      const copied = () => { target.textContent = t('Copied'); };
      if (navigator.clipboard) navigator.clipboard.writeText(link).then(copied, () => {});
      else if (document.execCommand('copy')) copied(); // a plain-HTTP origin has no navigator.clipboard
    }));
  }

  // One dialog of a page, with what it is for at the moment. Unless a button wants the focus its heading gets it: what
  // had it may be gone.
  function Dialog(part, name) {
    const id = `${part('app').id}-h-${name}`, front = el('dialog', { 'aria-labelledby': id, 'data-of': name });
    part('app').firstElementChild.append(front);
    function dialog(title, ...nodes) {
      front.replaceChildren(el('h2', { id, tabindex: -1 }, title), ...nodes.flat(9).filter(Boolean));
      if (!front.open) front.showModal();
      (front.querySelector('[autofocus]') || front.firstChild).focus();
      if (front.querySelector('.foot [autofocus]')) front.scrollTop = 0; // Focusing it has scrolled to the end.
    }
    return { dialog, close: () => front.close() };
  }

  // What a page remembers, under the names that web/page uses. Where it may not, it lasts as long as the page.
  function Storage(host) {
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
  function parts(text) {
    const pieces = ['', ...text.split(/^-- (.+) --\s*$/m)];
    return new Map(pieces.flatMap((name, i) => i % 2 ? [] : [[name, pieces[i + 1].trim()]]));
  }

  window.Nodes = { el, button, main, field, foot, note, form, linkbox, parts, Dialog, Storage };
})();
