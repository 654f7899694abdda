import { Queue } from './queue.js';

/** Bodies up to this size have a window of their own, and so never wait for a large one. */
export const SMALL_BODY = 2 * 1024;
/** What all nodes together take without any proof. With the default attempt timeout, 30 KB a second carry it. */
export const FLOOR = 128 * 1024;
/** The share of the attempt timeout for which a delivery counts, from when it was sent. */
const MEMORY = 0.4;
/** With `MEMORY`, a full window needs 0.6 attempt timeouts at the speed that was proved. */
const GROWTH = 1.5;

/** The limit on a node's requests keeps smaller bodies within the floor. */
export function needsWindow(bodySize: number, urls: number): boolean {
  return bodySize * urls > SMALL_BODY;
}

/** An upload that a node has served. */
export interface Delivery {
  bytes: number;
  sentAt: number;
  /** The bytes in flight to the node when the upload began, including its own. */
  inFlight: number;
}

/**
 * The limit on the bytes in flight to one node, by the rule for uploads of docs/design/clients.md. It goes by what the
 * node has just taken, since a delay does not say whether the link, the distance or a disk is slow.
 */
export class UploadWindow {
  readonly #floor: number;
  readonly #memory: number;
  /** In the order of sending. Those before `#first` have expired, and are removed in bulk. */
  readonly #deliveries: Delivery[] = [];
  #first = 0;
  #bytes = 0;
  /** The deliveries that had more in flight than any later one, in the order of sending. */
  readonly #peaks: Delivery[] = [];

  constructor(urls: number, attemptTimeout: number) {
    this.#floor = FLOOR / urls;
    this.#memory = attemptTimeout * MEMORY;
  }

  /** An upload may start while fewer bytes than this are in flight. */
  sizeAt(now: number): number {
    this.#expire(now);
    const credit = Math.min(this.#bytes, this.#peaks[0]?.inFlight ?? 0);
    return this.#floor + GROWTH * credit;
  }

  /** Searches from the end, since answers come nearly in the order of sending. */
  delivered(delivery: Delivery): void {
    const isEarlier = ({ sentAt }: Delivery) => sentAt <= delivery.sentAt;
    this.#deliveries.splice(Math.max(this.#deliveries.findLastIndex(isEarlier) + 1, this.#first), 0, delivery);
    this.#bytes += delivery.bytes;

    const later = this.#peaks.findLastIndex(isEarlier) + 1;
    if ((this.#peaks[later]?.inFlight ?? 0) >= delivery.inFlight) return;
    const lower = this.#peaks.findLastIndex(({ inFlight }) => inFlight > delivery.inFlight) + 1;
    this.#peaks.splice(lower, later - lower, delivery);
  }

  #expire(now: number): void {
    const isOld = (delivery?: Delivery): delivery is Delivery => !!delivery && now - delivery.sentAt > this.#memory;
    while (isOld(this.#peaks[0])) this.#peaks.shift();
    for (let oldest; isOld((oldest = this.#deliveries[this.#first])); this.#first++) this.#bytes -= oldest.bytes;
    if (this.#first > this.#deliveries.length / 2) {
      this.#deliveries.splice(0, this.#first);
      this.#first = 0;
    }
  }
}

/** Uploads to one node. Their weights are bytes, and the limit is the window. */
export class UploadQueue extends Queue {
  constructor(readonly window: UploadWindow) {
    super(() => window.sizeAt(performance.now()));
  }
}
