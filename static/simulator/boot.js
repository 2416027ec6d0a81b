// Makes a simulator of every element of the class etcdscope, including those that are added later. mount.js lists the
// attributes of such an element.
import { keepOffline } from '../site/update.js';
import { isMounted, mount, unmountRemoved } from './mount.js';

function mountAll() {
  for (const root of /** @type {NodeListOf<HTMLElement>} */ (document.querySelectorAll('.etcdscope'))) {
    if (!isMounted(root)) mount(root).then(keepOffline, () => {}); // The root shows why it failed.
  }
}

new MutationObserver(changes => {
  if (changes.every(({ target }) => target instanceof Element && target.closest('.etcdscope'))) return;
  unmountRemoved();
  mountAll();
}).observe(document, { childList: true, subtree: true });
if (!document.documentElement.hasAttribute('data-leaving')) mountAll();
