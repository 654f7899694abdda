import { afterEach, expect, test, vi } from 'vitest';
import { Kv } from '../../src/index.js';
import { answer, drop, fakeNode, problem, type Reply, VERSION } from '../support/fake-node.js';

const nobodyInLine = problem(404, 'not-found');
const conflict = problem(412, 'precondition-failed');

afterEach(() => vi.restoreAllMocks());

/** A write that applies but gets no answer, and a read that finds its value. */
function lostWrite(): [Reply, Reply] {
  let value = '';
  const write: Reply = (response, { body }) => {
    value = body;
    response.destroy();
  };
  return [write, (response, request) => answer(200, value)(response, request)];
}

test('a lock ends by the monotonic clock, even before its timer has run', async () => {
  const node = await fakeNode(nobodyInLine, answer(201));
  using kv = new Kv({ urls: node.url });
  const lock = await kv.lock('a');
  vi.spyOn(Date, 'now').mockReturnValue(Date.now() + 3_600_000);
  expect(lock.signal.aborted).toBe(false);
  vi.spyOn(performance, 'now').mockReturnValue((node.requests[1]?.at ?? 0) + 12_000);
  expect(lock.signal.aborted).toBe(true);
});

test('a claim whose answer was lost is confirmed by a write of another value', async () => {
  const node = await fakeNode(nobodyInLine, ...lostWrite(), answer(201));
  using kv = new Kv({ urls: node.url });
  const lock = await kv.lock('a', { owner: 'me' });
  const [, first, , second] = node.requests;
  expect(first?.body).toMatch(/^me [0-9a-f]{24}00000000$/);
  expect(second).toMatchObject({ body: first?.body.replace(/0$/, '1'), headers: { 'if-match': `"${VERSION}"` } });
  expect(lock.fencingToken.toString(16)).toBe(VERSION);
});

test('a renewal whose answer was lost keeps the lock', async () => {
  const [write, read] = lostWrite();
  const node = await fakeNode(nobodyInLine, answer(201), write, conflict, read, answer(201));
  using kv = new Kv({ urls: node.url });
  const lock = await kv.lock('a', { renewInterval: 20 });
  await expect.poll(() => node.requests.length).toBeGreaterThan(6);
  expect(lock.signal.aborted).toBe(false);
});

test('a claim that succeeds after its caller has given up is taken back', async () => {
  const controller = new AbortController();
  const late: Reply = (response, request) => {
    controller.abort('enough');
    answer(201)(response, request);
  };
  const node = await fakeNode(nobodyInLine, late, drop, answer(202));
  await expect(new Kv({ urls: node.url }).lock('a', { signal: controller.signal })).rejects.toBe('enough');
  await expect.poll(() => node.requests.at(-1)?.method).toBe('DELETE');
});
