// Holds a lock, watches a counter, transfers money and records a history. When its input ends, it checks what it saw.
import assert from 'node:assert/strict';
import { subscribe } from 'node:diagnostics_channel';
import { writeFile } from 'node:fs/promises';
import { text } from 'node:stream/consumers';
import { setTimeout as delay } from 'node:timers/promises';
import { Kv, KvError } from 'akka-kv';
import { Bank } from './bank.mjs';
import { History } from './history.mjs';

const kv = new Kv();
const clients = [0, 1, 2, 3];
const bank = new Bank(kv, clients);
const history = new History(kv);
const watched = { counter: 0n, longestGap: 0, disconnections: 0 };
let isRunning = true;

/** The node that got the last request for each method and path, such as `PUT /v0/entity`. */
const lastNode = new Map();
subscribe('http.client.request.start', ({ request }) => {
  lastNode.set(`${request.method} ${request.path.split('?')[0]}`, `${request.protocol}//${request.getHeader('host')}`);
});

async function repeat(step) {
  for (let round = 0; isRunning; round++) {
    await step(round);
    await delay(100);
  }
}

function tolerate(error) {
  if (!(error instanceof KvError)) throw error;
}

/** The counter keeps changing, so the time between two `synced` is the time for which the copy was stale. */
async function follow(events) {
  let syncedAt = performance.now();
  for await (const event of events) {
    if (event.type === 'put') watched.counter = event.entry.bigint();
    if (event.type === 'disconnected') watched.disconnections++;
    if (event.type === 'synced') {
      watched.longestGap = Math.max(watched.longestGap, performance.now() - syncedAt);
      syncedAt = performance.now();
    }
  }
}

/** A lock's key decides which node renews it. */
async function lockThrough(node) {
  for (let number = 0; ; number++) {
    const lock = await kv.lock(`lock/${number}`);
    if (lastNode.get('PUT /v0/entity') === node) return lock;
    await lock.release();
  }
}

for (const client of clients) await bank.transfer(client);
const events = kv.watch('counter');
while ((await events.next()).value.type !== 'synced');
const node = lastNode.get('GET /v0/watch');
const lock = await lockThrough(node);

const following = follow(events);
const work = Promise.all([
  repeat(() => kv.add('counter').catch(tolerate)),
  repeat(async () => assert.equal(await kv.tryLock(lock.key).catch(tolerate), undefined)),
  ...clients.map((client) => repeat(() => bank.transfer(client))),
  ...clients.map((client) => repeat((round) => history.step(client, round))),
]);
while (history.calls.length < 50) await delay(10);
console.log(`relies on ${node}`);

await text(process.stdin);
// A node that has woken up may now apply the writes that it held, and the history must see that.
const callsAtReturn = history.calls.length;
while (history.calls.length < callsAtReturn + 100) await delay(10);
isRunning = false;
await work;

lock.signal.throwIfAborted();
await kv.transact([lock.fence]);
await bank.audit();
const counter = (await kv.get('counter')).bigint();
while (watched.counter < counter) await delay(10);
console.log(watched, `${history.calls.length} calls`);
assert(watched.disconnections > 0 && watched.longestGap < 20_000);

await writeFile('history.json', JSON.stringify(history.calls));
await lock.release();
kv.close();
await following;
