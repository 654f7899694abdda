import type { KvError } from '../errors.js';
import { debug } from '../log.js';
import { afterFailures } from './backoff.js';
import type { Endpoint } from './endpoint.js';
import { Queue } from './queue.js';
import type { Uplink } from './uplink.js';

/** Each request takes a connection, so a burst of calls must queue. */
const MAX_REQUESTS = 64;

/** A shorter failure may be a restart, or a moment of overload. */
const OUTAGE = 1000;

/** What the client knows of a node. After a failure it is avoided, so that no write is risked on a node that hangs. */
export class Node {
  readonly queue = new Queue(MAX_REQUESTS);
  /** The end of the last pause that the node has asked for. */
  busyUntil = 0;
  /** Only a served call ends the failing, since a ready node may lack a quorum. */
  #failingSince = Infinity;
  #failures = 0;
  #probeAt = 0;
  #isProbing = false;

  constructor(readonly endpoint: Endpoint, readonly uplink: Uplink) {}

  get url(): string {
    return this.endpoint.url;
  }

  get isAvoided(): boolean {
    return this.#failures > 0;
  }

  get isDown(): boolean {
    return performance.now() - this.#failingSince >= OUTAGE;
  }

  /** For calls, and not for probes. */
  served(): void {
    this.queue.servedAt = performance.now();
    this.#failingSince = Infinity;
    this.#restore();
  }

  failed(error: KvError): void {
    debug('%s', error.message);
    this.#failingSince = Math.min(this.#failingSince, performance.now());
    this.#probeAt = performance.now() + (error.retryAfter ?? 0) + afterFailures(++this.#failures);
  }

  /** @param probe Returns why the node is not ready, and never rejects. */
  async probeIfDue(probe: () => Promise<KvError | undefined>): Promise<void> {
    if (!this.isAvoided || this.#isProbing || performance.now() < this.#probeAt) return;
    this.#isProbing = true;
    const error = await probe();
    this.#isProbing = false;
    if (error) this.failed(error);
    else this.#restore();
  }

  #restore(): void {
    if (this.isAvoided) debug('%s is ready again.', this.url);
    this.#failures = 0;
  }
}
