import { expect, test } from 'vitest';
import { Kv } from '../../src/index.js';
import { answer, fakeNode, problemOf, type Reply } from '../support/fake-node.js';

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

test('a listing asks for large pages, and takes the size of a node that refuses them', async () => {
  const node = await fakeNode(
    answer(400, JSON.stringify(problemOf(400, 'bad-parameter'))),
    answer(200, '{"entries":[{"key":"p1"}],"next":"p1"}'),
    answer(200, '{"entries":[{"key":"p2"}]}'),
  );
  using kv = new Kv({ urls: node.url });
  const keys = [];
  for await (const key of kv.keys('p')) keys.push(key);
  expect(keys).toEqual(['p1', 'p2']);
  expect(node.requests.map(({ url = '' }) => /limit=(\d+)/.exec(url)?.[1])).toEqual(['1000', undefined, undefined]);
});

test('a page size that the caller has chosen is not replaced', async () => {
  const node = await fakeNode(answer(400, JSON.stringify(problemOf(400, 'bad-parameter'))));
  using kv = new Kv({ urls: node.url });
  await expect(kv.keys('p', { pageSize: 1000 }).next()).rejects.toMatchObject({ code: 'bad-parameter' });
  expect(node.requests).toHaveLength(1);
});
