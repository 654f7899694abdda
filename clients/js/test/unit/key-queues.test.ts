import { expect, onTestFinished, test, vi } from 'vitest';
import { Kv, KvUnavailableError, type Updater } from '../../src/index.js';
import { KeyQueues } from '../../src/transport/key-queues.js';
import { answer, fakeNode, problem, type Reply } from '../support/fake-node.js';
import { range } from '../support/helpers.js';

const PATIENT = { timeout: 600_000, attemptTimeout: 600_000 };
const conflict = problem(412, 'precondition-failed');

/** A client with an update of 'a' that has had a conflict, and keeps its turn until `goOn` gives it an updater. */
async function withTurnTaken() {
  const ring = { isDown: false };
  const node = await fakeNode((response, request) => {
    if (ring.isDown) {
      problem(504, 'not-enough-replicas', 'not-applied', { 'retry-after': '3600' })(response, request);
      return;
    }
    const reply = request.method === 'GET' ? answer(200, 'old') : request.body === 'late' ? conflict : answer(201);
    reply(response, request);
  });
  const kv = new Kv({ urls: node.url, ...PATIENT });
  onTestFinished(() => kv.close());
  const [hasTurn, next] = [Promise.withResolvers<null>(), Promise.withResolvers<Updater>()];
  let calls = 0;
  const first = kv.update('a', async (entry) => {
    if (++calls === 1) return 'late';
    hasTurn.resolve(null);
    return (await next.promise)(entry);
  });
  await hasTurn.promise;
  const written = () => node.requests.filter(({ method }) => method === 'PUT').map(({ body }) => body).slice(1);
  return { kv, ring, first, goOn: next.resolve, written };
}

test('a key has a queue only while calls are in it', () => {
  const queues = new KeyQueues('call');
  const [first, second] = [queues.join('a'), queues.join('a')];
  second[Symbol.dispose]();
  first[Symbol.dispose]();
  expect(queues.has('a')).toBe(false);
  using later = queues.join('a');
  first[Symbol.dispose]();
  expect([queues.has('a'), later.line.places.size]).toEqual([true, 1]);
});

test('updates wait in order, and neither for an aborted one nor for another key', async () => {
  const { kv, first, goOn, written } = await withTurnTaken();
  const controller = new AbortController();
  const second = kv.update('a', () => 'second');
  const aborted = kv.update('a', () => 'aborted', { signal: controller.signal });
  const third = kv.update('a', () => 'third');
  controller.abort('enough');
  await expect(aborted).rejects.toBe('enough');
  await kv.update('b', () => 'other');

  goOn(() => 'first');
  await Promise.all([first, second, third]);
  expect(written()).toEqual(['other', 'first', 'second', 'third']);
});

test('what an updater throws fails no other update', async () => {
  const { kv, first, goOn } = await withTurnTaken();
  const second = kv.update('a', () => 'second');
  goOn(() => Promise.reject(new KvUnavailableError('of another ring')));
  await expect(first).rejects.toThrow('of another ring');
  expect((await second)?.text()).toBe('second');
});

test('an outage fails the waiting updates at once, and no later one', async () => {
  const { kv, ring, first, goOn, written } = await withTurnTaken();
  const waiting = range(3).map(() => kv.update('a', () => 'never').catch(String));
  ring.isDown = true;
  goOn(() => 'first');
  await expect(first).rejects.toThrow(KvUnavailableError);
  for (const error of await Promise.all(waiting)) expect(error).toContain('An earlier update of the key failed.');

  ring.isDown = false;
  await kv.update('a', () => 'later');
  expect(written()).toEqual(['first', 'later']);
});

test('an update within an updater does not wait for it', async () => {
  const { kv, first, goOn, written } = await withTurnTaken();
  const second = kv.update('a', async () => {
    await kv.update('a', () => 'inner');
    return 'outer';
  });
  goOn(() => undefined);
  await Promise.all([first, second]);
  expect(written()).toEqual(['inner', 'outer']);
});

test('an updater that outlasts the timeout loses its turn', async () => {
  onTestFinished(() => void vi.useRealTimers());
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  const { kv, first, goOn, written } = await withTurnTaken();
  const second = kv.update('a', () => 'second');
  vi.advanceTimersByTime(PATIENT.timeout);
  await second;
  goOn(() => 'first');
  await first;
  expect(written()).toEqual(['second', 'first']);
});

test('closing the client ends the waiting updates', async () => {
  const { kv } = await withTurnTaken();
  const second = kv.update('a', () => 'never');
  kv.close();
  await expect(second).rejects.toThrow('The client is closed.');
});

test('the waiters for a lock fail together if the ring is unavailable from the start', async () => {
  const node = await fakeNode(problem(504, 'not-enough-replicas', 'not-applied', { 'retry-after': '3600' }));
  using kv = new Kv({ urls: node.url, ...PATIENT });
  const errors = await Promise.all(range(5).map(() => kv.lock('a').catch((error: unknown) => error)));
  expect(errors).toEqual(range(5).map((): unknown => expect.any(KvUnavailableError)));
  expect(node.requests).toHaveLength(1);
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
    problem(504, 'not-enough-replicas', 'not-applied', { 'retry-after': '3600' })(response, request);
  };
  controller.abort('enough');
  await expect(first).rejects.toBe('enough');
  expect((await second).signal.aborted).toBe(false);
});
