const WARM_UP_ROUNDS = 2;
const ROUNDS = 7;

/** Runs two measurements in turn, and returns their results as a pair for each round after the warm-up. */
export async function inTurns(one, other) {
  const rounds = [];
  while (rounds.length < WARM_UP_ROUNDS + ROUNDS) rounds.push([await one(), await other()]);
  return rounds.slice(WARM_UP_ROUNDS);
}

export function median(values) {
  return values.toSorted((a, b) => a - b)[values.length >> 1];
}
