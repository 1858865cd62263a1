/**
 * @file Usage: node client.js legacy|REVISION COMMAND…
 * Prints the tools of an MCP server, and then the result of each call that it reads, all as lines of JSON.
 */
import { createInterface } from 'node:readline';
import { Client } from '@modelcontextprotocol/client';
import { StdioClientTransport } from '@modelcontextprotocol/client/stdio';

const [revision, command, ...args] = process.argv.slice(2);
/** @type {import('@modelcontextprotocol/client').VersionNegotiationMode} */
const mode = revision === 'legacy' ? revision : { pin: revision };
const client = new Client({ name: 'roster-test', version: '1' }, { versionNegotiation: { mode } });
await client.connect(new StdioClientTransport({ command, args, env: process.env }));
console.log(JSON.stringify((await client.listTools()).tools));
for await (const line of createInterface({ input: process.stdin })) {
  console.log(JSON.stringify(await client.callTool(JSON.parse(line))));
}
await client.close();
