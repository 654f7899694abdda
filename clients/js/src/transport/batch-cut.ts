/** A request up to this size does not time out because of its size. */
const MIN = 4 * 1024;
/** The share of the attempt timeout after which a failure counts as a timeout, since a proxy may give up first. */
const LATE = 0.4;
/** Any two requests in a row exceed the limit, so eight of a quarter's size hold all that has timed out. */
const REQUESTS = 8;

/** A request of a batch that has failed as a whole. */
export interface FailedRequest {
  operations: number;
  bytes: number;
  duration: number;
}

/**
 * Makes a few requests smaller after one has timed out, so that the caller's repeat gets through a slow link. They are
 * counted, since the timeout may have had another cause than size.
 */
export class BatchCut {
  readonly #late: number;
  #limit = Infinity;
  #left = 0;

  constructor(attemptTimeout: number) {
    this.#late = attemptTimeout * LATE;
  }

  /** Takes the failures of one batch. Those of several batches do not add up, or the cut would outlast an outage. */
  ended(failures: FailedRequest[]): void {
    const timeouts = failures.filter((one) => one.operations > 1 && one.bytes > MIN && one.duration > this.#late);
    for (const { bytes } of timeouts) this.#limit = Math.min(this.#limit, Math.max(bytes / 4, MIN));
    this.#left = Math.max(this.#left, REQUESTS * timeouts.length);
  }

  /** Whether a request must end before it reaches this size. If so, it is counted. */
  trySplit(bytes: number): boolean {
    if (bytes <= this.#limit) return false;
    if (--this.#left === 0) this.#limit = Infinity;
    return true;
  }
}
