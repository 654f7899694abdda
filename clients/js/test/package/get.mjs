// Prints a value that it reads after another read. Usage: get.mjs URL
import { Kv } from 'akka-kv';

const kv = new Kv({ urls: process.argv[2], timeout: 60_000, attemptTimeout: 60_000 });
await kv.get('a');
console.log((await kv.get('a')).text());
