import { Queue } from './queue.js';

/** A smaller body costs about as much as its headers, and the limit on a node's requests bounds those. */
export const SMALL_BODY = 1024;
/** With the default attempt timeout, a link of 30 KB a second carries this in time. */
const FIRST_WINDOW = 128 * 1024;
/** After this long without an upload, the link may have become slower. */
const MEMORY = 5000;

/**
 * Limits the bytes that a client uploads to one node at once. The window doubles with each round trip, until uploads
 * are delayed by a tenth of the attempt timeout, or take half of that timeout. So uploads do not make each other time
 * out, and small requests, such as the renewal of a lock, find no long backlog on the link. Nodes behind one link all
 * see its delay, so their windows stop growing together.
 */
export class Uplink {
  readonly #queue = new Queue(FIRST_WINDOW);
  readonly #attemptTimeout: number;
  /** The quickest upload, whose time is put down to distance and disks. A smaller window would not shorten it. */
  #quickest = Infinity;
  #usedAt = -Infinity;

  constructor(attemptTimeout: number) {
    this.#attemptTimeout = attemptTimeout;
  }

  /** The queue for an upload that begins now. Its weights and its capacity are bytes. */
  queueAt(now: number): Queue {
    if (this.#queue.load === 0 && now - this.#usedAt > MEMORY) {
      this.#queue.capacity = FIRST_WINDOW;
      this.#quickest = Infinity;
    }
    return this.#queue;
  }

  /** @param load The bytes that were under way when the upload began, including its own. */
  measured(load: number, sentAt: number, now: number, isServed: boolean): void {
    const duration = now - sentAt;
    this.#usedAt = now;
    if (isServed) {
      this.#queue.servedAt = now;
      this.#quickest = Math.min(this.#quickest, duration);
    }

    const backlog = Math.max(duration - this.#quickest, 0);
    const factor = Math.min(this.#attemptTimeout / 10 / backlog, this.#attemptTimeout / 2 / duration, 2);
    if (factor < 1) this.#queue.capacity = Math.min(this.#queue.capacity, load * factor);
    else if (isServed) this.#queue.capacity = Math.max(this.#queue.capacity, load * factor);
  }
}
