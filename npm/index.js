/* global customElements, document */

/** @type {Map<string, Promise<void>>} by the script's name */
const loading = new Map();

/**
 * Each script finds the simulator next to itself, so it is loaded from the site and not bundled.
 * @param {string | URL} site
 * @param {string} name
 * @param {Record<string, string | undefined>} settings
 * @returns {Promise<void>}
 */
function load(site, name, settings) {
  const loaded = loading.get(name) ?? new Promise((resolve, reject) => {
    const script = document.createElement('script');
    script.src = String(site).replace(/\/?$/, '/' + name);
    for (const [setting, value] of Object.entries(settings)) {
      if (value !== undefined) script.setAttribute('data-etcd-' + setting, value);
    }
    script.onload = () => resolve();
    script.onerror = () => {
      loading.delete(name);
      reject(new Error(`Could not load ${script.src}. Did you run etcdscope-copy?`));
    };
    document.head.append(script);
  });
  loading.set(name, loaded);
  return loaded;
}

/**
 * Defines the <etcd-scope> element. It does nothing on a server.
 * @param {string | URL} site where the files written by etcdscope-copy are published, such as "/etcdscope/"
 * @returns {Promise<void>}
 */
export function define(site) {
  if (typeof document === 'undefined' || customElements.get('etcd-scope')) return Promise.resolve();
  return load(site, 'etcd-scope.js', {});
}

/**
 * Adds Run to the etcd commands in the code blocks of this page, and of those that follow it without a reload. It does
 * nothing on a server.
 * @param {string | URL} site where the files written by etcdscope-copy are published, such as "/etcdscope/"
 * @param {Record<string, string | undefined>} [settings] the script tag's attributes, without "data-etcd-"
 * @returns {Promise<void>}
 */
export function addRunButtons(site, settings = {}) {
  if (typeof document === 'undefined') return Promise.resolve();
  return load(site, 'etcd-run.js', settings);
}
