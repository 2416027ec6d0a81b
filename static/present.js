// The presenter's view, for a projector: large, without what is still to come, moved by the keys of a clicker; and the
// teacher's notes, in a window that the projector does not show.
import { element } from './site/elements.js';

window.Presenter = (host, part) => {
  const remembered = what => { try { return localStorage.getItem('etcdscope.' + what); } catch { return null; } };
  const presenting = () => host.root.hasAttribute('data-present');

  let stopped = () => {};
  const onStop = listener => { stopped = listener; };

  let theme; // that the page had before
  function present(on) {
    if (on === presenting()) return;
    host.root.toggleAttribute('data-present', on);
    host.root.removeAttribute('data-blank');
    if (on) theme = host.root.dataset.theme;
    host.theme(on ? 'projector' : theme);
    host.perform('presenting ' + on);
    part('stage').focus();
    if (host.site) {
      try { sessionStorage.setItem('etcdscope.presenting', on ? 'yes' : ''); } catch { /* A reload then ends it. */ }
    }
    // Where there is no full screen, it is as large as the window.
    if (on) document.documentElement.requestFullscreen?.().catch(() => {});
    else if (document.fullscreenElement) document.exitFullscreen();
    if (!on) stopped();
  }

  // A clicker's "blank" button sends B or a period. The next key or click only brings the slide back.
  function blank(e) {
    const asked = presenting() && ['.', 'b', 'B'].includes(e.key) && !e.ctrlKey && !e.metaKey && !e.altKey &&
      !e.target.closest('input, textarea, select, dialog') && remembered('letters') !== 'off';
    if (!asked && !host.root.hasAttribute('data-blank')) return;
    e.preventDefault();
    e.stopImmediatePropagation();
    host.root.toggleAttribute('data-blank');
  }
  host.root.addEventListener('keydown', blank, true);
  host.root.addEventListener('click', blank, true);

  // Browsers leave full screen when a window opens, which must not end the presentation.
  const leavingFullScreen = 2000; // ms
  let notesOpenedAt = -Infinity;

  // Esc closes a menu, a form or an explanation first. In full screen, the browser takes that key for itself.
  const hasOverlay = () => ['menu', 'sheet', 'why'].some(name => !part(name).hidden);
  document.addEventListener('fullscreenchange', () => {
    if (document.fullscreenElement || !presenting()) return;
    if (performance.now() - notesOpenedAt < leavingFullScreen) return;
    if (hasOverlay()) host.perform('close');
    else present(false);
  }, { signal: host.signal });
  host.root.addEventListener('keydown', e => {
    if (e.key !== 'Escape' || !presenting() || e.target.closest('dialog') || hasOverlay()) return;
    e.stopImmediatePropagation();
    present(false);
  }, true);

  // The notes are run by this page, so they say when it has gone. After a reload, it takes their window over again.
  const notesKey = 'etcdscope.notes-open';
  let timer = 0;
  let disconnectNotes = () => {};
  addEventListener('pagehide', () => disconnectNotes(), { signal: host.signal });
  host.signal.addEventListener('abort', () => disconnectNotes());

  function hadNotes() {
    try {
      const wasOpen = sessionStorage.getItem(notesKey);
      sessionStorage.removeItem(notesKey);
      return Boolean(wasOpen) && performance.getEntriesByType('navigation')[0]?.type === 'reload';
    } catch {
      return false;
    }
  }

  // more gives what else the teacher wants to see, as text.
  function notes(more) {
    notesOpenedAt = performance.now();
    const w = window.open('', 'etcdscope-notes', 'popup,width=480,height=640');
    if (!w) return; // the browser says that it has kept a window from opening
    const now = element('p'), also = element('p');
    const text = element('textarea', { ariaLabel: host.translate('Notes'), value: remembered('notes') || '',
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
      const step = { PageDown: 'click 1', PageUp: 'click -1' }[e.key];
      if (!step) return;
      e.preventDefault();
      host.perform(step);
    };
    const disconnected = host.translate('These notes are disconnected. Press Notes in the main window to reconnect.');
    disconnectNotes = () => {
      clearInterval(timer);
      if (w.closed) return;
      now.textContent = disconnected;
      also.textContent = '';
      text.readOnly = true; // Nothing would save it.
      try { sessionStorage.setItem(notesKey, 'yes'); } catch { /* The window says what to do. */ }
    };
    clearInterval(timer);
    timer = setInterval(() => {
      if (w.closed || host.signal.aborted) return clearInterval(timer);
      const time = part('transport').querySelector('.time');
      const beat = part('story').querySelector('.chapter:not(.at-outcome) .current b, .story-outcome p');
      now.textContent = time && beat ? `${time.textContent}: ${beat.textContent}` : '';
      also.textContent = more();
    }, 300);
  }
  return { present, onStop, notes, hadNotes, remembered };
};
