// Adds to a counter, and prints the outcome. Usage: add.mjs URL TIMEOUT [warm], where warm opens connections first.
import { Kv } from 'akka-kv';

const [urls, timeout, warm] = process.argv.slice(2);
const kv = new Kv({ urls, timeout: Number(timeout), attemptTimeout: 60_000 });
if (warm) await Promise.all([kv.get('a'), kv.put('a', 'b')]);
console.log(await kv.add('a').catch((error) => error.outcome));
