import { expect, test, vi } from 'vitest';
import { AbortScope } from '../../src/transport/abort-scope.js';
import { Link, Upload } from '../../src/transport/link.js';
import { Queue } from '../../src/transport/queue.js';
import { UploadQueue, UploadWindow } from '../../src/transport/upload-window.js';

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

test('an upload that was overtaken admits others when it ends, and gives its room back only once', async () => {
  const queue = new UploadQueue(new UploadWindow(1, 5000));
  const limit = vi.spyOn(queue.window, 'sizeAt').mockReturnValue(100);
  const overtaken = new Upload(queue, 100);
  queue.tryEnter(100);
  overtaken.leave();
  queue.tryEnter(100);
  using scope = new AbortScope();
  const waiting = Queue.enterAny([queue], 100, scope);

  limit.mockReturnValue(200);
  overtaken.leave();

  expect(queue.load).toBe(200);
  expect(await waiting).toBe(queue);
});

test.each([[2049, 2049], [2048, 4096]])('two uploads of %i bytes hold %i once the later is confirmed', (size, load) => {
  const link = new Link();
  const queue = new UploadQueue(new UploadWindow(1, 5000));
  queue.tryEnter(2 * size);
  link.enter(0, new Upload(queue, size));

  link.leave(link.enter(1, new Upload(queue, size)), 2);

  expect(queue.load).toBe(load);
});
