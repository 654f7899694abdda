import { expect, test } from 'vitest';
import { Kv } from '../../src/index.js';
import { Uplink } from '../../src/transport/uplink.js';
import { answer, fakeNode, hang, problem, type Reply } from '../support/fake-node.js';
import { range } from '../support/helpers.js';

const SIZE = 100_000;

/** Sends 300 uploads in virtual time, through a link that carries one after the other. */
function simulate(uplink: Uplink, bytesPerMs: number, latency: number, start = 0) {
  const queue = uplink.queueAt(start);
  const flying: { load: number; sentAt: number; endsAt: number }[] = [];
  const run = { now: start, longest: 0 };
  let linkFreeAt = start;
  let waiting = 300;
  for (;;) {
    for (; waiting > 0 && queue.tryEnter(SIZE); waiting--) {
      linkFreeAt = Math.max(linkFreeAt, run.now) + SIZE / bytesPerMs;
      flying.push({ load: queue.load, sentAt: run.now, endsAt: linkFreeAt + latency });
    }
    const upload = flying.shift();
    if (!upload) return run;
    run.now = upload.endsAt;
    run.longest = Math.max(run.longest, run.now - upload.sentAt);
    uplink.measured(upload.load, upload.sentAt, run.now, true);
    queue.leave(SIZE);
  }
}

test.each([
  [30, 1], [100, 1], [500, 1], [500, 300], [10_000, 1], [10_000, 1000], [1_000_000, 1],
])('a link of %i KB/s and %i ms is kept busy, and its backlog short', (bytesPerMs, latency) => {
  const { now, longest } = simulate(new Uplink(5000), bytesPerMs, latency);
  const alone = SIZE / bytesPerMs + latency;
  expect(longest).toBeLessThanOrEqual(alone + 1000);
  expect(now).toBeLessThan((1.1 * 300 * SIZE) / bytesPerMs + 15 * alone);
});

test('a link that was fast before a pause is measured again', () => {
  const uplink = new Uplink(5000);
  simulate(uplink, 1_000_000, 1);
  expect(simulate(uplink, 500, 1, 10_000).longest).toBeLessThan(1000);
});

test('reads, small writes and the renewals of a lock do not wait behind uploads', async () => {
  const reply: Reply = (response, request) => (request.body.length < SIZE ? answer(200) : hang)(response, request);
  const node = await fakeNode(problem(404, 'not-found'), reply);
  using kv = new Kv({ urls: node.url, timeout: 600_000, attemptTimeout: 600_000 });
  await kv.lock('lock', { ttl: 600_000, renewInterval: 10 });
  void Promise.allSettled(range(100).map(() => kv.put('large', 'x'.repeat(SIZE))));
  await Promise.all([kv.get('small'), kv.put('small', 'b')]);

  const count = (key: string) => node.requests.filter(({ url }) => url?.includes(`id=${key}`)).length;
  const before = count('lock');
  await expect.poll(() => count('lock')).toBeGreaterThan(before + 2);
  await expect.poll(() => count('large')).toBe(1);
});

test('the requests of a batch grow only as the link proves fast', async () => {
  const node = await fakeNode((response, request) => {
    const { operations } = JSON.parse(request.body) as { operations: unknown[] };
    answer(200, JSON.stringify({ results: operations.map(() => ({ status: 201 })) }))(response, request);
  });
  using kv = new Kv({ urls: node.url, timeout: 600_000, attemptTimeout: 600_000 });
  await kv.batch(range(80).map((index) => ({ op: 'put', key: `${index}`, value: new Uint8Array(30_000) })));
  const sizes = node.requests.map(({ body }) => body.length);
  expect(sizes[0]).toBeLessThan(1 << 17);
  expect(Math.max(...sizes)).toBeGreaterThan(1 << 19);
});

test('uploads do not wait behind those to a node that hangs', async () => {
  const [hanging, live] = [await fakeNode(hang), await fakeNode(answer(201))];
  using kv = new Kv({ urls: [hanging.url, live.url], timeout: 600_000, attemptTimeout: 600_000 });
  const put = () => kv.put('large', 'x'.repeat(SIZE));
  void Promise.allSettled(range(10).map(put));
  await expect.poll(() => [hanging.requests.length, live.requests.length]).toEqual([1, 9]);
  await Promise.all(range(4).map(put));
  expect(live.requests).toHaveLength(13);
});
