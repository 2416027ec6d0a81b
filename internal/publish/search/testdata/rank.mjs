// node rank.mjs SITE runs queries.txt against the indexes of a built site, and fails if a first result is wrong.

import { readFileSync } from 'node:fs';
import process from 'node:process';
import { Index } from '../../../../static/search/ranking.js';

const queries = readFileSync(new URL('queries.txt', import.meta.url), 'utf8');

for (const [language, file] of [['en', 'guide/search.json'], ['vi', 'guide/vi/search.json']]) {
  const index = await Index.of(JSON.parse(readFileSync(`${process.argv[2]}/${file}`, 'utf8')));
  for (const [, query, expected] of queries.matchAll(new RegExp(`^${language} (.+) => (.+)$`, 'gm'))) {
    const found = index.search(query).map(({ entry }) => new URL(entry.url, `site:/${file}`).href);
    if (expected.split(' ').some(address => found[0]?.includes(address))) continue;
    console.log(`"${query}" finds ${found.slice(0, 3).join(' ')}, want ${expected}`);
    process.exitCode = 1;
  }
}
