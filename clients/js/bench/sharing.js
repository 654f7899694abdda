// Compares the client's rate with and without autoBatch. The two take turns, so that both meet the same machine.
// Usage: npm run build && KV_URL=http://127.0.0.1:8080,http://127.0.0.1:8081 node bench/sharing.js
import { performance } from 'node:perf_hooks';
import { Kv } from 'akka-kv';
import { inTurns, median } from './turns.js';

const KEYS = 10_000;
const TURN_MS = 500;
const VALUE = 'x'.repeat(100);

const apart = new Kv();
const sharing = new Kv({ autoBatch: true });
let count = 0;

/** Returns the calls in a second, and the client's microseconds of CPU time for each. */
async function measure(callers, call) {
  const [first, start, before] = [count, performance.now(), process.cpuUsage()];
  await Promise.all(Array.from({ length: callers }, async () => {
    while (performance.now() - start < TURN_MS) await call(`js-bench/${count++ % KEYS}`);
  }));
  const { user, system } = process.cpuUsage(before);
  const calls = count - first;
  return { rate: (1000 * calls) / (performance.now() - start), cpu: (user + system) / calls };
}

async function compare(name, callers, call) {
  const measureWith = (kv) => () => measure(callers, (key) => call(kv, key));
  const rounds = await inTurns(measureWith(apart), measureWith(sharing));
  const [off, on] = [0, 1].map((side) => {
    const [rate, cpu] = ['rate', 'cpu'].map((field) => median(rounds.map((round) => round[side][field])).toFixed(0));
    return `${rate}/s at ${cpu} µs`;
  });
  const gain = median(rounds.map(([without, shared]) => shared.rate / without.rate)).toFixed(2);
  console.log(`${name}, ${callers} at a time: apart ${off}, with autoBatch ${on}, relative rate ${gain}`);
}

await apart.batch(Array.from({ length: KEYS }, (_, key) => ({ op: 'put', key: `js-bench/${key}`, value: VALUE })));
for (const callers of [64, 8, 1]) {
  await compare('put', callers, (kv, key) => kv.put(key, VALUE));
  await compare('get', callers, (kv, key) => kv.get(key));
}
await apart.deletePrefix('js-bench/');
