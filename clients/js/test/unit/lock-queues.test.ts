import { expect, test } from 'vitest';
import { Kv, KvUnavailableError } from '../../src/index.js';
import { answer, fakeNode, problem, type Received, type Reply } from '../support/fake-node.js';
import { range } from '../support/helpers.js';
import { conflict, down, letATimeoutPass, PATIENT } from '../support/queues.js';

test('an outage from the start fails only the waiters for a lock that have waited a whole timeout', async () => {
  const fail = Promise.withResolvers<() => void>();
  const node = await fakeNode(
    (response, request) => fail.resolve(() => down(response, request)),
    problem(404, 'not-found'),
    answer(201),
  );
  using kv = new Kv({ urls: node.url, ...PATIENT });
  const errors = Promise.all(range(3).map(() => kv.lock('a').catch((error: unknown) => error)));
  const failFirst = await fail.promise;
  letATimeoutPass();
  const recent = kv.lock('a');
  failFirst();
  expect(await errors).toEqual(range(3).map((): unknown => expect.any(KvUnavailableError)));
  expect((await recent).signal.aborted).toBe(false);
});

test('a waiter that gives up leaves its note to the next, and the last removes it', async () => {
  const notes: string[] = [];
  let turn = 0;
  const replyTo = ({ method, url = '', body }: Received): Reply => {
    if (url.includes('next-in-line')) {
      if (method === 'GET') return problem(404, 'not-found');
      notes.push(body || 'removed');
      return answer(body ? 201 : 202);
    }
    if (method !== 'GET') return conflict;
    // Only the first waiter is passed over.
    turn = Math.min(turn + 1, 5);
    return turn === 5 && url.includes('seen=') ? answer(304) : answer(200, `rival ${turn}`);
  };
  const node = await fakeNode((response, request) => replyTo(request)(response, request));
  using kv = new Kv({ urls: node.url, ...PATIENT });
  const waiters = range(2).map(() => {
    const controller = new AbortController();
    return { controller, call: kv.lock('a', { signal: controller.signal }) };
  });

  for (const [index, { controller, call }] of waiters.entries()) {
    const count = notes.length + index;
    await expect.poll(() => notes.length).toBeGreaterThan(count);
    controller.abort('enough');
    await expect(call).rejects.toBe('enough');
  }
  expect([notes.filter((note) => note === 'removed').length, new Set(notes).size]).toEqual([1, 2]);
});

test('a waiter that wins leaves its note to one that has waited too, but behind other clients', async () => {
  const notes: string[] = [];
  let turn = 0;
  let isGranted = false;
  const replyTo = ({ method, url = '', body }: Received): Reply => {
    if (url.includes('next-in-line')) {
      if (method === 'GET') return problem(404, 'not-found');
      notes.push(body || 'removed');
      return answer(body ? 201 : 202);
    }
    if (notes.length > 0 && !isGranted) {
      isGranted = method !== 'GET';
      return isGranted ? answer(201, '', { etag: '"0000000000000abc"' }) : problem(404, 'not-found');
    }
    if (method !== 'GET') return conflict;
    return isGranted && url.includes('seen=') ? answer(304) : answer(200, `rival ${++turn}`);
  };
  const node = await fakeNode((response, request) => replyTo(request)(response, request));
  using kv = new Kv({ urls: node.url, ...PATIENT });
  const controller = new AbortController();
  const [first, second] = [kv.lock('a', { ttl: 3_600_000 }), kv.lock('a', { signal: controller.signal })];
  letATimeoutPass();

  await first;
  await expect.poll(() => new Set(notes).size).toBeGreaterThan(1);
  expect(notes.at(-1)).toBe(`${notes[0]?.slice(0, -16)}0000000000000abc`);
  controller.abort('enough');
  await expect(second).rejects.toBe('enough');
});

test('when the waiter that contends is aborted, the next takes over, and survives an outage', async () => {
  let reply: Reply = (response, request) => {
    if (request.url?.includes('next-in-line')) problem(404, 'not-found')(response, request);
    else if (request.method === 'PUT') conflict(response, request);
    else if (!request.url?.startsWith('/v0/watch')) answer(200, 'rival')(response, request);
  };
  const node = await fakeNode((response, request) => reply(response, request));
  using kv = new Kv({ urls: node.url, ...PATIENT });
  const controller = new AbortController();
  const [first, second] = [kv.lock('a', { signal: controller.signal }), kv.lock('a')];
  await expect.poll(() => node.requests.at(-1)?.url).toContain('/v0/watch');

  reply = (response, request) => {
    reply = (next, asked) => (asked.method === 'GET' ? problem(404, 'not-found') : answer(201))(next, asked);
    down(response, request);
  };
  controller.abort('enough');
  await expect(first).rejects.toBe('enough');
  expect((await second).signal.aborted).toBe(false);
});

test('a waiter whose polls are refused reads the key, and so holds up no later waiter', async () => {
  let isFree = false;
  const replyTo = ({ method, url = '', body }: Received): Reply => {
    if (url.startsWith('/v0/watch')) {
      isFree = true;
      return problem(503, 'unavailable', 'not-applied', { 'retry-after': '1' });
    }
    if (method !== 'GET') return isFree ? answer(body ? 201 : 202) : conflict;
    return isFree || url.includes('next-in-line') ? problem(404, 'not-found') : answer(200, 'rival');
  };
  const node = await fakeNode((response, request) => replyTo(request)(response, request));
  using kv = new Kv({ urls: node.url, ...PATIENT });
  await Promise.all(range(2).map(async () => (await kv.lock('a')).release()));
  expect(node.requests.filter(({ url }) => url?.startsWith('/v0/watch'))).toHaveLength(1);
});
