// check-search.mjs SITE QUESTIONS: asks the built site's own search worker, and fails unless nine in ten questions have
// a right page among their first three results, and every question has a result.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { runInThisContext } from 'node:vm';

const [site, questionsFile] = process.argv.slice(2);
/** The message types of Material's search worker. */
const SETUP = 0;
const QUERY = 2;

/** @param {string} path */
const read = (path) => readFileSync(join(site, path), 'utf8');
const settings = JSON.parse(read('index.html').match(/<script id="__config"[^>]*>(.*?)<\/script>/s)[1]);

/** @type {(event: {data: object}) => void} */
let deliver;
Object.assign(globalThis, { self: globalThis, addEventListener: (_, listener) => { deliver = listener; } });
globalThis.importScripts = (path) => runInThisContext(read(path));
importScripts(settings.search);
// The theme's bundle takes the query transformation from the scripts that precede it.
const scripts = [...read('index.html').matchAll(/<script src="(.*?)"/g)].map(([, path]) => path);
scripts.slice(0, scripts.findIndex((path) => path.includes('/bundle.'))).forEach(importScripts);

/**
 * @param {number} type
 * @param {unknown} data
 */
const ask = (type, data) => new Promise((resolve) => {
  globalThis.postMessage = resolve;
  deliver({ data: { type, data } });
});

await ask(SETUP, {
  ...JSON.parse(read('search/search_index.json')),
  options: { pipeline: settings.translations['search.config.pipeline'].split(/,\s*/) },
});

const questions = readFileSync(questionsFile, 'utf8').split('\n').filter((line) => /^[^#]/.test(line));
let found = 0;
let empty = 0;
for (const line of questions) {
  const [question, ...expected] = line.split(/\s*\|\s*/);
  const { data } = await ask(QUERY, globalThis.__search?.transform(question) ?? question);
  const pages = data.items.slice(0, 3).map(([best]) => best.location.replace(/\/?(#.*)?$/, ''));
  empty += pages.length === 0 ? 1 : 0;
  if (pages.some((page) => expected.includes(page))) {
    found++;
  } else {
    console.log(`"${question}" finds ${pages.join(', ')}; expected ${expected.join(' or ')}`);
  }
}
console.log(`Search: ${found} of ${questions.length} questions have a right page among the first three results`);
process.exitCode = found >= 0.9 * questions.length && empty === 0 ? 0 : 1;
