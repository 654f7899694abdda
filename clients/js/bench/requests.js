// Compares the CPU time that a request costs with the client, and with plain node:http on kept-alive connections.
// Usage: npm run build && KV_URL=http://127.0.0.1:8080 node bench/requests.js
import { Agent, request } from 'node:http';
import { Kv } from 'akka-kv';
import { inTurns, median } from './turns.js';

const CALLERS = 16;
const REQUESTS = 4000;
const VALUE = 'x'.repeat(100);

const url = new URL(process.env.KV_URL ?? 'http://localhost:8080');
const kv = new Kv({ urls: url.href });
const agent = new Agent({ keepAlive: true });

function plain(method, key, body) {
  const path = `/v0/entity?id=${encodeURIComponent(key)}`;
  return new Promise((resolve, reject) => {
    const receive = (response) => {
      const chunks = [];
      if (response.statusCode >= 300) reject(new Error(`${method} ${path} was answered with ${response.statusCode}.`));
      response.on('data', (chunk) => chunks.push(chunk)).on('end', () => resolve(Buffer.concat(chunks)));
    };
    request({ agent, host: url.hostname, port: url.port, method, path }, receive).on('error', reject).end(body);
  });
}

/** Returns the microseconds of CPU time for each request. */
async function measure(call) {
  const before = process.cpuUsage();
  await Promise.all(Array.from({ length: CALLERS }, async (_, caller) => {
    for (let count = 0; count < REQUESTS / CALLERS; count++) await call(`js-bench/${caller}`);
  }));
  const { user, system } = process.cpuUsage(before);
  return (user + system) / REQUESTS;
}

async function compare(name, withHttp, withClient) {
  const rounds = await inTurns(() => measure(withHttp), () => measure(withClient));
  const [http, client] = [0, 1].map((side) => median(rounds.map((round) => round[side])).toFixed(0));
  const rate = median(rounds.map(([ofHttp, ofClient]) => ofHttp / ofClient)).toFixed(2);
  console.log(`${name}: node:http ${http} µs, client ${client} µs, relative rate ${rate}`);
}

await compare('put', (key) => plain('PUT', key, VALUE), (key) => kv.put(key, VALUE));
await compare('get', (key) => plain('GET', key), (key) => kv.get(key));
await kv.deletePrefix('js-bench/');
