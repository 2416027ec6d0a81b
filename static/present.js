// The presenter's view, for a projector: large, without what is still to come, moved by the keys of a clicker; and the
// teacher's notes, in a window that the projector does not show.
'use strict';
window.Presenter = (host, part) => {
  const remembered = what => { try { return localStorage.getItem('etcdscope.' + what); } catch { return null; } };
  const make = (tag, set, ...kids) => {
    const e = Object.assign(document.createElement(tag), set);
    e.append(...kids);
    return e;
  };
  const keys = make('p', { className: 'keys-now', hidden: true });
  const shortcuts = () => [['Page Down', host.translate('Next event')], ['Page Up', host.translate('Previous event')],
    ['Space', host.translate('Play or pause')], ['Esc', host.translate('Stop presenting')]];
  part('controls').append(keys);

  let theme; // that the page had before
  function present(on) {
    host.root.toggleAttribute('data-present', on);
    if (on) theme = host.root.dataset.theme;
    host.theme(on ? 'projector' : theme);
    keys.hidden = !on;
    keys.replaceChildren(...shortcuts().map(([key, text]) => make('span', {}, make('kbd', {}, key), ' ' + text)));
    // Where there is no full screen, it is as large as the window.
    if (on) document.documentElement.requestFullscreen?.().catch(() => {});
    else if (document.fullscreenElement) document.exitFullscreen();
  }
  document.addEventListener('fullscreenchange', () => {
    if (!document.fullscreenElement && !keys.hidden) present(false);
  }, { signal: host.signal });
  host.root.addEventListener('keydown', e => {
    if (e.key !== 'Escape' || keys.hidden || e.target.closest('dialog')) return;
    e.stopImmediatePropagation();
    present(false);
  }, true);

  // more gives what else the teacher wants to see, as text.
  function notes(more) {
    const w = window.open('', 'etcdscope-notes', 'popup,width=480,height=640');
    if (!w) return; // the browser says that it has kept a window from opening
    const now = make('p'), also = make('p');
    const text = make('textarea', { ariaLabel: host.translate('Notes'), value: remembered('notes') || '',
      placeholder: host.translate('Your notes. Only you can see this window.') });
    text.oninput = () => {
      try { localStorage.setItem('etcdscope.notes', text.value); } catch { /* they last as long as the window */ }
    };
    w.document.title = host.translate('Notes · etcdscope');
    w.document.head.replaceChildren(...[...document.querySelectorAll('link[rel=stylesheet],style')].map(e => {
      const copy = e.cloneNode(true);
      if (e.href) copy.href = e.href; // with the address: the window has none
      return copy;
    }));
    w.document.body.className = 'etcdscope notes';
    w.document.body.replaceChildren(now, also, text);
    w.onkeydown = e => {
      const step = { PageDown: 'jump 1', PageUp: 'jump -1' }[e.key];
      if (!step) return;
      e.preventDefault();
      host.perform(step);
    };
    const timer = setInterval(() => {
      if (w.closed || host.signal.aborted) return clearInterval(timer);
      now.textContent = part('transport').querySelector('.time').textContent + ': ' +
        part('caption').querySelector('.say p').textContent;
      also.textContent = more();
    }, 300);
  }
  return { present, notes, remembered };
};
