import { setImmediate } from 'node:timers/promises';
import { expect, onTestFinished, test, vi } from 'vitest';
import { Kv, KvUnavailableError, type Updater } from '../../src/index.js';
import { KeyQueues } from '../../src/transport/key-queues.js';
import { answer, fakeNode, problem, type Received, type Reply } from '../support/fake-node.js';
import { range } from '../support/helpers.js';

const PATIENT = { timeout: 600_000, attemptTimeout: 600_000 };
const conflict = problem(412, 'precondition-failed');
const down = problem(504, 'not-enough-replicas', 'not-applied', { 'retry-after': '3600' });

/** A client with an update of 'a' that has had a conflict, and keeps its turn until `goOn` gives it an updater. */
async function withTurnTaken() {
  const writes: Record<string, Reply> = { late: conflict, down };
  const node = await fakeNode((response, request) => {
    const reply = request.method === 'GET' ? answer(200, 'old') : (writes[request.body] ?? answer(201));
    reply(response, request);
  });
  const kv = new Kv({ urls: node.url, ...PATIENT });
  onTestFinished(() => kv.close());
  const [hasTurn, next] = [Promise.withResolvers<null>(), Promise.withResolvers<Updater>()];
  const first = kv.update('a', inTurn(async (entry) => {
    hasTurn.resolve(null);
    return (await next.promise)(entry);
  }));
  await hasTurn.promise;

  /** Resolves when the update is in the queue. */
  async function enqueue(updater: Updater, signal?: AbortSignal) {
    const hasRead = Promise.withResolvers<null>();
    const call = kv.update('a', (entry) => {
      hasRead.resolve(null);
      return updater(entry);
    }, { signal });
    await hasRead.promise;
    await setImmediate();
    return { call };
  }

  const written = () => node.requests.map(({ body }) => body).filter((body) => body && !writes[body]);
  return { kv, first, enqueue, goOn: next.resolve, written };
}

/** The updater's first result loses. */
function inTurn(updater: Updater): Updater {
  let calls = 0;
  return (entry) => (++calls === 1 ? 'late' : updater(entry));
}

