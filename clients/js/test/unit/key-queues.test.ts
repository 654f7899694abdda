import { setImmediate } from 'node:timers/promises';
import { expect, onTestFinished, test, vi } from 'vitest';
import { Kv, KvUnavailableError, type Updater } from '../../src/index.js';
import { KeyQueues } from '../../src/transport/key-queues.js';
import { answer, fakeNode, type Reply } from '../support/fake-node.js';
import { conflict, down, letATimeoutPass, PATIENT } from '../support/queues.js';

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
