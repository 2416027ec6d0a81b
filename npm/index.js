/* global customElements, document */

/** @type {Promise<void> | undefined} */
let loading;

/**
 * Defines the <etcd-scope> element. It does nothing on a server.
 * @param {string | URL} site where the files written by etcdscope-copy are published, such as "/etcdscope/"
 * @returns {Promise<void>}
 */
export function define(site) {
  if (typeof document === 'undefined' || customElements.get('etcd-scope')) return Promise.resolve();
  // The element finds the simulator next to its own script, so it is loaded from the site and not bundled.
  return loading ??= new Promise((resolve, reject) => {
    const script = document.createElement('script');
    script.src = String(site).replace(/\/?$/, '/etcd-scope.js');
    script.onload = () => resolve();
    script.onerror = () => {
      loading = undefined;
      reject(new Error(`Could not load ${script.src}. Did you run etcdscope-copy?`));
    };
    document.head.append(script);
  });
}
