// Waits for the lock that its argument names, and holds it until its input ends.
import { text } from 'node:stream/consumers';
import { Kv } from 'akka-kv';

const kv = new Kv();
const key = process.argv[2];

console.log((await kv.tryLock(key)) ? 'free' : 'taken');
const lock = await kv.lock(key);
console.log('held');
await text(process.stdin);
await lock.release();

// A lock that is never released must not keep the process alive.
await kv.lock(`${key}/forgotten`);