/** Only for the clock, so that no timer fires. */
function letATimeoutPass(): void {
  const now = performance.now.bind(performance);
  const spy = vi.spyOn(performance, 'now').mockImplementation(() => now() + PATIENT.timeout);
  onTestFinished(() => spy.mockRestore());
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

test('a standing passes to the newest until a call wins, or the last one leaves', async () => {
  const queues = new KeyQueues('call');
  const [first, second, third, fourth] = [queues.join('a'), queues.join('a'), queues.join('a'), queues.join('a')];
  expect([first.inherit('first'), first.leave(false)]).toEqual(['first', undefined]);
  await fourth.wait();
  expect([fourth.inherit('fourth'), fourth.leave(true)]).toEqual(['first', 'first']);
  await second.wait();
  expect([second.inherit('second'), second.leave(false)]).toEqual(['second', undefined]);
  expect(third.leave(false)).toBe('second');
});

test('the turn returns to the oldest if the newest gives up too', () => {
  const queues = new KeyQueues('call');
  const [first, patient, , newest] = [queues.join('a'), queues.join('a'), queues.join('a'), queues.join('a')];
  first.leave(false);
  newest.leave(false);
  expect(patient.line.first).toBe(patient);
});

test('a winner leaves its standing only to a call that has waited long enough', () => {
  const queues = new KeyQueues('call');
  const [first, second] = [queues.join('a'), queues.join('a')];
  letATimeoutPass();
  const recent = queues.join('a');
  expect([first.inherit('first'), first.leave(true, PATIENT.timeout)]).toEqual(['first', undefined]);
  expect([second.inherit('second'), second.leave(true, PATIENT.timeout)]).toEqual(['first', 'first']);
  expect(recent.inherit('recent')).toBe('recent');
});

test('updates wait in order, and neither for an aborted one nor for another key', async () => {
  const { kv, first, enqueue, goOn, written } = await withTurnTaken();
  const controller = new AbortController();
  const second = await enqueue(() => 'second');
  const aborted = await enqueue(() => 'aborted', controller.signal);
  const third = await enqueue(() => 'third');
  controller.abort('enough');
  await expect(aborted.call).rejects.toBe('enough');
  await kv.update('b', () => 'other');

  goOn(() => 'first');
  await Promise.all([first, second.call, third.call]);
  expect(written()).toEqual(['other', 'first', 'second', 'third']);
});

test('an update starts from a copy of the entry of the one before, unless that one has lost', async () => {
  const { first, enqueue, goOn } = await withTurnTaken();
  const spoiler = await enqueue((entry) => (entry?.text() === 'old' ? 'never' : void entry?.value.fill(0)));
  const second = await enqueue((entry) => `after ${entry?.text()}`);
  const loser = await enqueue(inTurn(inTurn(() => 'loser')));
  const last = await enqueue((entry) => `after ${entry?.text()}`);
  goOn(() => 'first');
  const entries = await Promise.all([first, second.call, last.call, spoiler.call, loser.call]);
  expect(entries.slice(0, 3).map((entry) => entry?.text())).toEqual(['first', 'after first', 'after old']);
});

test('a call takes no sighting that was asked for before it joined', () => {
  const queues = new KeyQueues('call');
  const [first, askedAt, second] = [queues.join('a'), performance.now(), queues.join('a')];
  first.share({ entry: undefined, askedAt });
  expect(second.sighting).toBeUndefined();
});

test('an update that writes nothing does not wait', async () => {
  const { kv } = await withTurnTaken();
  expect((await kv.update('a', () => undefined))?.text()).toBe('old');
});

test('an update that loses goes to the back', async () => {
  const { first, enqueue, goOn, written } = await withTurnTaken();
  const second = await enqueue(() => 'second');
  goOn(inTurn(() => 'first'));
  await Promise.all([first, second.call]);
  expect(written()).toEqual(['second', 'first']);
});

test('a wait in a queue that advances uses up no time', async () => {
  const { first, enqueue, goOn, written } = await withTurnTaken();
  const second = await enqueue(inTurn(() => {
    letATimeoutPass();
    return 'second';
  }));
  goOn(inTurn(inTurn(() => 'first')));
  await Promise.all([first, second.call]);
  expect(written()).toEqual(['second', 'first']);
});

test('an update whose conflicts use up its time fails no other', async () => {
  const { first, enqueue, goOn } = await withTurnTaken();
  const second = await enqueue(() => 'second');
  letATimeoutPass();
  goOn(() => 'late');
  await expect(first).rejects.toThrow('Other writers changed the key in all 2 attempts.');
  expect((await second.call)?.text()).toBe('second');
});

test('what an updater throws fails no other update', async () => {
  const { first, enqueue, goOn } = await withTurnTaken();
  const second = await enqueue(() => 'second');
  goOn(() => Promise.reject(new KvUnavailableError('of another ring')));
  await expect(first).rejects.toThrow('of another ring');
  expect((await second.call)?.text()).toBe('second');
});

test('an outage fails only the updates that have waited a whole timeout', async () => {
  const { first, enqueue, goOn, written } = await withTurnTaken();
  const waiting = [await enqueue(() => 'never'), await enqueue(() => 'never')].map(({ call }) => call.catch(String));
  letATimeoutPass();
  const recent = await enqueue(() => 'recent');
  goOn(() => 'down');
  await expect(first).rejects.toThrow(KvUnavailableError);
  for (const error of await Promise.all(waiting)) expect(error).toContain('An earlier update of the key failed.');
  await recent.call;
  expect(written()).toEqual(['recent']);
});

test('an update within an updater does not wait for it', async () => {
  const { kv, first, goOn, written } = await withTurnTaken();
  goOn(async () => {
    await kv.update('a', () => 'inner');
    return 'outer';
  });
  await first;
  expect(written()).toEqual(['inner', 'outer']);
});

test('an updater that outlasts the timeout loses its turn', async () => {
  onTestFinished(() => void vi.useRealTimers());
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  const { first, enqueue, goOn, written } = await withTurnTaken();
  const second = await enqueue(() => 'second');
  vi.advanceTimersByTime(PATIENT.timeout);
  await second.call;
  goOn(() => 'first');
  await first;
  expect(written()).toEqual(['second', 'first']);
});

test('closing the client ends the waiting updates', async () => {
  const { kv, enqueue } = await withTurnTaken();
  const second = await enqueue(() => 'never');
  kv.close();
  await expect(second.call).rejects.toThrow('The client is closed.');
});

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
