import { expect, test } from 'vitest';
import { Kv, KvUnavailableError } from '../../src/index.js';
import { answer, fakeNode, problem, type Reply } from '../support/fake-node.js';

// A key that does not count as absent yet, since a jump of the clocks has expired its value.

const delayed = problem(503, 'expired-early', 'not-applied', { 'retry-after': 1 });

function delaying(tries: number): Reply {
  return (response, request) => {
    const isDelayed = request.headers['if-none-match'] === '*' && tries-- > 0;
    const usual = request.method === 'GET' ? problem(404, 'not-found') : answer(request.method === 'PUT' ? 201 : 202);
    (isDelayed ? delayed : usual)(response, request);
  };
}

test('a write waits until the key counts as absent', async () => {
  const node = await fakeNode(delaying(1));
  using kv = new Kv({ urls: node.url });
  await kv.put('a', 'b', { ifExists: false });
  expect(node.requests).toHaveLength(2);
});

test('a write without the time to wait fails as one that may be repeated', async () => {
  const node = await fakeNode(delaying(1));
  using kv = new Kv({ urls: node.url, timeout: 1900, attemptTimeout: 1900 });
  const expected = { name: KvUnavailableError.name, code: 'expired-early', outcome: 'not-applied' };
  await expect(kv.put('a', 'b', { ifExists: false })).rejects.toMatchObject(expected);
  expect(node.requests).toHaveLength(1);
});

test('a try finds the lock taken', async () => {
  const node = await fakeNode(delaying(1));
  using kv = new Kv({ urls: node.url });
  expect(await kv.tryLock('a')).toBeUndefined();
});

test('a wait for the lock goes on', async () => {
  const node = await fakeNode(delaying(2));
  using kv = new Kv({ urls: node.url });
  await using lock = await kv.lock('a');
  expect(lock.signal.aborted).toBe(false);
  expect(node.requests.filter(({ headers }) => headers['if-none-match'] === '*')).toHaveLength(3);
});
