import { setTimeout as delay } from 'node:timers/promises';
import { logFailure } from '../log.js';
import type { TransactionOperation } from '../operations.js';
import { AbortScope } from '../transport/abort-scope.js';
import type { Grant, LockRecord } from './record.js';

const NOT_RENEWED = 'no node renewed it in time';

/** The exclusive right to a key, which renews itself until it is released or lost. It keeps no process alive. */
export class Lock implements AsyncDisposable {
  readonly key: string;
  /** Greater for each new holder. The guarded resource must refuse lower ones. */
  readonly fencingToken: bigint;
  /** Lets a transaction apply only while the key belongs to this holder. */
  readonly fence: TransactionOperation;
  readonly #record: LockRecord;
  readonly #scope: AbortScope;
  readonly #renewals: Promise<void>;
  #validUntil = 0;
  #expiry?: NodeJS.Timeout;
  #removal?: Promise<void>;

  /** @internal */
  constructor(record: LockRecord, grant: Grant, ends: AbortSignal[]) {
    this.key = record.key;
    this.fencingToken = BigInt(`0x${grant.version}`);
    this.fence = { op: 'check', key: record.key, ifValue: record.value };
    this.#record = record;
    this.#scope = new AbortScope(...ends);
    this.#renewals = this.#hold(grant);
  }

  /** Aborted when the lock is released or lost, and at the latest `safetyMargin` before it could expire. */
  get signal(): AbortSignal {
    // The timer is late if the event loop was blocked.
    if (performance.now() >= this.#validUntil) this.#lose(NOT_RENEWED);
    return this.#scope.signal;
  }

  /** Aborts the signal, and frees the key. If that fails, call it again, or let the key expire. */
  async release(): Promise<void> {
    this.#scope.abort(new DOMException(`The lock '${this.key}' was released.`, 'AbortError'));
    await this.#renewals;
    this.#removal ??= this.#record.remove().finally(() => (this.#removal = undefined));
    await this.#removal;
  }

  /** Like `release`, but leaves the key to expire if the ring fails. */
  async [Symbol.asyncDispose](): Promise<void> {
    await this.release().catch(logFailure);
  }

  async #hold(first: Grant): Promise<void> {
    using scope = this.#scope;
    const { signal } = scope;
    let grant: Grant | undefined = first;
    try {
      do {
        this.#extend(grant);
        await delay(timeUntil(grant.startedAt + this.#record.timing.interval), undefined, { signal, ref: false });
        grant = await this.#record.renew(this.#validUntil, signal);
      } while (grant && !this.signal.aborted);
      this.#lose('its key was changed, deleted or has expired');
    } catch (error) {
      this.#lose(NOT_RENEWED, error);
    } finally {
      clearTimeout(this.#expiry);
    }
  }

  #extend(grant: Grant): void {
    this.#validUntil = grant.startedAt + this.#record.timing.validity;
    clearTimeout(this.#expiry);
    this.#expiry = setTimeout(() => this.#lose(NOT_RENEWED), timeUntil(this.#validUntil)).unref();
  }

  /** Only the first reason counts. */
  #lose(reason: string, cause?: unknown): void {
    const error = new DOMException(`The lock '${this.key}' is lost: ${reason}.`, 'AbortError');
    this.#scope.abort(Object.assign(error, { cause }));
  }
}

function timeUntil(moment: number): number {
  return Math.max(moment - performance.now(), 0);
}
