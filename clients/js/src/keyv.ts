import { EventEmitter } from 'node:events';
import { checkOptions } from './arguments.js';
import type { BatchResult } from './batch.js';
import { KvConflictError } from './errors.js';
import { Kv } from './kv.js';
import type { Result } from './operations.js';
import type { KvOptions } from './options.js';

export interface KeyvAkkaKvOptions {
  /** What all of the store's keys begin with. By default `keyv/`. */
  prefix?: string;
}

/** A store for Keyv. Each Keyv needs its own, since Keyv sets the store's namespace. */
export class KeyvAkkaKv extends EventEmitter {
  /** Keyv 5 offers `iterator` only for the dialects on its own list, and uses the name for nothing else. */
  readonly opts = { dialect: 'etcd' };
  namespace?: string;
  readonly #kv: Kv;
  readonly #ownsClient: boolean;
  readonly #prefix: string;

  /** @param client A client to share, or the options for one that `disconnect` closes. */
  constructor(client: Kv | KvOptions = {}, options: KeyvAkkaKvOptions = {}) {
    super();
    checkOptions('KeyvAkkaKv', options);
    this.#kv = client instanceof Kv ? client : new Kv(client);
    this.#ownsClient = this.#kv !== client;
    this.#prefix = options.prefix ?? 'keyv/';
  }

  /** The namespace is escaped, so that no folder is within another. */
  get #folder(): string {
    return `${this.#prefix}${encodeURIComponent(this.namespace ?? '')}/`;
  }

  async get<T = string>(key: string): Promise<T | undefined> {
    const entry = await this.#kv.get(this.#folder + key);
    return entry?.text() as T | undefined;
  }

  async getMany<T = string>(keys: string[]): Promise<(T | undefined)[]> {
    const results = await this.#kv.batch(keys.map((key) => ({ op: 'get', key: this.#folder + key })));
    return results.map((result) => unwrap(result).entry?.text() as T | undefined);
  }

  async has(key: string): Promise<boolean> {
    return (await this.get(key)) !== undefined;
  }

  async hasMany(keys: string[]): Promise<boolean[]> {
    return (await this.getMany(keys)).map((value) => value !== undefined);
  }

  async set(key: string, value: string, ttl?: number): Promise<void> {
    await this.#kv.put(this.#folder + key, value, { ttl: toTtl(ttl) });
  }

  async setMany(entries: { key: string; value: string; ttl?: number }[]): Promise<void> {
    const results = await this.#kv.batch(
      entries.map(({ key, value, ttl }) => ({ op: 'put', key: this.#folder + key, value, ttl: toTtl(ttl) })),
    );
    results.forEach(unwrap);
  }

  /** Returns whether the key had a value. */
  async delete(key: string): Promise<boolean> {
    return this.deleteMany([key]);
  }

  /** Returns whether all keys had a value. */
  async deleteMany(keys: string[]): Promise<boolean> {
    const results = await this.#kv.batch(
      keys.map((key) => ({ op: 'delete', key: this.#folder + key, ifExists: true })),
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

function unwrap(result: BatchResult): Result {
  if (!result.ok) throw result.error;
  return result;
}

/** To Keyv, 0 means for ever, and a negative time that the value has expired. */
function toTtl(ttl: number | undefined): number | undefined {
  return ttl ? Math.max(ttl, 1) : undefined;
}
