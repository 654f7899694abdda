import { expect, test, vi } from 'vitest';
import { Kv, KvConflictError, KvOutcomeUnknownError, KvRefusedError, KvUnavailableError } from '../../src/index.js';
import { RetryRule } from '../../src/transport/retry-rule.js';
import { answer, fakeNode, hang, problem, problemOf, VERSION } from '../support/fake-node.js';
import { range } from '../support/helpers.js';

// What each call does after each fault is in clients/contract.

test.each([
  [403, 'forbidden', KvRefusedError],
  [501, 'not-implemented', KvRefusedError],
  [412, 'precondition-failed', KvConflictError],
])('the error for %i has its status and code', async (status, code, type) => {
  const node = await fakeNode(problem(status, code), answer(201));
  await expect(new Kv({ urls: node.url }).put('a', 'b')).rejects.toMatchObject({ name: type.name, status, code });
});

test('a node that hangs gets no request until it is ready again', async () => {
  const hanging = await fakeNode(() => (hanging.probe = answer(503)), answer(200, 'back'));
  const live = await fakeNode(answer(200));
  using kv = new Kv({ urls: [hanging.url, live.url], attemptTimeout: 1500 });
  for (const index of range(10)) await kv.get(`${index}`);
  expect(hanging.requests).toHaveLength(1);
  hanging.probe = answer(200);
  await expect.poll(async () => (await kv.get('a'))?.text()).toBe('back');
});

test('a busy node is asked again only after its Retry-After and a jitter', async () => {
  const node = await fakeNode(problem(503, 'unavailable', 'not-applied', { 'retry-after': 1 }), answer(201));
  await new Kv({ urls: node.url }).put('a', 'b');
  const [first = 0, second = 0] = node.requests.map(({ at }) => at);
  expect(second - first).toBeGreaterThanOrEqual(1250);
});

test('a burst queues, and an abort ends the calls that run and those that wait', async () => {
  const node = await fakeNode(hang);
  using kv = new Kv({ urls: node.url, timeout: 600_000, attemptTimeout: 600_000 });
  const controller = new AbortController();
  const calls = Promise.allSettled(range(100).map(() => kv.get('a', { signal: controller.signal })));
  await expect.poll(() => node.requests.length).toBe(64);
  controller.abort('enough');
  expect(await calls).toEqual(range(100).map(() => ({ status: 'rejected', reason: 'enough' })));
});

test('a call does not run out of time in a queue that moves', async () => {
  const start = performance.now();
  const node = await fakeNode(answer(201));
  using clock = vi.spyOn(performance, 'now');
  clock.mockImplementation(() => start + node.requests.length * 6000);
  using kv = new Kv({ urls: node.url, timeout: 600_000, attemptTimeout: 600_000 });
  await Promise.all(range(200).map(() => kv.put('a', 'b')));
  expect(node.requests).toHaveLength(200);
});

test('a batch repeats only the operations for which that is safe', async () => {
  const failed = (outcome: string) => ({ status: 504, problem: problemOf(504, 'not-enough-replicas', outcome) });
  const results = (...all: object[]) => answer(200, JSON.stringify({ results: all }));
  const node = await fakeNode(
    results({ status: 202 }, failed('unknown'), failed('not-applied'), failed('unknown')),
    results({ status: 202 }, { status: 412, problem: problemOf(412, 'precondition-failed') }),
  );
  const outcomes = await new Kv({ urls: node.url }).batch([
    { op: 'delete', key: 'a' },
    { op: 'delete', key: 'b' },
    { op: 'delete', key: 'c' },
    { op: 'delete', key: 'd', ifVersion: VERSION },
  ]);
  expect(outcomes.map((result) => result.ok || result.error.outcome)).toEqual([true, 'unknown', true, 'unknown']);
  expect(JSON.parse(node.requests[1]?.body ?? '')).toMatchObject({ operations: [{ key: 'c' }, { key: 'd' }] });
});

test('a deletion of a prefix that fails after its first page has an unknown outcome', async () => {
  const node = await fakeNode(answer(200, '{"deleted":3,"next":"a3"}'), problem(403, 'forbidden'));
  await expect(new Kv({ urls: node.url }).deletePrefix('a')).rejects.toThrow(KvOutcomeUnknownError);
});

test('a refused certificate is reported, even if a dead node has failed after it', () => {
  const rule = new RetryRule('read');
  rule.failed(new KvUnavailableError('Set caFile.', { code: 'UNABLE_TO_VERIFY_LEAF_SIGNATURE' }));
  rule.failed(new KvUnavailableError('Nobody listens.', { code: 'ECONNREFUSED' }));
  expect(rule.finalError().message).toContain('Set caFile.');
});
