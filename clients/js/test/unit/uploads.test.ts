import type { ServerResponse } from 'node:http';
import { setImmediate } from 'node:timers/promises';
import { expect, onTestFinished, test, vi } from 'vitest';
import { Kv, KvOutcomeUnknownError } from '../../src/index.js';
import { answer, fakeNode, hang, problem, type Reply, VERSION } from '../support/fake-node.js';
import { range } from '../support/helpers.js';

const SIZE = 100_000;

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
  await expect.poll(() => count('large')).toBe(2);
});

test('the requests of a batch grow only as the link proves fast', async () => {
  const reply: Reply = (response, request) => {
    const { operations } = JSON.parse(request.body) as { operations: unknown[] };
    answer(200, JSON.stringify({ results: operations.map(() => ({ status: 201 })) }))(response, request);
  };
  const node = await fakeNode(reply);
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

test('uploads that wait for a node that hangs end as not applied', async () => {
  const node = await fakeNode(hang);
  using kv = new Kv({ urls: node.url, timeout: 200, attemptTimeout: 600_000 });
  // All get one deadline. A call that began later would have time left when its turn comes.
  const now = performance.now();
  const frozen = vi.spyOn(performance, 'now').mockReturnValue(now);
  const puts = range(50).map(() => kv.put('large', 'x'.repeat(SIZE)).catch(String));
  frozen.mockRestore();
  const outcomes = await Promise.all(puts);
  expect(outcomes.every((outcome) => /^Kv(Unavailable|OutcomeUnknown)Error/.test(outcome))).toBe(true);
  expect(outcomes.at(-1)).toContain('KvUnavailableError: The time ran out before the request could be sent.');
});

test('bodies of up to 2 KiB pass larger ones, and take turns in a window of their own', async () => {
  const nodes = [await fakeNode(hang), await fakeNode(hang)];
  using kv = new Kv({ urls: nodes.map(({ url }) => url), timeout: 600_000, attemptTimeout: 600_000 });
  const sizes = [200_000, 200_000, 2049, ...range(100).map(() => 2048)];
  void Promise.allSettled(sizes.map((size) => kv.put('a', 'x'.repeat(size))));
  const count = (size: number) => nodes.flatMap(({ requests }) => requests).filter(({ body }) => body.length === size);
  await expect.poll(() => [200_000, 2049, 2048].map((size) => count(size).length)).toEqual([2, 0, 64]);
});

test('bodies of up to 2 KiB divided by the number of URLs skip the window', async () => {
  const nodes = [await fakeNode(hang), await fakeNode(hang)];
  using kv = new Kv({ urls: nodes.map(({ url }) => url), timeout: 600_000, attemptTimeout: 600_000 });
  void Promise.allSettled([...range(64).map(() => 2048), 1025, 1024].map((size) => kv.put('a', 'x'.repeat(size))));
  const count = (size: number) => nodes.flatMap(({ requests }) => requests).filter(({ body }) => body.length === size);
  await expect.poll(() => [2048, 1025, 1024].map((size) => count(size).length)).toEqual([64, 0, 1]);
});

test('conditional uploads of one key wait for one node', async () => {
  const nodes = [await fakeNode(answer(201)), await fakeNode(answer(201))];
  using kv = new Kv({ urls: nodes.map(({ url }) => url), timeout: 600_000, attemptTimeout: 600_000 });
  await Promise.all(range(4).map(() => kv.put('a', 'x'.repeat(SIZE), { ifVersion: VERSION })));
  expect(nodes.map(({ requests }) => requests.length).toSorted()).toEqual([0, 4]);
});

test('an upload waits for as long as its node serves other calls', async () => {
  const held: ServerResponse[] = [];
  const node = await fakeNode((response, request) => {
    if (request.body.length > SIZE) held.push(response);
    else answer(200)(response, request);
  });
  onTestFinished(() => void vi.useRealTimers());
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval', 'performance'] });
  using kv = new Kv({ urls: node.url, timeout: 600_000, attemptTimeout: 600_000 });
  const puts = [kv.put('a', 'x'.repeat(2 * SIZE)), kv.put('b', 'x'.repeat(SIZE))];
  while (held.length < 1) await setImmediate();
  for (const step of [400_000, 400_000]) {
    vi.advanceTimersByTime(step);
    await kv.get('c');
  }
  held[0]?.writeHead(201, { etag: `"${VERSION}"` }).end();
  expect(await Promise.all(puts)).toEqual([VERSION, VERSION]);
});

test('a timeout shrinks the requests of batches only until one has no unknown outcome', async () => {
  const node = await fakeNode(hang, (response, request) => {
    const { operations } = JSON.parse(request.body) as { operations: unknown[] };
    // Too slow to earn a larger request.
    vi.advanceTimersByTime(2100);
    answer(200, JSON.stringify({ results: operations.map(() => ({ status: 201 })) }))(response, request);
  });
  onTestFinished(() => void vi.useRealTimers());
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] });
  using kv = new Kv({ urls: node.url });
  const batch = () => kv.batch(range(3).map((index) => ({ op: 'put', key: `${index}`, value: 'x'.repeat(3000) })));
  const lost = batch();
  while (node.requests.length < 1) await setImmediate();
  vi.advanceTimersByTime(5001);
  await lost;
  await vi.advanceTimersByTimeAsync(10_000);

  await batch();
  await batch();
  expect(node.requests.filter(({ body }) => body.includes('operations'))).toHaveLength(1 + 3 + 1);
});

