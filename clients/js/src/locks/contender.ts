import { hostname } from 'node:os';
import { checkText } from '../encoding.js';
import * as entity from '../entity.js';
import { Entry } from '../entry.js';
import { KvUnavailableError } from '../errors.js';
import { logFailure } from '../log.js';
import { afterFailures, afterRefusals } from '../transport/backoff.js';
import type { Place } from '../transport/key-queues.js';
import { isEarlyExpiry } from '../transport/retry-rule.js';
import type { Ring } from '../transport/ring.js';
import { Lock } from './lock.js';
import { NOTE_INTERVAL, QueuePosition } from './queue-position.js';
import { LockRecord } from './record.js';
import { type LockOptions, timingOf } from './timing.js';

/** Enough for a healthy ring. What is not taken back by then expires. */
const WITHDRAWAL_TIMEOUT = 1000;
/** Short, since a node that hangs is noticed only when a long poll is overdue. */
const POLL_WAIT = 5000;
/** For how long a waiter's look for a note serves the waiters behind it. Notes are not written more often. */
const LOOK_VALIDITY = NOTE_INTERVAL / 2;

/** One acquisition. Disposing of it takes back what it wrote, except for a lock that it has handed out. */
export class Contender implements AsyncDisposable {
  readonly #ring: Ring;
  readonly #record: LockRecord;
  readonly #signal?: AbortSignal;
  #position: QueuePosition;
  #place?: Place;
  #lock?: Lock;
  #looksFrom = -Infinity;
  #heirWait?: number;
  #failedPolls = 0;
  /** The key has no value, but its last holder may still be at work. No event tells of the end of that. */
  #hasMetEarlyExpiry = false;

  constructor(ring: Ring, key: string, options: LockOptions) {
    const owner = options.owner ?? `${hostname()}:${process.pid}`;
    this.#ring = ring;
    this.#record = new LockRecord(ring, checkText(key), owner, timingOf(options));
    this.#position = new QueuePosition(ring, key, owner);
    this.#signal = options.signal;
  }

  async tryAcquire(): Promise<Lock | undefined> {
    if (await this.#mustGiveWay()) return undefined;
    const claim = await this.#record.claim(this.#signal).catch((error: unknown) => {
      if (!isEarlyExpiry(error)) throw error;
    });
    this.#hasMetEarlyExpiry = !claim;
    this.#signal?.throwIfAborted();
    this.#ring.closed.throwIfAborted();
    if (claim instanceof Entry) this.#position.saw(claim);
    else if (claim) {
      this.#heirWait = this.#position.win(claim.version);
      this.#lock = new Lock(this.#record, claim, [this.#ring.closed, this.#ring.leaving]);
    }
    return this.#lock;
  }

  /** Contends only after the client's earlier waiters for the key. One that gives up leaves it its position. */
  async acquire(): Promise<Lock> {
    const place = (this.#place = this.#ring.lockQueues.join(this.#record.key));
    await place.wait(this.#signal, this.#ring.closed);
    this.#position = place.inherit(this.#position);
    this.#looksFrom = (place.line.lookedAt ?? -Infinity) + LOOK_VALIDITY;
    // The waiter before this one has usually just taken the key, so a try would only delay its release.
    let lock = await (place.line.hasReachedRing ? this.#tryWhenClaimable() : this.#tryFirst(place));
    while (!lock) {
      // The key stays free until the next in line takes it, and for good if that one is dead.
      await this.#ring.pause(this.#hasMetEarlyExpiry ? afterRefusals(1) : afterFailures(1), this.#signal);
      lock = await this.#tryWhenClaimable();
    }
    return lock;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    const ended = this.#place?.leave(this.#lock !== undefined, this.#heirWait);
    if (ended instanceof QueuePosition) await ended.leave(WITHDRAWAL_TIMEOUT).catch(logFailure);
    if (!this.#lock) await this.#record.remove(WITHDRAWAL_TIMEOUT).catch(logFailure);
  }

  async #mustGiveWay(): Promise<boolean> {
    // A late write of this contender may have the key, which is then of no use to the next in line.
    if (this.#record.mayExist || performance.now() < this.#looksFrom) return false;
    const must = await this.#position.mustGiveWay(this.#signal);
    if (this.#place && !must) this.#place.line.lookedAt = performance.now();
    return must;
  }

  /** It fails as any call does, so that a wrong URL is noticed. */
  async #tryFirst(place: Place): Promise<Lock | undefined> {
    try {
      const lock = await this.tryAcquire();
      place.line.hasReachedRing = true;
      return lock;
    } catch (error) {
      place.failOthers(error, this.#ring.settings.timeout);
      throw error;
    }
  }

  async #tryWhenClaimable(): Promise<Lock | undefined> {
    try {
      await this.#untilClaimable();
      return await this.tryAcquire();
    } catch (error) {
      if (!(error instanceof KvUnavailableError)) throw error;
      logFailure(error);
      return undefined;
    }
  }

  /** Until the key is free, or has a write of this contender that arrived late. */
  async #untilClaimable(): Promise<void> {
    let entry = await this.#read();
    for (;;) {
      await this.#position.keep(this.#signal).catch(logFailure);
      if (!entry || this.#record.isMine(entry)) return;
      this.#position.saw(entry);
      entry = await this.#poll(entry).catch((error: unknown) => this.#readAfter(error));
    }
  }

  #read(): Promise<Entry | undefined> {
    return this.#ring.send(entity.get(this.#record.key), { signal: this.#signal });
  }

  /** A node at its limit of watches still serves reads, and all waiters behind this one depend on it. */
  async #readAfter(error: unknown): Promise<Entry | undefined> {
    if (!(error instanceof KvUnavailableError)) throw error;
    await this.#ring.pause(afterFailures(++this.#failedPolls), this.#signal);
    return this.#read();
  }

  async #poll(seen: Entry): Promise<Entry | undefined> {
    const wait = this.#position.deservesNote ? NOTE_INTERVAL : POLL_WAIT;
    const entry = await this.#ring.send(entity.poll(seen, wait), {
      signal: this.#signal,
      deadline: this.#ring.newDeadline() + wait,
      attemptTimeout: this.#ring.settings.attemptTimeout + wait,
      skipsQueue: true,
      triesOnce: true,
    });
    this.#failedPolls = 0;
    // A stopping node answers at once.
    if (entry === seen) await this.#ring.pause(afterFailures(1), this.#signal);
    return entry;
  }
}
