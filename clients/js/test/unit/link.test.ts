import { expect, test } from 'vitest';
import { Link } from '../../src/transport/link.js';

test('a confirmation counts for all later attempts, and for no earlier one', () => {
  const link = new Link();
  const [first, upload, next, last] = [link.enter(0), link.enter(1), link.enter(2), link.enter(3)];
  link.leave(upload, 10);
  expect([first, next, last].map((place) => link.waitOf(place))).toEqual([0, 8, 7]);

  link.leave(next);
  expect(link.waitOf(last)).toBe(7);
  link.leave(link.enter(11), 12);
  expect([first, last, link.enter(13)].map((place) => link.waitOf(place))).toEqual([0, 7, 0]);
  link.leave(first, 20);
  expect(link.waitOf(last)).toBe(17);
});
