import { deepStrictEqual } from 'node:assert';
import { Readable } from 'node:stream';
import { setImmediate } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { Kv, KvRefusedError, KvUnavailableError, type WatchEvent } from '../../src/index.js';
import { EventParser } from '../../src/watches/event-parser.js';
import { drop, events, fakeNode, problemOf } from '../support/fake-node.js';
import { take } from '../support/helpers.js';

const RESET = 'event: reset\nid:\ndata: {}\n\n';
const SYNCED = 'event: synced\nid: first\ndata: {}\n\n';

async function types(watch: AsyncIterator<WatchEvent, void>, count: number): Promise<string> {
  return (await take(watch, count)).map(({ type }) => type).join(' ');
}

test('events may be cut at any byte', () => {
  const parser = new EventParser();
  const bytes = Buffer.from('retry: 1\n\n: comment\r\nevent: delete\r\ndata: {"key":"é:\u2028"}\r\n\r\nevent: put\n');
  const parsed = [...bytes].flatMap((byte) => [...parser.push(Uint8Array.of(byte))]);
  expect(parsed).toEqual([{ event: 'delete', data: '{"key":"é:\u2028"}' }]);
});

test('expired and at are told, and change no comparison', async () => {
  const deletes = 'event: delete\ndata: {"key":"a","expired":true}\n\nevent: delete\ndata: {"key":"a"}\n\n';
  const node = await fakeNode(events(`${SYNCED}${deletes}event: synced\ndata: {"at":1800000000123}\n\n`));
  using kv = new Kv({ urls: node.url });
  const seen = await take(kv.watch(), 4);
  const told = seen.map((event) => (event.type === 'delete' ? event.expired : event.type === 'synced' && event.at));
  expect(told).toEqual([undefined, true, false, new Date(1_800_000_000_123)]);
  const deleted: WatchEvent = { type: 'delete', key: 'a' };
  const plain: WatchEvent[] = [{ type: 'synced' }, deleted, deleted, { type: 'synced' }];
  expect(seen).toStrictEqual(plain);
  deepStrictEqual(seen, plain);
});

test('a watch outlasts an outage that is longer than a call may take', async () => {
  const node = await fakeNode(events(SYNCED, 'end'), drop, drop, drop, drop, drop, events(SYNCED));
  using kv = new Kv({ urls: node.url, timeout: 1500 });
  expect(await types(kv.watch(), 3)).toBe('synced disconnected synced');
});

test('a watch resumes neither from before a reset, nor from an event that was cut off', async () => {
  const node = await fakeNode(events(SYNCED + RESET + SYNCED.slice(0, -1), 'end'), events(RESET));
  using kv = new Kv({ urls: node.url });
  expect(await types(kv.watch(), 4)).toBe('synced reset disconnected reset');
  expect(node.requests[1]?.headers).not.toHaveProperty('last-event-id');
});

test('a watch fails if it never connects, or loses access', async () => {
  const node = await fakeNode(events(`${SYNCED}event: end\ndata: ${JSON.stringify(problemOf(403, 'forbidden'))}\n\n`));
  await expect(take(new Kv({ urls: node.url }).watch())).rejects.toThrow(KvRefusedError);
  node.stop();
  await expect(take(new Kv({ urls: node.url, timeout: 100 }).watch())).rejects.toThrow(KvUnavailableError);
});

type Watch = AsyncGenerator<WatchEvent, void>;

test.each<[string, (watch: Watch, controller: AbortController, kv: Kv) => unknown]>([
  ['throw', (watch) => expect(watch.throw('enough')).rejects.toBe('enough')],
  ['destroying its stream', (watch) => Readable.from(watch).destroy()],
  ['an abort', (_, controller) => controller.abort()],
  ['closing the client', (_, __, kv) => kv.close()],
])('%s ends a watch that waits for an event, and its connection', async (_, end) => {
  let isOpen = true;
  const node = await fakeNode((response, request) => {
    events(SYNCED)(response.on('close', () => (isOpen = false)), request);
  });
  using kv = new Kv({ urls: node.url, watchIdleTimeout: 600_000 });
  const controller = new AbortController();
  const watch = kv.watch('', { signal: controller.signal });
  await watch.next();
  const pending = watch.next();
  await end(watch, controller, kv);
  expect(await pending).toMatchObject({ done: true });
  await expect.poll(() => isOpen).toBe(false);
});

test('a watch that is read with a short timeout still leaves a node that hangs', async () => {
  const node = await fakeNode(events(SYNCED));
  using kv = new Kv({ urls: node.url, watchIdleTimeout: 500 });
  const watch = kv.watch();
  await watch.next();
  const readBriefly = () => Promise.race([watch.next(), setImmediate()]);
  await expect.poll(() => readBriefly().then(() => node.requests.length)).toBeGreaterThan(1);
});
