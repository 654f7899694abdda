/** Pauses in milliseconds, which double up to a limit, and vary so that clients spread out. */
function backoff(first: number, limit: number): (count: number) => number {
  return (count) => (Math.min(first * 2 ** (count - 1), limit) * (1 + Math.random())) / 2;
}

export const afterFailures = backoff(100, 2000);

/** Added to Retry-After, which is the same for a whole crowd. */
export const afterRefusals = backoff(500, 2000);

export const afterConflicts = backoff(4, 250);
