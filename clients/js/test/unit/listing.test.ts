import { expect, onTestFinished, test, vi } from 'vitest';
import { Kv } from '../../src/index.js';
import { answer, fakeNode, problemOf, type Reply } from '../support/fake-node.js';
import { range, take } from '../support/helpers.js';

test.each([
  [{}, [2, 2]],
  [{ 'kv-left-out': 'c:1' }, [0, 4]],
])('pages stay with a node only if it leaves another out: %o', async (headers, counts) => {
  let pages = 0;
  const page: Reply = (response, request) => {
    const body = JSON.stringify({ deleted: 1, next: ++pages < 4 ? 'p' : undefined });
    answer(200, body, headers)(response, request);
  };
  const nodes = [await fakeNode(page), await fakeNode(page)];
  using kv = new Kv({ urls: nodes.map((node) => node.url) });
  expect(await kv.deletePrefix('p')).toBe(4);
  expect(nodes.map((node) => node.requests.length).toSorted((a, b) => a - b)).toEqual(counts);
});

test('a deletion goes on from a page that was deleted in part, and counts each key once', async () => {
  const partly = { ...problemOf(504, 'partly-deleted', 'unknown'), deleted: 2, unconfirmed: ['p5'] };
  const node = await fakeNode(
    answer(200, '{"deleted":3,"next":"p3"}'),
    answer(504, JSON.stringify(partly)),
    answer(200, JSON.stringify({ results: [{ status: 504, problem: problemOf(504, 'timeout', 'unknown') }] })),
    answer(200, '{"results":[{"status":202}]}'),
    answer(200, '{"deleted":1}'),
  );
  expect(await new Kv({ urls: node.url }).deletePrefix('p')).toBe(7);
  expect(node.requests.at(-1)?.url).toBe('/v0/keys?prefix=p&after=p3');
});

test('a deletion does not succeed while a node may hold one of its deletes', async () => {
  const partly = { ...problemOf(504, 'partly-deleted', 'unknown'), deleted: 2, unconfirmed: ['p5'] };
  const node = await fakeNode(answer(504, JSON.stringify(partly)), answer(502));
  await expect(new Kv({ urls: node.url }).deletePrefix('p')).rejects.toMatchObject({ outcome: 'unknown' });
  expect(node.requests).toHaveLength(2);
});

test('each page has what would arrive in half an attempt, and no fewer than the first', async () => {
  let now = 0;
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => now);
  onTestFinished(() => clock.mockRestore());
  const page = (count: number, took: number, next?: string): Reply => (response, request) => {
    now += took;
    answer(200, JSON.stringify({ entries: range(count).map(() => ({ key: 'k' })), next }))(response, request);
  };
  const node = await fakeNode(
    page(100, 400_000, 'a'), page(100, 120_000, 'b'), page(250, 1, 'c'), page(1000, 500_000, 'd'), page(1, 1),
  );
  using kv = new Kv({ urls: node.url, timeout: 600_000, attemptTimeout: 600_000 });
  expect(await take(kv.keys())).toHaveLength(1451);
  const limits = node.requests.map(({ url = '' }) => /limit=(\d+)/.exec(url)?.[1]);
  expect(limits).toEqual([undefined, undefined, '250', '1000', '600']);
});

test('pages stay small once a large one has failed', async () => {
  const page = (key: string, next?: string) => answer(200, JSON.stringify({ entries: [{ key }], next }));
  const refusal = answer(400, JSON.stringify(problemOf(400, 'bad-parameter')));
  const node = await fakeNode(page('a', 'a'), page('b', 'b'), refusal, page('c', 'c'), page('d'));
  using kv = new Kv({ urls: node.url, timeout: 86_400_000, attemptTimeout: 86_400_000 });
  expect(await take(kv.keys())).toEqual(['a', 'b', 'c', 'd']);
  expect(node.requests.map(({ url }) => url?.includes('limit'))).toEqual([false, true, true, false, false]);
});

test('a large page that times out is fetched again as a small one', async () => {
  onTestFinished(() => void vi.useRealTimers());
  const node = await fakeNode(
    answer(200, '{"entries":[{"key":"a"}],"next":"a"}'),
    () => vi.advanceTimersByTime(60_000),
    answer(200, '{"entries":[{"key":"b"}]}'),
  );
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] });
  using kv = new Kv({ urls: node.url });
  expect(await take(kv.keys())).toEqual(['a', 'b']);
  expect(node.requests.map(({ url }) => url?.includes('limit'))).toEqual([false, true, false]);
});

test('a page size that the caller has chosen is not replaced', async () => {
  const refusal = answer(400, JSON.stringify(problemOf(400, 'bad-parameter')));
  const node = await fakeNode(answer(200, '{"entries":[],"next":"a"}'), refusal);
  using kv = new Kv({ urls: node.url });
  await expect(kv.keys('p', { pageSize: 1000 }).next()).rejects.toMatchObject({ code: 'bad-parameter' });
  expect(node.requests.map(({ url }) => url?.includes('limit=1000'))).toEqual([true, true]);
});
