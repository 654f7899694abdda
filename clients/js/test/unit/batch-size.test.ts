import { expect, test } from 'vitest';
import { BatchSize } from '../../src/transport/batch-size.js';

const FIRST = 128 * 1024;

test.each<[string, number, number, boolean, number]>([
  ['a timeout', 100_000, 5000, false, 25_000],
  ['a timeout near the minimum', 5000, 5000, false, 4096],
  ['a small request to a node that hangs', 4096, 5000, false, FIRST],
  ['a timeout of one large value', 900_000, 5000, false, FIRST],
  ['a quick failure', 100_000, 10, false, FIRST],
  ['a slow success', 100_000, 2001, true, FIRST],
  ['a quick success', 100_000, 2000, true, 200_000],
  ['a quick success of a small request', 100, 10, true, FIRST],
  ['a quick success of one large value', 900_000, 10, true, 1 << 20],
])('the limit after %s', (_, bytes, duration, isServed, limit) => {
  const size = new BatchSize(5000);
  size.record(bytes, duration, isServed, 0);
  expect(size.limitAt(0)).toBe(limit);
});

test('a pause ends a higher limit, but not a lower one', () => {
  const size = new BatchSize(5000);
  size.record(FIRST, 10, true, 0);
  expect([size.limitAt(2000), size.limitAt(2001)]).toEqual([2 * FIRST, FIRST]);
  size.record(FIRST, 5000, false, 8000);
  expect(size.limitAt(60_000)).toBe(FIRST / 4);
});
