import { expect, onTestFinished, test, vi } from 'vitest';
import { Kv } from '../../src/index.js';
import { BatchCut } from '../../src/transport/batch-cut.js';
import { answer, fakeNode, type Received, type Reply } from '../support/fake-node.js';
import { range } from '../support/helpers.js';

const FLOOR = 128 * 1024;

const operationsOf = ({ body }: Received) => (JSON.parse(body) as { operations: unknown[] }).operations;

const serve: Reply = (response, request) =>
  answer(200, JSON.stringify({ results: operationsOf(request).map(() => ({ status: 201 })) }))(response, request);

const timeOut: Reply = () => vi.advanceTimersByTime(5001);

function puts(count: number, size: number) {
  return range(count).map((index) => ({ op: 'put' as const, key: `${index}`, value: new Uint8Array(size) }));
}

function stopTime(): void {
  onTestFinished(() => void vi.useRealTimers());
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] });
}

test.each<[string, number, number, number, number]>([
  ['a timeout', 2, 100_000, 5000, 25_000],
  ['a timeout near the minimum', 2, 5000, 5000, 4096],
  ['a small request to a node that hangs', 2, 4096, 5000, 1 << 20],
  ['a timeout of one large value', 1, 900_000, 5000, 1 << 20],
  ['a quick failure', 2, 100_000, 10, 1 << 20],
])('the largest request after %s', (_, operations, bytes, duration, limit) => {
  const cut = new BatchCut(5000);
  cut.ended([{ operations, bytes, duration }]);
  expect([cut.trySplit(limit), cut.trySplit(limit + 1)]).toEqual([false, limit < 1 << 20]);
});

test('each timeout cuts eight requests, to a quarter of the smallest', () => {
  const cut = new BatchCut(5000);
  cut.ended([40_000, 100_000].map((bytes) => ({ operations: 2, bytes, duration: 5000 })));
  expect(range(20).filter(() => cut.trySplit(10_001))).toHaveLength(16);
  cut.ended([{ operations: 2, bytes: 100_000, duration: 5000 }]);
  expect(cut.trySplit(10_001)).toBe(false);
});

test('the timeouts of many batches cut no more requests than those of one', () => {
  const cut = new BatchCut(5000);
  for (const bytes of range(100).map(() => 40_000)) cut.ended([{ operations: 2, bytes, duration: 5000 }]);
  expect(range(20).filter(() => cut.trySplit(10_001))).toHaveLength(8);
});

test('while the ring hangs, the cut costs a batch only one more request', async () => {
  const node = await fakeNode(timeOut);
  stopTime();
  using kv = new Kv({ urls: node.url });
  await kv.batch(puts(12, 8000));
  await kv.batch(puts(12, 8000));
  const batches = node.requests.filter(({ body }) => body);
  expect(batches.map((request) => operationsOf(request).length)).toEqual([12, 3, 9]);
});

test('repeated keys share requests, and the operations of each key keep their order', async () => {
  const node = await fakeNode(serve);
  using kv = new Kv({ urls: node.url });
  const keys = ['a', 'a', 'b', 'b', 'c', 'c'];
  const results = await kv.batch(keys.map((key, index) => ({ op: 'put' as const, key, value: `${index}` })));
  expect(results.map(({ key }) => key)).toEqual(keys);
  expect(node.requests.filter(({ body }) => body).map(operationsOf)).toMatchObject([
    ['0', '2', '4'].map((text) => ({ value: btoa(text) })),
    ['1', '3', '5'].map((text) => ({ value: btoa(text) })),
  ]);
});

test('the requests of a batch grow only as the link proves fast', async () => {
  const node = await fakeNode(serve);
  using kv = new Kv({ urls: node.url, timeout: 600_000, attemptTimeout: 600_000 });
  await kv.batch(puts(80, 30_000));
  const sizes = node.requests.map(({ body }) => body.length);
  expect(sizes[0]).toBeLessThan(FLOOR);
  expect(Math.max(...sizes)).toBeGreaterThan(1 << 19);
});

test('a batch stays with one node, and what it has proved there does not hold for the next', async () => {
  const nodes = [await fakeNode(serve), await fakeNode(serve)];
  using kv = new Kv({ urls: nodes.map(({ url }) => url), timeout: 600_000, attemptTimeout: 600_000 });
  await kv.batch(puts(12, 30_000));
  expect(nodes.map(({ requests }) => requests.length).toSorted()).toEqual([0, 3]);
  await kv.batch(puts(12, 30_000));
  expect(nodes.map(({ requests }) => requests.map((one) => operationsOf(one).length))).toEqual([[3, 6, 3], [3, 6, 3]]);
});

test('a timeout does not slow the rest of its batch, and adds only a few requests to the next', async () => {
  const node = await fakeNode(timeOut, (response, request) => {
    // Too slow to earn a larger request.
    vi.advanceTimersByTime(2100);
    serve(response, request);
  });
  stopTime();
  using kv = new Kv({ urls: node.url });
  await kv.batch(puts(36, 8000));
  await kv.batch(puts(48, 8000));
  const counts = node.requests.map((request) => operationsOf(request).length);
  expect(counts).toEqual([12, 12, 12, ...range(8).map(() => 3), 12, 12]);
});

test('a repeat gets through a slow link, although other batches come in between', async () => {
  const reply: Reply = (response, request) => (request.body.length > 60_000 ? timeOut : serve)(response, request);
  const node = await fakeNode(reply);
  stopTime();
  using kv = new Kv({ urls: node.url });
  expect((await kv.batch(puts(36, 8000))).some(({ ok }) => ok)).toBe(false);
  for (const count of range(30)) await kv.batch(puts(count % 3, 100));
  expect((await kv.batch(puts(36, 8000))).every(({ ok }) => ok)).toBe(true);
});
