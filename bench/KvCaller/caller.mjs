// Program.cs for the JavaScript client. Usage: node caller.mjs FOLDER, where FOLDER has the built package.

import { createRequire } from 'node:module';
import { resolve } from 'node:path';
import { createInterface } from 'node:readline';
import { pathToFileURL } from 'node:url';

const require = createRequire(resolve(process.argv[2], 'package.json'));
const { Kv, KvError } = await import(pathToFileURL(require.resolve('akka-kv')).href);

const clients = new Map();
const ops = {
  open: ({ client, url }) => void clients.set(client, new Kv({ urls: [url] })),
  put: async ({ client, key, bytes }) => void (await clients.get(client).put(key, new Uint8Array(bytes))),
  get: async ({ client, key }) => (await clients.get(client).get(key))?.value.length,
  close: ({ client }) => clients.get(client).close(),
};

async function answerTo(request) {
  try {
    return { outcome: 'ok', value: await ops[request.op](request) };
  } catch (error) {
    return { outcome: error instanceof KvError ? 'failed' : 'crashed', error: String(error) };
  }
}

for await (const line of createInterface({ input: process.stdin })) {
  const request = JSON.parse(line);
  void answerTo(request).then((answer) => console.log(JSON.stringify({ id: request.id, ...answer })));
}
process.exit();
