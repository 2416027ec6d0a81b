// single.js DIR FILE: makes one HTML file of the site's files in DIR, with everything in it, for a USB stick or a
// learning platform. It is opened like any document, without a server or a network.
const fs = require('node:fs');
const path = require('node:path');
const zlib = require('node:zlib');

const [dir, out] = process.argv.slice(2);
const read = name => fs.readFileSync(path.join(dir, name));
const inline = text => text.toString().replaceAll('</script', '<\\/script');

// What boot.js asks for by name. The worker's own script cannot load another from here: they are one.
const files = {
  'worker.js': Buffer.concat([read('wasm_exec.js'), read('worker.js')]).toString()
    .replace(/^importScripts\(.*/m, ''),
  'wasm_exec.js': read('wasm_exec.js'), 'motion.js': read('motion.js'), 'paint.js': read('paint.js'),
  'class.js': read('class.js'), 'present.js': read('present.js'),
  ...Object.fromEntries(fs.readdirSync(dir).filter(name => /^class-/.test(name)).map(name => [name, read(name)])),
  'nodes.js': read('nodes.js'), 'learn.js': read('learn.js'), 'editor.js': read('editor.js'),
  'app.wasm': read('app.wasm'),
  ...Object.fromEntries(fs.readdirSync(dir).filter(name => /^language|\.po$|^snapshot.*\.(js|wasm)$/.test(name))
    .map(name => [name, read(name)])),
};
// Lessons are short: each is its own address.
const lessons = Object.fromEntries(fs.readdirSync(path.join(dir, 'lessons'), { recursive: true })
  .filter(name => name.endsWith('.txt')).map(name => 'lessons/' + name.replaceAll(path.sep, '/'))
  .map(name => [name, 'data:text/plain;base64,' + read(name).toString('base64')]));
const packed = Object.fromEntries(Object.entries(files).map(([name, body]) =>
  [name, zlib.gzipSync(body, { level: 9 }).toString('base64')]));

// Each file becomes an address that this document alone knows.
const unpack = `
window.etcdscopeFiles = (async packed => {
  const files = ${JSON.stringify(lessons)};
  for (const [name, text] of Object.entries(packed)) {
    const bytes = await (await fetch('data:;base64,' + text)).blob();
    const body = await new Response(bytes.stream().pipeThrough(new DecompressionStream('gzip'))).arrayBuffer();
    const type = name.endsWith('.wasm') ? 'application/wasm' : 'text/javascript';
    files[name] = URL.createObjectURL(new Blob([body], { type }));
  }
  return files;
})(${JSON.stringify(packed)});`;

const styles = read('etcdscope.css').toString().replace(/url\("?([\w.-]+\.woff2)"?\)/g,
  (_, name) => `url(data:font/woff2;base64,${read(name).toString('base64')})`);
const notices = `<script type="text/plain" id="license-notices">\n${inline(read('notices.txt'))}</script>`;

// The guide is a site of its own, so the one file has no links to it.
const html = read('index.html').toString()
  .replace(' data-guide="guide/"', '').replace(/<a [^>]*href="guide\/"[^>]*>.*?<\/a>/, '')
  .replace('href="icon.svg"', () => `href="data:image/svg+xml;base64,${read('icon.svg').toString('base64')}"`)
  .replace(/<link rel="stylesheet"[^>]*>/, () => `<style>${styles}</style>`)
  .replace('<script src="boot.js" data-bytes=""></script>', () => `<script>${inline(read('boot.js'))}</script>`)
  .replace('</body>', () => `<script>${inline(unpack)}</script>${notices}</body>`);
if (/(src|href)="[\w.-]+\.(js|css|wasm|svg)"/.test(html)) throw new Error('the page still refers to another file');
fs.writeFileSync(out, html);
console.log(`${out}: ${(html.length / 1e6).toFixed(1)} MB`);
