import { checkDuration } from '../options.js';

/** All times are in milliseconds. */
export interface LockOptions {
  /** How long the lock outlives its last renewal, and so the wait after a holder dies. By default 15 s. */
  ttl?: number;
  /** The time from one renewal to the next. By default a quarter of `ttl`. */
  renewInterval?: number;
  /** How long before the lock could expire its signal is aborted. By default a fifth of `ttl`. */
  safetyMargin?: number;
  /** Names the holder in the key's value, for people to read. By default the machine and the process. */
  owner?: string;
  /** Ends the wait for the lock. It has no effect on a lock that is held. */
  signal?: AbortSignal;
}

export interface Timing {
  ttl: number;
  interval: number;
  /** How long after the start of a successful write the holder may act. */
  validity: number;
}

export function timingOf({ ttl = 15_000, renewInterval = ttl / 4, safetyMargin = ttl / 5 }: LockOptions): Timing {
  const validity = checkDuration('ttl', ttl, 1000) - checkDuration('safetyMargin', safetyMargin, 0);
  if (checkDuration('renewInterval', renewInterval) >= validity) {
    throw new RangeError(
      `renewInterval (${renewInterval}) and safetyMargin (${safetyMargin}) must add up to less than ttl (${ttl}).`,
    );
  }
  return { ttl, interval: renewInterval, validity };
}
