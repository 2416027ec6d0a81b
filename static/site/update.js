// Keeps the site for offline use, and notices when the host has a newer build.
import { fileURL } from './files.js';
import { language, onLanguage } from './settings.js';

const bootName = /boot\.[0-9a-f]{10}\.js/; // Its hash covers every script, style sheet and binary.

/** Reports whether the site has been replaced since this page was loaded. Its files are then gone from the host. */
export async function isOutdated() {
  const build = fileURL('boot.js').match(bootName)?.[0];
  if (!build) return false; // Only a published site has hashes.

  const page = await fetch(fileURL('embed.html'), { cache: 'no-store' })
    .then(response => response.text()).catch(() => '');
  const latest = page.match(bootName)?.[0];
  return Boolean(latest) && latest !== build;
}

/** Reports whether the visitor has asked sites to use less data. */
export const savesData = () => Boolean(Reflect.get(navigator, 'connection')?.saveData);

function register() {
  const { offline } = document.body.dataset;
  if (!offline || savesData()) return;
  const worker = `${fileURL(offline)}?language=${language()}`;
  navigator.serviceWorker?.register(worker).catch(() => {}); // A private window forbids it.
}

let isKept = false;

/** Starts the service worker, which downloads the site in the reader's language. Call it once the page is usable. */
export function keepOffline() {
  if (isKept) return;
  isKept = true;
  register();
  onLanguage(register);
}
