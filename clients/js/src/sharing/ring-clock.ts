/** An estimate of ring time, in Unix milliseconds. Until a node has told it, it is this machine's time. */
export class RingClock {
  /** To the wall clock, since the monotonic one stands still while a machine sleeps. */
  #offset = 0;

  /** @param moment By `performance.now()`. */
  at(moment: number): number {
    return Math.floor(Date.now() + this.#offset + moment - performance.now());
  }

  /** The header has taken time to arrive, so the estimate is never ahead. */
  set(header: string | undefined): void {
    if (header && /^\d+$/.test(header)) this.#offset = Number(header) - Date.now();
  }
}
