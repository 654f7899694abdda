/** A request up to this size does not time out because of its size. */
const MIN = 4 * 1024;
/** What a request may have without any proof. */
const FIRST = 128 * 1024;
/** A quarter of the usual limit, since a node with little memory takes less. */
const MAX = 1024 * 1024;
/** The share of the attempt timeout within which twice the bytes would still have been in time. */
const QUICK = 0.4;

/**
 * The limit on the bytes of one request of a batch. A request must cross the link within an attempt timeout, so the
 * client's batches share what earlier requests have shown.
 */
export class BatchSize {
  readonly #quick: number;
  #limit = FIRST;
  #provedAt = -Infinity;

  constructor(attemptTimeout: number) {
    this.#quick = attemptTimeout * QUICK;
  }

  limitAt(now: number): number {
    // The link may have slowed since.
    if (now - this.#provedAt > this.#quick) this.#limit = Math.min(this.#limit, FIRST);
    return this.#limit;
  }

  record(bytes: number, duration: number, isServed: boolean, now: number): void {
    const isQuick = duration <= this.#quick;
    if (isServed && isQuick && 2 * bytes >= this.#limit) {
      this.#limit = Math.min(2 * bytes, MAX);
      this.#provedAt = now;
    } else if (!isServed && !isQuick && bytes > MIN) {
      this.#limit = Math.min(Math.max(bytes / 4, MIN), this.#limit);
    }
  }

  /** For a batch that leaves its caller nothing to repeat. The timeout may have had another cause than size. */
  recover(): void {
    this.#limit = Math.max(this.#limit, FIRST);
  }
}
