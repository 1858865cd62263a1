// Evaluates the cases that Flagged has written with OpenFeature's OFREP provider, and fails at the first difference.
// Argument: the base URL. The working directory has the files "token" and "cases".
import { deepStrictEqual } from 'node:assert';
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';

// The provider's package loads only as CommonJS.
const require = createRequire(import.meta.url);
const { OFREPProvider } = require('@openfeature/ofrep-provider');
const { OpenFeature } = require('@openfeature/server-sdk');

const headers = [['Authorization', `Bearer ${readFileSync('token', 'utf8').trim()}`]];
await OpenFeature.setProviderAndWait(new OFREPProvider({ baseUrl: process.argv[2], headers }));
const client = OpenFeature.getClient();
const methods = { boolean: 'getBooleanDetails', string: 'getStringDetails', number: 'getNumberDetails', object: 'getObjectDetails' };
const cases = readFileSync('cases', 'utf8').trim().split('\n').values();
let equal = 0;

await Promise.all(Array.from({ length: 4 }, async () => {
  for (const line of cases) {
    const { key, fallback, context, expected } = JSON.parse(line);
    const { value, variant, reason } = await client[methods[typeof fallback]](key, fallback, context);
    deepStrictEqual([line, variant ? [value, variant, reason] : [value]], [line, expected]);
    equal++;
  }
}));
console.log(`${equal} equal`);
