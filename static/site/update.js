// Keeps the site for offline use, and notices when the host has a newer build.
import { fileURL } from './files.js';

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

/** Starts the service worker, which downloads the whole site. Call it only once the page is usable. */
export function keepOffline() {
  const { offline } = document.body.dataset;
  if (offline) navigator.serviceWorker?.register(fileURL(offline)).catch(() => {}); // A private window forbids it.
}
