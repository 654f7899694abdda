import type { ServerResponse } from 'node:http';
import { setImmediate } from 'node:timers/promises';
import { expect, onTestFinished, test, vi } from 'vitest';
import { Kv, KvOutcomeUnknownError, KvUnavailableError } from '../../src/index.js';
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

test.each([{}, { ifExists: false }])('uploads with %o do not wait behind those to a node that hangs', async (how) => {
  const [hanging, live] = [await fakeNode(hang), await fakeNode(answer(201))];
  using kv = new Kv({ urls: [hanging.url, live.url], timeout: 600_000, attemptTimeout: 600_000 });
  const put = (index: number) => kv.put(`${index}`, 'x'.repeat(SIZE), how);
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

test('small conditional uploads of one key wait for one node', async () => {
  const nodes = [await fakeNode(answer(201)), await fakeNode(answer(201))];
  using kv = new Kv({ urls: nodes.map(({ url }) => url), timeout: 600_000, attemptTimeout: 600_000 });
  await Promise.all(range(40).map(() => kv.put('a', 'x'.repeat(2048), { ifVersion: VERSION })));
  expect(nodes.map(({ requests }) => requests.length).toSorted()).toEqual([0, 40]);
});

test.each([2000, SIZE])('reads do not prolong the wait of %i bytes behind uploads that hang', async (size) => {
  const reply: Reply = (response, request) => (request.method === 'PUT' ? hang : answer(200))(response, request);
  const nodes = [await fakeNode(reply), await fakeNode(reply)];
  onTestFinished(() => void vi.useRealTimers());
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval', 'performance'] });
  using kv = new Kv({ urls: nodes.map(({ url }) => url), timeout: 600_000, attemptTimeout: 600_000 });
  await kv.get('b');
  const puts = range(70).map(() => kv.put('a', 'x'.repeat(size)).catch((error: unknown) => error));
  await setImmediate();
  vi.advanceTimersByTime(400_000);
  await Promise.all(nodes.map(() => kv.get('b')));
  vi.advanceTimersByTime(200_001);
  expect(await puts.at(-1)).toBeInstanceOf(KvUnavailableError);
});

test('small uploads wait for as long as the reads ahead of them are served', async () => {
  const held: ServerResponse[] = [];
  const confirm = (response?: ServerResponse) => response?.writeHead(200, { etag: `"${VERSION}"` }).end();
  let reply = answer(200);
  const nodes = [await fakeNode((...given) => reply(...given)), await fakeNode((...given) => reply(...given))];
  onTestFinished(() => void vi.useRealTimers());
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval', 'performance'] });
  using kv = new Kv({ urls: nodes.map(({ url }) => url), timeout: 600_000, attemptTimeout: 600_000 });
  await kv.get('b');
  reply = (response) => held.push(response);
  const reads = range(260).map(() => kv.get('b'));
  const puts = range(70).map(() => kv.put('a', 'x'.repeat(2048)));
  while (held.length < 128) await setImmediate();
  vi.advanceTimersByTime(400_000);
  held.splice(0).forEach(confirm);
  while (held.length < 128) await setImmediate();
  vi.advanceTimersByTime(400_000);

  reply = answer(200);
  held.forEach(confirm);
  await Promise.all(reads);
  expect(await Promise.all(puts)).toEqual(range(70).map(() => VERSION));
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

test('a timeout closes the idle connections that have not worked since the attempt began', async () => {
  const sockets: unknown[] = [];
  const serve: Reply = (response, request) => {
    sockets.push(response.socket);
    answer(200)(response, request);
  };
  const node = await fakeNode(serve, serve, serve, hang, serve);
  onTestFinished(() => void vi.useRealTimers());
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance', 'Date'] });
  using kv = new Kv({ urls: node.url, attemptTimeout: 1000 });
  const get = () => kv.get('a');
  await Promise.all(range(3).map(get));
  const lost = kv.put('a', 'b').catch((error: unknown) => error);
  while (node.requests.length < 4) await setImmediate();
  vi.advanceTimersByTime(500);
  await get();
  vi.advanceTimersByTime(501);
  expect(await lost).toBeInstanceOf(KvOutcomeUnknownError);

  await Promise.all(range(2).map(get));
  const old = sockets.splice(0, 4);
  expect(sockets.filter((socket) => old.includes(socket))).toEqual([old[3]]);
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
