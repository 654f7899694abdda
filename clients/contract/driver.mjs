// The driver of the JavaScript client: docs/use/client-contract.md describes its protocol.
// Usage: node driver.mjs FOLDER, where FOLDER has the built package, and keyv6 among its node_modules.

import { createRequire } from 'node:module';
import { resolve } from 'node:path';
import { createInterface } from 'node:readline';
import { pathToFileURL } from 'node:url';

const require = createRequire(resolve(process.argv[2], 'package.json'));
const load = (name) => import(pathToFileURL(require.resolve(name)).href);
const { Kv, KvConflictError, KvOutcomeUnknownError, KvRefusedError, KvUnavailableError } = await load('akka-kv');
const { KeyvAkkaKv } = await load('akka-kv/keyv');
const { Keyv } = require('keyv6');

const OUTCOMES = [
  [KvConflictError, 'conflict'],
  [KvRefusedError, 'refused'],
  [KvUnavailableError, 'unavailable'],
  [KvOutcomeUnknownError, 'unknown'],
];
const CANCELLED = new Error('The call was cancelled.');

const print = (message) => process.stdout.write(`${JSON.stringify(message)}\n`);
const valueOf = (result) => result.counter?.toString() ?? result.entry?.text() ?? null;

function failureOf(error) {
  const outcome = error === CANCELLED ? 'cancelled' : OUTCOMES.find(([type]) => error instanceof type)?.[1];
  return outcome ? { outcome, error: error.message } : { outcome: 'crashed', error: error?.stack ?? String(error) };
}

/** One client. Each public method is an `op` of the protocol. */
class Session {
  #name;
  #kv;
  #cache;
  #lock;
  #watch;
  #watching;
  #signals = new Map();

  constructor(name) {
    this.#name = name;
  }

  open({ urls, timeoutMs, attemptTimeoutMs, watchIdleTimeoutMs, autoBatch, failFast = true, followNewRing }) {
    this.#kv = new Kv({
      urls,
      autoBatch,
      timeout: timeoutMs,
      attemptTimeout: attemptTimeoutMs,
      watchIdleTimeout: watchIdleTimeoutMs,
      followNewRing,
    });
    this.#cache = new Keyv({ store: new KeyvAkkaKv(this.#kv, { failFast }) });
  }

  close() {
    this.#kv.close();
  }

  cancel({ signal }) {
    this.#signals.get(signal)?.abort(CANCELLED);
  }

  async get({ key, signal }) {
    return (await this.#kv.get(key, { signal: this.#newSignal(signal) }))?.text();
  }

  async put({ key, value, signal, ...condition }) {
    await this.#kv.put(key, value, { ...condition, signal: this.#newSignal(signal) });
  }

  async delete({ key, ...condition }) {
    await this.#kv.delete(key, condition);
  }

  async add({ key, by }) {
    return String(await this.#kv.add(key, by));
  }

  async update({ key, value }) {
    await this.#kv.update(key, (entry) => entry.text() + value);
  }

  async list({ prefix }) {
    const values = [];
    for await (const entry of this.#kv.list(prefix)) values.push(entry.text());
    return values;
  }

  async deletePrefix({ prefix }) {
    await this.#kv.deletePrefix(prefix);
  }

  async transact({ operations }) {
    return (await this.#kv.transact(operations)).map(valueOf);
  }

  async batch({ operations }) {
    const results = await this.#kv.batch(operations);
    return results.map((result) => (result.ok ? { outcome: 'ok', value: valueOf(result) } : failureOf(result.error)));
  }

  async lock({ key, wait, ttlMs, renewIntervalMs, safetyMarginMs }) {
    const options = { ttl: ttlMs, renewInterval: renewIntervalMs, safetyMargin: safetyMarginMs };
    const lock = await (wait ? this.#kv.lock(key, options) : this.#kv.tryLock(key, options));
    if (!lock) return null;
    this.#lock = lock;
    if (lock.signal.aborted) this.#report({ event: 'lost' });
    else lock.signal.addEventListener('abort', () => this.#report({ event: 'lost' }));
    return String(lock.fencingToken);
  }

  async unlock() {
    await this.#lock.release();
  }

  watch({ prefix }) {
    this.#watch = this.#kv.watch(prefix);
    this.#watching = this.#follow().catch((error) => this.#report({ event: 'failed', error: error.message }));
  }

  /** As a destroyed stream does, which has no signal to abort. */
  async unwatch() {
    await this.#watch.return();
    await this.#watching;
  }

  cacheGet({ key }) {
    return this.#cached(() => this.#cache.get(key));
  }

  async cacheSet({ key, value }) {
    await this.#cached(() => this.#cache.set(key, value));
  }

  async cacheDelete({ key }) {
    await this.#cached(() => this.#cache.delete(key));
  }

  #newSignal(name) {
    return name && this.#signals.set(name, new AbortController()).get(name).signal;
  }

  async #follow() {
    for await (const { type, key, entry, expired, at } of this.#watch) {
      if (type !== 'disconnected') this.#report({ event: type, key, value: entry?.text(), expired, at: at?.getTime() });
    }
  }

  /** Keyv reports a failure as an event, and resolves the call all the same. */
  async #cached(call) {
    const errors = [];
    const note = (error) => errors.push(error);
    this.#cache.on('error', note);
    const value = await call().finally(() => this.#cache.off('error', note));
    if (errors.length > 0) throw errors[0];
    return value;
  }

  #report(event) {
    print({ client: this.#name, ...event });
  }
}

const sessions = new Map();

async function serve({ id, op, client, ...fields }) {
  try {
    if (op === 'open') sessions.set(client, new Session(client));
    print({ id, outcome: 'ok', value: await sessions.get(client)[op](fields) });
  } catch (error) {
    print({ id, ...failureOf(error) });
  }
}

for await (const line of createInterface({ input: process.stdin })) {
  for (const request of [JSON.parse(line)].flat()) void serve(request);
}
process.exit();
