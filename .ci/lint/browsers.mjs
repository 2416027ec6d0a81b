// Fails if the site uses a feature that one of the oldest supported browsers lacks, by MDN's compatibility data.
// It goes by name, and only knows a name as too new if everything of that name is. esbuild checks the syntax.
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';

/** @type {import('@mdn/browser-compat-data').CompatData} */
const data = createRequire(import.meta.url)('@mdn/browser-compat-data');

/** @type {[import('@mdn/browser-compat-data').BrowserName, number][]} */
const oldest = [['chrome', 111], ['firefox', 121], ['safari', 16.4], ['safari_ios', 16.4]];

const allowed = new Set([
  // The site has a fallback for these, or the build rewrites them.
  'deviceMemory', 'field-sizing', 'light-dark', 'popover-open', 'saveData',
  // These are refinements that a browser may ignore.
  '-moz-progress-bar', '-webkit-progress-bar', '-webkit-progress-value', 'accent-color', 'forced-color-adjust',
  'overscroll-behavior-x', 'resize', 'scripting', 'scrollbar-gutter', 'scrollbar-width', 'starting-style', 'text-wrap',
  'content-visibility', 'contain-intrinsic-height',
]);

/** @param {any} feature */
function isSupported(feature) {
  return oldest.every(([browser, version]) => [feature.__compat.support[browser] ?? []].flat().some(s =>
    !s.flags && !s.version_removed && parseFloat(String(s.version_added).replace('≤', '')) <= version));
}

/**
 * Returns the names that are too new in all of the groups that have them.
 * @param {any[]} groups
 */
function tooNew(groups) {
  const features = groups.flatMap(group => Object.entries(group)).filter(([, feature]) => feature.__compat)
    .map(([name, feature]) => ({ name: name.replace(/_static$/, ''), supported: isSupported(feature) }));
  const old = new Set(features.filter(f => f.supported).map(f => f.name));
  return new Set(features.map(f => f.name).filter(name => !old.has(name) && !allowed.has(name)));
}

const { css, api, javascript: { builtins } } = data;
const members = tooNew([api, builtins, ...Object.values(api), ...Object.values(builtins)]);
// Names of our own that an unrelated API has too.
['address', 'build', 'device', 'forget', 'lost', 'run', 'session'].forEach(name => members.delete(name));
// CodeMirror's, likewise.
['annotation', 'dispatch', 'range'].forEach(name => members.delete(name));
/** @type {[string, RegExp, Set<string>][]} the files, where names occur in them, and the names that are too new */
const checks = [
  ['static/*.css', /^\s*([a-z-]+): /gm, tooNew([css.properties])],
  ['static/*.css', /@([a-z-]+)/g, tooNew([css['at-rules']])],
  ['static/*.css', /@media[^{]*\(([a-z-]+):/g, tooNew([css['at-rules'].media])],
  ['static/*.css', /\S:([a-z-]+)|[\s(]::?([a-z-]+)/g, tooNew([css.selectors])],
  ['static/*.css', /([a-z-]+)\(/g, tooNew([css.types, css.types.color, css.types.gradient, css.selectors])],
  ['static/*.js', /\.([a-z]+[A-Z]\w*|[a-z]+(?=\())|\bnew (\w+)|(?<![.\w])([a-z]+[A-Z]\w*)\(/g, members],
  ['*_js.go', /\.(?:Call|Get|Set)\("(\w+)"/g, members],
];
for (const [pattern, names, forbidden] of checks) {
  const files = execFileSync('git', ['ls-files', pattern, ':!static/*/vendor/*'], { encoding: 'utf8' });
  for (const file of files.trim().split('\n')) {
    const used = [...readFileSync(file, 'utf8').matchAll(names)].flatMap(match => match.slice(1));
    for (const name of new Set(used.filter(name => forbidden.has(name)))) {
      console.error(`${file}: ${name} is newer than the oldest supported browsers`);
      process.exitCode = 1;
    }
  }
}
