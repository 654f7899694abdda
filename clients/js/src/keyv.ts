import { EventEmitter } from 'node:events';
import { checkOptions } from './arguments.js';
import { KvConflictError, OperationRefusedError } from './errors.js';
import { Kv } from './kv.js';
import { type CacheCallOptions, FAILS_FAST_AFTER, type KvOptions } from './options.js';

export interface KeyvAkkaKvOptions {
  /** What all of the store's keys begin with. By default `keyv/`. */
  prefix?: string;
  /** Makes calls give up at once when the ring has been failing for a second, instead of for the client's `timeout`. */
  failFast?: boolean;
}

/** A shorter failure may be a moment of overload. */
const BRIEF_OUTAGE = 1000;

/**
 * A store for Keyv. Each Keyv needs its own, since Keyv sets the store's namespace.
 * Keyv passes the store's `error` events on. Without any listener, the call rejects instead.
 */
export class KeyvAkkaKv extends EventEmitter {
  /** Keyv 5 offers `iterator` only for the dialects on its own list, and uses the name for nothing else. */
  readonly opts = { dialect: 'etcd' };
  namespace?: string;
  readonly #kv: Kv;
  readonly #ownsClient: boolean;
  readonly #prefix: string;
  readonly #callOptions: CacheCallOptions;

  /** @param client A client to share, or the options for one that `disconnect` closes. */
  constructor(client: Kv | KvOptions = {}, options: KeyvAkkaKvOptions = {}) {
    super();
    checkOptions('KeyvAkkaKv', options);
    this.#kv = client instanceof Kv ? client : new Kv(client);
    this.#ownsClient = this.#kv !== client;
    this.#prefix = options.prefix ?? 'keyv/';
    this.#callOptions = { [FAILS_FAST_AFTER]: options.failFast ? BRIEF_OUTAGE : Infinity };
  }

  /** The namespace is escaped, so that no folder is within another. */
  get #folder(): string {
    return `${this.#prefix}${encodeURIComponent(this.namespace ?? '')}/`;
  }

  /** Keyv takes a rejection for a miss, unless it has `throwOnErrors`. So the store emits the error as well. */
  async get<T = string>(key: string): Promise<T | undefined> {
    try {
      const entry = await this.#kv.get(this.#folder + key, this.#callOptions);
      return entry?.text() as T | undefined;
    } catch (error) {
      this.emit('error', error);
      throw error;
    }
  }

  /** A key that is itself refused counts as missing, and any other failure rejects. Either is emitted. */
  async getMany<T = string>(keys: string[]): Promise<(T | undefined)[]> {
    const results = await this.#kv.batch(keys.map((key) => ({ op: 'get', key: this.#folder + key })), this.#callOptions);
    const errors = results.flatMap((result) => (result.ok ? [] : [result.error]));
    const outage = errors.find((error) => !(error instanceof OperationRefusedError));
    if (errors.length > 0) this.emit('error', outage ?? errors[0]);
    if (outage) throw outage;
    return results.map((result) => (result.ok ? (result.entry?.text() as T | undefined) : undefined));
  }

  async has(key: string): Promise<boolean> {
    return (await this.get(key)) !== undefined;
  }

  async hasMany(keys: string[]): Promise<boolean[]> {
    return (await this.getMany(keys)).map((value) => value !== undefined);
  }

  async set(key: string, value: string, ttl?: number): Promise<void> {
    await this.#kv.put(this.#folder + key, value, { ...this.#callOptions, ttl: toTtl(ttl) });
  }

  /** Returns an array that says for each entry whether it was stored. Rejects if none was. */
  // eslint-disable-next-line @typescript-eslint/no-explicit-any -- Keyv 5 returns this array, but types it as void.
  async setMany(entries: { key: string; value: string; ttl?: number }[]): Promise<any> {
    const results = await this.#kv.batch(
      entries.map(({ key, value, ttl }) => ({ op: 'put', key: this.#folder + key, value, ttl: toTtl(ttl) })),
      this.#callOptions,
    );
    const stored = results.map((result) => result.ok);
    const failure = results.find((result) => !result.ok);
    // Keyv emits a rejection itself, and reports all entries as failed.
    if (failure && !stored.includes(true)) throw failure.error;
    if (failure) this.emit('error', failure.error);
    return stored;
  }

  /** Returns whether the key had a value. */
  async delete(key: string): Promise<boolean> {
    return this.deleteMany([key]);
  }

  /** Returns whether all keys had a value. */
  async deleteMany(keys: string[]): Promise<boolean> {
    const results = await this.#kv.batch(
      keys.map((key) => ({ op: 'delete', key: this.#folder + key, ifExists: true })),
      this.#callOptions,
    );
    for (const result of results) {
      if (!result.ok && !(result.error instanceof KvConflictError)) throw result.error;
    }
    return results.every((result) => result.ok);
  }

  async clear(): Promise<void> {
    await this.#kv.deletePrefix(this.#folder);
  }

  async *iterator(): AsyncGenerator<[string, string], void> {
    const folder = this.#folder;
    for await (const entry of this.#kv.list(folder)) yield [entry.key.slice(folder.length), entry.text()];
  }

  disconnect(): Promise<void> {
    if (this.#ownsClient) this.#kv.close();
    return Promise.resolve();
  }
}

/** To Keyv, 0 means for ever, and a negative time that the value has expired. */
function toTtl(ttl: number | undefined): number | undefined {
  return ttl ? Math.max(ttl, 1) : undefined;
}
