import { randomBytes } from 'node:crypto';
import * as entity from '../entity.js';
import type { Entry } from '../entry.js';
import { KvConflictError, KvOutcomeUnknownError } from '../errors.js';
import { sleep } from '../transport/abort-scope.js';
import { afterFailures } from '../transport/backoff.js';
import type { SendOptions } from '../transport/call.js';
import type { Request } from '../transport/request.js';
import type { Ring } from '../transport/ring.js';
import type { Timing } from './timing.js';

export interface Grant {
  version: string;
  /** Before the write was sent, and so before any node began to count its ttl. */
  startedAt: number;
}

/**
 * One contender's entry under a lock's key, in the format of .NET's leases. Its value is unique, so after a write
 * without outcome a read tells whose the key is. Only a confirmed write counts as holding it. One call at a time.
 */
export class LockRecord {
  readonly #ring: Ring;
  /** The beginning of all values that this contender writes. */
  readonly #identity: string;
  /** Writes without outcome that expect a free key. No delete keeps them from applying later. */
  #strays = 0;
  #version?: string;
  /** How long the last write of the acquisition took, or any quicker renewal since. */
  #latency = 0;

  constructor(ring: Ring, readonly key: string, owner: string, readonly timing: Timing) {
    this.#ring = ring;
    this.#identity = `${owner} ${randomBytes(12).toString('hex')}`;
  }

  /** No stray has this value, so it never comes back once the lock has ended, and the lock's fence stays false. */
  get value(): string {
    return this.#identity + this.#strays.toString(16).padStart(8, '0');
  }

  /** Whether the key may have the entry, or may yet get it. */
  get mayExist(): boolean {
    return this.#version !== undefined || this.#strays > 0;
  }

  isMine(entry: Entry): boolean {
    return lenientText(entry).startsWith(this.#identity);
  }

  /** Takes the key, or returns the entry of its holder. */
  async claim(signal?: AbortSignal): Promise<Grant | Entry> {
    const deadline = this.#ring.newDeadline();
    for (;;) {
      signal?.throwIfAborted();
      this.#ring.closed.throwIfAborted();
      const startedAt = performance.now();
      // The write runs to its end: only its answer tells that there is an entry to take back.
      const version = await this.#put({ deadline, outlivesClient: true });
      this.#latency = performance.now() - startedAt;
      if (version) {
        // After a slow write, another one gives the holder time for its first renewal.
        if (this.#latency < this.timing.validity / 2) return { version, startedAt };
      } else {
        const entry = await this.#read({ deadline, signal });
        if (entry && !this.isMine(entry)) return entry;
      }
    }
  }

  /** Returns `undefined` if the key no longer has the entry. */
  async renew(deadline: number, signal: AbortSignal): Promise<Grant | undefined> {
    const options = { deadline, signal, isUrgent: true };
    for (;;) {
      const startedAt = performance.now();
      const version = await this.#put(options);
      this.#latency = Math.min(this.#latency, performance.now() - startedAt);
      if (version) return { version, startedAt };
      const entry = await this.#read(options);
      // A renewal that finds a stray has lost the key in between, perhaps to another holder.
      if (!entry || lenientText(entry) !== this.value) return undefined;
    }
  }

  /** Deletes the entry, and never a successor's. */
  async remove(timeout = Math.min(this.#ring.settings.timeout, this.timing.ttl)): Promise<void> {
    const options = { deadline: performance.now() + timeout, isUrgent: true, outlivesClient: true };
    if (!this.#version && this.#strays > 0) await this.#read(options);
    while (this.#version) {
      try {
        await this.#send(entity.remove(this.key, { ifVersion: this.#version }), options);
        this.#version = undefined;
      } catch (error) {
        if (!(error instanceof KvConflictError || error instanceof KvOutcomeUnknownError)) throw error;
        await this.#read(options);
      }
    }
  }

  /** Returns `undefined` if the condition was false, or the outcome is unknown. */
  async #put(options: SendOptions): Promise<string | undefined> {
    const condition = this.#version ? { ifVersion: this.#version } : { ifExists: false };
    try {
      const entry = await this.#send(entity.put(this.key, this.value, { ...condition, ttl: this.timing.ttl }), options);
      this.#version = entry.version;
      return entry.version;
    } catch (error) {
      if (error instanceof KvConflictError) return undefined;
      if (!(error instanceof KvOutcomeUnknownError)) throw error;
      if (!this.#version) this.#strays++;
      await sleep(afterFailures(1), options.signal);
      return undefined;
    }
  }

  async #read(options: SendOptions): Promise<Entry | undefined> {
    const entry = await this.#send(entity.get(this.key), options);
    this.#version = entry && this.isMine(entry) ? entry.version : undefined;
    return entry;
  }

  #send<T>(request: Request<T>, options: SendOptions): Promise<T> {
    const { validity, interval } = this.timing;
    // A renewal has time for two nodes that hang, and then for one that answers.
    const share = (validity - interval) / 3;
    // A slow ring gets more, or no write would ever be confirmed. Two writes must fit.
    const needed = Math.min(this.#latency * 2, validity / 2);
    const attemptTimeout = Math.min(this.#ring.settings.attemptTimeout, Math.max(share, needed));
    return this.#ring.send(request, { ...options, attemptTimeout, skipsQueue: true });
  }
}

/** Anyone may have written the key, so its value need not be UTF-8. */
export function lenientText(entry: Entry): string {
  return Buffer.from(entry.value).toString();
}
