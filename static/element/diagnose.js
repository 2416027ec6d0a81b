// Why the engine did not load on another site. Browsers hide the reason from scripts, so this tries what it needs.
import { fileURL } from '../site/files.js';

export const outdated = 'It has been updated since this page was opened.';

/** @type {Set<string>} the directives of the page's content security policy that have stopped one of our files */
const blocked = new Set();

const ownOrigin = () => new URL(fileURL('.')).origin;
const ownSource = () => ownOrigin() === location.origin ? "'self'" : ownOrigin();

/** @param {() => void} [onBlockedFrame] */
export function watchPolicy(onBlockedFrame) {
  document.addEventListener('securitypolicyviolation', e => {
    const directive = e.effectiveDirective.replace('-elem', '');
    const isOurWorker = directive === 'worker-src' && e.blockedURI.startsWith('blob');
    const ours = e.blockedURI.startsWith(ownOrigin()) || isOurWorker || directive === 'require-trusted-types-for';
    if (!ours || e.disposition !== 'enforce') return;
    blocked.add(directive);
    if (directive === 'frame-src') onBlockedFrame?.();
  });
}

/** @param {string[]} needs */
function policyAdvice(needs) {
  return "This page's Content Security Policy blocks it. Add these sources to it. If a " +
    `directive is new, also give it the sources of default-src.\n${needs.join(';\n')}`;
}

export const framesAreBlocked = () => policyAdvice(['frame-src ' + ownSource()]);

/**
 * Reports whether the site now has another build, whose files have other names. Asking also renews the browser's copy
 * of the script, which a reload alone might not.
 * @param {string} script
 * @returns {Promise<boolean>}
 */
async function isOutdated(script) {
  const latest = await fetch(new URL(script, fileURL('.')), { cache: 'reload' })
    .then(response => response.text()).catch(() => '');
  const name = latest.match(/figure\.[0-9a-f]{10}\.js/)?.[0];
  return name !== undefined && !fileURL('figure.js').endsWith(name);
}

/**
 * @param {Error} error
 * @param {string} script the one that the page has loaded
 * @returns {Promise<string>} what to do about it
 */
export async function diagnose(error, script) {
  if (!window.WebAssembly) return 'WebAssembly is turned off in this browser, as it is in Lockdown Mode.';
  const origin = ownOrigin(), source = ownSource();
  const empty = Uint8Array.of(0, 97, 115, 109, 1, 0, 0, 0); // the smallest module
  const compiles = await WebAssembly.instantiate(empty).then(() => true, () => false);
  const url = fileURL('figure.js');
  /** @param {RequestMode} mode */
  const get = mode => fetch(url, { mode, cache: 'no-store' }).catch(() => null);
  const response = await get('cors'), reachable = response || await get('no-cors');
  await new FontFace('probe', `url("${fileURL('inter-latin.woff2')}")`).load().catch(() => null);
  await new Promise(done => setTimeout(done, 100)); // Violations are reported in tasks of their own.

  if (blocked.has('require-trusted-types-for')) {
    return 'Figures do not work on a page that requires Trusted Types. In etcdscope, copy the code under ' +
      'Share > Embed the whole simulator instead.';
  }
  const needs = [];
  if (!compiles || blocked.has('script-src')) needs.push(`script-src ${source} 'wasm-unsafe-eval'`);
  if (blocked.has('connect-src')) needs.push('connect-src ' + source);
  if (blocked.has('worker-src')) needs.push('worker-src ' + (origin === location.origin ? source : 'blob:'));
  if (needs.length) return policyAdvice(blocked.has('font-src') ? [...needs, 'font-src ' + source] : needs);

  if (!reachable) return `${origin} cannot be reached. Check your connection, then reload the page.`;
  if (await isOutdated(script)) return outdated;
  if (!response) return `${origin} must send this CORS header with its files:\nAccess-Control-Allow-Origin: *`;
  if (!response.ok) return `${url} responded with ${response.status}. Publish all of etcdscope's files together.`;
  return `${error.message.trim().replace(/\.$/, '')}. Reload the page to try again.`;
}
