// Records the history of many callers whose calls share requests. It repeats each line of its input once every caller
// has had further writes acknowledged, and further requests were shared. It ends with its input.
import { subscribe } from 'node:diagnostics_channel';
import { writeFile } from 'node:fs/promises';
import { createInterface } from 'node:readline';
import { setTimeout as delay } from 'node:timers/promises';
import { Kv } from 'akka-kv';
import { History } from './history.mjs';

const CALLERS = 24;
const KEYS = 16;
const WRITES_PER_STEP = 10;
const SHARED_PER_STEP = 50;

const history = new History(new Kv({ autoBatch: true }), KEYS);
const writes = Array.from({ length: CALLERS }, () => 0);
let shared = 0;
let isRunning = true;

subscribe('http.client.request.start', ({ request }) => {
  if (request.path === '/v0/batch') shared++;
});

async function work(client) {
  for (let round = client; isRunning; round++) {
    const { outcome } = await history.step(client, round);
    if (outcome === 'Acknowledged') writes[client]++;
    // All callers wake at the same ticks, and so have company. A pause also leaves time to a node that starts.
    await delay(50 - (Date.now() % 50));
  }
}

const working = Promise.all(writes.map((_, client) => work(client)));
for await (const line of createInterface({ input: process.stdin })) {
  const goals = writes.map((count) => count + WRITES_PER_STEP);
  const sharedGoal = shared + SHARED_PER_STEP;
  while (shared < sharedGoal || writes.some((count, client) => count < goals[client])) await delay(20);
  console.log(line);
}
isRunning = false;
await working;

const unknown = history.calls.filter(({ outcome }) => outcome === 'Unknown').length;
console.log(`${history.calls.length} calls, ${unknown} with an unknown outcome, ${shared} shared requests`);
await writeFile('history.json', JSON.stringify(history.calls));
