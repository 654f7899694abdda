// Reads until a node that fails at first is being probed. Usage: probe.mjs URLS
import { Kv } from 'akka-kv';

const kv = new Kv({ urls: process.argv[2], timeout: 600_000, attemptTimeout: 600_000 });
let value;
while (value !== 'probed') value = (await kv.get('a')).text();
console.log(value);
