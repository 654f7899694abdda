import { AsyncLocalStorage } from 'node:async_hooks';
import * as entity from './entity.js';
import { Entry, type Value } from './entry.js';
import { KvConflictError, KvUnavailableError } from './errors.js';
import type { Expiry } from './operations.js';
import type { CallOptions } from './options.js';
import { AbortScope } from './transport/abort-scope.js';
import { afterConflicts } from './transport/backoff.js';
import type { Place } from './transport/key-queues.js';
import type { Request } from './transport/request.js';
import type { Ring } from './transport/ring.js';

/** The new value, `null` to delete the key, or `undefined` to leave it as it is. */
export type Change = Value | null | undefined;

export type Updater = (current: Entry | undefined) => Change | Promise<Change>;

const CONFLICT = Symbol('conflict');

/** Set within the updater of an update that has a turn. Another update that waited there could wait for itself. */
const inTurn = new AsyncLocalStorage<true>();

/** Reads, changes, and writes if nobody else has. After a conflict, a client's updates of the key take turns. */
export class Update {
  readonly #ring: Ring;
  readonly #key: string;
  readonly #updater: Updater;
  readonly #options: Expiry & CallOptions;
  #attempts = 0;
  #place?: Place;

  constructor(ring: Ring, key: string, updater: Updater, { ttl, signal }: Expiry & CallOptions) {
    this.#ring = ring;
    this.#key = key;
    this.#updater = updater;
    this.#options = { ttl, signal };
  }

  async run(): Promise<Entry | undefined> {
    if (inTurn.getStore()) return this.#repeat();
    const result = await this.#attempt({ givesWay: true });
    if (result !== CONFLICT) return result;
    try {
      this.#goToBack();
      await this.#turn();
      const entry = await this.#repeat();
      this.#place?.noteSuccess();
      return entry;
    } finally {
      this.#place?.[Symbol.dispose]();
    }
  }

  #goToBack(): void {
    const earlier = this.#place;
    this.#place = this.#ring.updateQueues.join(this.#key);
    earlier?.[Symbol.dispose]();
  }

  async #turn(): Promise<void> {
    await this.#place?.wait(this.#options.signal, this.#ring.closed);
  }

  async #repeat(): Promise<Entry | undefined> {
    let deadline = this.#ring.newDeadline();
    for (;;) {
      const result = await this.#attempt({ givesWay: false });
      if (result !== CONFLICT) return result;
      // Only checked between attempts: a write that the deadline cut short would have no outcome.
      if (performance.now() >= deadline) break;
      // A quicker update may win where this one keeps losing.
      if (this.#place) this.#goToBack();
      await this.#ring.pause(afterConflicts(this.#attempts), this.#options.signal);
      await this.#turn();
      deadline += this.#place?.fruitfulWait ?? 0;
    }
    const message = `Other writers changed the key in all ${this.#attempts} attempts. Nothing was written.`;
    throw new KvUnavailableError(message);
  }

  async #attempt({ givesWay }: { givesWay: boolean }): Promise<Entry | undefined | typeof CONFLICT> {
    // With a read in each turn, a queue could drain more slowly than the same updates run without one.
    const sighting = this.#place?.sighting;
    const current = sighting ? sighting.entry : await this.#send(entity.get(this.#key));
    const value = await this.#change(current);
    if (value === undefined || (value === null && !current)) return current;
    // A newcomer that wrote ahead of a queue could starve it.
    if (givesWay && this.#ring.updateQueues.has(this.#key)) return CONFLICT;

    this.#attempts++;
    const { ttl } = this.#options;
    const unchanged = current ? { ifVersion: current.version } : { ifExists: false };
    const options = { ...unchanged, ttl, keepExpiry: !ttl };
    try {
      if (value !== null) return await this.#send(entity.put(this.#key, value, options));
      return await this.#send(entity.remove(this.#key, unchanged));
    } catch (error) {
      if (error instanceof KvConflictError) return CONFLICT;
      throw error;
    }
  }

  /** An updater that outlasts the timeout loses its turn, since it may be waiting for a later one. */
  async #change(current: Entry | undefined): Promise<Change> {
    const [place, updater] = [this.#place, this.#updater];
    if (!place) return updater(current);
    using expiry = new AbortScope().abortAfter(this.#ring.settings.timeout);
    expiry.onAbort(() => place[Symbol.dispose]());
    return await inTurn.run(true, updater, current);
  }

  /** The other updates learn of the key's state, or of the ring's error, but not of the updater's. */
  async #send(request: Request<Entry | undefined> | Request<void>): Promise<Entry | undefined> {
    this.#place?.share(undefined);
    const askedAt = performance.now();
    try {
      const result = await this.#ring.send<unknown>(request, { signal: this.#options.signal });
      const entry = result instanceof Entry ? result : undefined;
      this.#place?.share({ entry, askedAt });
      return entry;
    } catch (error) {
      this.#place?.failOthers(error, this.#ring.settings.timeout);
      throw error;
    }
  }
}
