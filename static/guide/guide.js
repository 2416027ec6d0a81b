// What a script adds to the guide: the theme switch, search, and copying commands and snippets. Pages are complete
// without it. It loads before the page is painted, so that a chosen theme does not flash.
'use strict';
(() => {
  const root = document.documentElement;
  const site = new URL('.', /** @type {HTMLScriptElement} */ (document.currentScript).src);
  const themeKey = 'etcdscope.theme'; // shared with the simulator

  try {
    const theme = localStorage.getItem(themeKey);
    if (theme) root.dataset.theme = theme;
  } catch { /* Storage is blocked, so the system's theme applies. */ }

  function switchTheme() {
    const { theme } = root.dataset;
    const dark = theme ? theme === 'dark' : matchMedia('(prefers-color-scheme: dark)').matches;
    root.dataset.theme = dark ? 'light' : 'dark';
    try {
      localStorage.setItem(themeKey, root.dataset.theme);
    } catch { /* The choice then lasts for this page. */ }
  }

  /** @type {Promise<void> | undefined} */
  let searchReady;

  // The dialog opens at once, so that nothing typed is lost while its code and the index load.
  function openSearch() {
    const dialog = /** @type {HTMLDialogElement} */ (document.getElementById('search'));
    if (!dialog.open) dialog.showModal();
    dialog.querySelector('input')?.select();
    searchReady ??= import(new URL('guide-search.js', site).href).then(search => search.attach(dialog)).catch(() => {
      searchReady = undefined;
      const reload = document.createElement('button');
      reload.className = 'g-button';
      reload.textContent = dialog.dataset.reload ?? '';
      reload.onclick = () => location.reload();
      dialog.querySelector('[role=status]')?.replaceChildren(dialog.dataset.failed ?? '', ' ', reload);
    });
  }

  /** @param {HTMLElement} button */
  async function copySnippet(button) {
    const code = button.parentElement?.querySelector('code');
    if (!code) return;
    getSelection()?.selectAllChildren(code);
    try {
      await navigator.clipboard.writeText(code.textContent ?? '');
    } catch {
      return; // Plain HTTP has no clipboard. The snippet is selected, ready for Ctrl+C.
    }
    const label = button.dataset.label ??= button.textContent ?? '';
    button.textContent = button.dataset.done ?? '';
    const restore = () => { button.textContent = label; };
    button.addEventListener('blur', restore, { once: true });
    button.parentElement?.addEventListener('toggle', restore, { once: true });
  }

  /**
   * Stands in for popovers where a browser has none.
   * @param {Element} clicked
   */
  function togglePopovers(clicked) {
    if ('popover' in HTMLElement.prototype) return;
    const toggled = clicked.closest('[popovertarget]')?.getAttribute('popovertarget');
    for (const popover of document.querySelectorAll('[popover]')) {
      if (popover.id === toggled) popover.classList.toggle('g-open');
      else if (!popover.contains(clicked)) popover.classList.remove('g-open');
    }
  }

  document.addEventListener('click', ({ target }) => {
    if (!(target instanceof Element)) return;
    if (target.closest('a')) root.classList.remove('g-arriving');
    togglePopovers(target);
    if (target.closest('#switch-theme')) switchTheme();
    if (target.closest('#open-search')) openSearch();
    if (target instanceof HTMLElement && target.matches('.g-copy')) copySnippet(target);
  });

  document.addEventListener('keydown', event => {
    if (event.key === 'Escape') togglePopovers(root);
    const [target] = event.composedPath();
    const typing = target instanceof Element && target.matches('input, textarea');
    if (event.ctrlKey || event.metaKey ? event.key !== 'k' : event.key !== '/' || typing) return;
    event.preventDefault();
    openSearch();
  });

  // Laying out a whole chapter at once would block a phone, so what is out of sight follows a few blocks per frame.
  // Scrolling to an anchor or to an earlier position needs every block's real height from the start.
  const [visit] = /** @type {PerformanceNavigationTiming[]} */ (performance.getEntriesByType('navigation'));
  root.classList.toggle('g-arriving', !location.hash && visit?.type === 'navigate');

  // The root keeps its class afterward, because removing it would restyle the whole page.
  async function layOutTheRest() {
    const blocks = [...document.querySelectorAll('.g-arriving .g-text > *')];
    while (blocks.length > 0) {
      await new Promise(requestAnimationFrame);
      for (const block of blocks.splice(0, 2)) block.classList.add('g-arrived');
    }
  }

  // A URL such as recipes.html#restore stands for that recipe's own page.
  function forward() {
    const link = document.getElementById(location.hash.slice(1));
    if (link instanceof HTMLAnchorElement && link.matches('.g-forward')) location.replace(link.href);
  }

  addEventListener('hashchange', forward);

  document.addEventListener('DOMContentLoaded', () => {
    forward();
    layOutTheRest();
    const home = document.body.dataset.home ?? site.href; // A server writes its public URL there.
    for (const host of document.querySelectorAll('.g-host')) host.textContent = home;
  });
})();