test('a renewal that waits behind uploads is not given up while they are confirmed', async () => {
  const held: ServerResponse[] = [];
  const node = await fakeNode(problem(404, 'not-found'), answer(201), (response) => held.push(response));
  const confirm = (index: number) => held[index]?.writeHead(201, { etag: `"${VERSION}"` }).end();
  onTestFinished(() => void vi.useRealTimers());
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] });
  using kv = new Kv({ urls: node.url });
  // Each attempt of a renewal has 3 s. The upload leaves at once, and the renewal after a real pause.
  await kv.lock('lock', { ttl: 9010, safetyMargin: 0, renewInterval: 10 });
  const upload = kv.put('large', 'x'.repeat(SIZE));
  while (held.length < 2) await setImmediate();
  const renewal = node.requests.findLastIndex(({ url }) => url?.includes('id=lock')) - 2;

  vi.advanceTimersByTime(2000);
  confirm(1 - renewal);
  await upload;
  vi.advanceTimersByTime(2000);
  confirm(renewal);
  while (held.length < 3) await setImmediate();
  expect(node.requests.at(-1)?.method).toBe('PUT');
});

test.each([10_000, 1])('a write of %i bytes outlasts its timeout behind uploads that are confirmed', async (size) => {
  const held: ServerResponse[] = [];
  const node = await fakeNode((response) => held.push(response));
  onTestFinished(() => void vi.useRealTimers());
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] });
  using kv = new Kv({ urls: node.url });
  const puts = [];
  for (const bytes of [...range(5).map(() => 10_000), size]) {
    puts.push(kv.put('a', 'x'.repeat(bytes)));
    while (held.length < puts.length) await setImmediate();
  }

  for (const [index, put] of puts.entries()) {
    vi.advanceTimersByTime(4000);
    held[index]?.writeHead(201, { etag: `"${VERSION}"` }).end();
    expect(await put).toBe(VERSION);
  }
});

// As after a balancer's failover.
test('silent uploads are given up after one attempt timeout, although their URL answers others', async () => {
  const node = await fakeNode(answer(201), hang, hang, hang, answer(201));
  onTestFinished(() => void vi.useRealTimers());
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] });
  using kv = new Kv({ urls: node.url });
  // This earns the credit for three at once.
  await kv.put('a', 'x'.repeat(SIZE));
  const puts = range(3).map(() => kv.put('a', 'x'.repeat(SIZE)).catch((error: unknown) => error));
  while (node.requests.length < 4) await setImmediate();

  vi.advanceTimersByTime(3000);
  await kv.put('a', 'small');
  vi.advanceTimersByTime(2001);
  expect(await Promise.all(puts)).toEqual(range(3).map((): unknown => expect.any(KvOutcomeUnknownError)));
});

test('hung uploads leave the window once a later one is confirmed', async () => {
  const node = await fakeNode(answer(201), hang, hang, hang, answer(201));
  onTestFinished(() => void vi.useRealTimers());
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] });
  using kv = new Kv({ urls: node.url });
  const put = () => kv.put('a', 'x'.repeat(SIZE));
  await kv.put('a', 'x'.repeat(2 * SIZE));
  void Promise.allSettled(range(3).map(put));
  while (node.requests.length < 4) await setImmediate();
  await put();

  // The credit lapses, and the hung uploads are more than the floor.
  vi.advanceTimersByTime(3000);
  expect(await put()).toBe(VERSION);
});
