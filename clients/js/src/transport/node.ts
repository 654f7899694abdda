import type { KvError } from '../errors.js';
import { debug } from '../log.js';
import { afterFailures } from './backoff.js';
import type { Endpoint } from './endpoint.js';
import { Queue } from './queue.js';
import { SMALL_BODY, UploadQueue, type UploadWindow } from './upload-window.js';

/** Each request takes a connection, so a burst of calls must queue. */
const MAX_REQUESTS = 64;

/** What the client knows of a node. After a failure it is avoided, so that no write is risked on a node that hangs. */
export class Node {
  readonly queue = new Queue(() => MAX_REQUESTS);
  /** The end of the last pause that the node has asked for. */
  busyUntil = 0;
  readonly #smallUploads: UploadQueue;
  readonly #largeUploads: UploadQueue;
  /** Only the answer to a call ends the failing, since a ready node may lack a quorum. */
  #failingSince = Infinity;
  #failedAt = -Infinity;
  #heardAt = -Infinity;
  #failures = 0;
  #probeAt = 0;
  #isProbing = false;

  constructor(readonly endpoint: Endpoint, newWindow: () => UploadWindow) {
    this.#smallUploads = new UploadQueue(newWindow());
    this.#largeUploads = new UploadQueue(newWindow());
  }

  get url(): string {
    return this.endpoint.url;
  }

  get isAvoided(): boolean {
    return this.#failures > 0;
  }

  /** How long the node has been seen failing, without sending any part of a successful answer. */
  get outage(): number {
    return Math.max(this.#failedAt - this.#failingSince, 0);
  }

  uploadsOf(bodySize: number): UploadQueue {
    return bodySize > SMALL_BODY ? this.#largeUploads : this.#smallUploads;
  }

  /** Bytes of a successful answer to a call have arrived. */
  heard(now: number): void {
    this.#heardAt = now;
    this.#failingSince = Infinity;
  }

  /** For calls, and not for probes. */
  served(): void {
    const now = performance.now();
    this.queue.servedAt = now;
    // Small bodies may fill their window while they wait for a place behind reads.
    if (this.queue.hasWaiters) this.#smallUploads.servedAt = now;
    this.heard(now);
    this.#restore();
  }

  failed(error: KvError, sentAt = performance.now()): void {
    debug('%s', error.message);
    this.#failedAt = performance.now();
    this.#failingSince = Math.min(this.#failingSince, Math.max(sentAt, this.#heardAt));
    this.#probeAt = this.#failedAt + (error.retryAfter ?? 0) + afterFailures(++this.#failures);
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
