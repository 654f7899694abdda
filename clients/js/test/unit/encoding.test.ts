import { expect, test } from 'vitest';
import { decodeExpiry } from '../../src/encoding.js';

test('an expiry beyond the range of dates is the last date', () => {
  expect(decodeExpiry(Number.MAX_SAFE_INTEGER)?.toISOString()).toBe('+275760-09-13T00:00:00.000Z');
});
