// Starts the figure in a file that standalone.js has written. Until then, the file shows all steps as pictures.
import { loaded, unpack } from '../single/archive.js';

async function start() {
  const { archive, index } = JSON.parse(document.getElementById('files')?.textContent ?? '');
  const files = await unpack(archive, index);
  Reflect.set(window, 'etcdscopeFiles', files);

  const script = document.createElement('script');
  script.src = files['etcd-scope.js'];
  document.head.append(script);
  await loaded(script);
}

start().catch(error => {
  document.querySelector('h1')?.after(`The simulator did not start (${error.message}), so these are only pictures.`);
});
