import { expect, test } from 'vitest';
import { Kv } from '../../src/index.js';
import { KeyvAkkaKv } from '../../src/keyv.js';
import { RingIdentity } from '../../src/transport/ring-identity.js';
import { answer, events, fakeNode, hang, problem, VERSION } from '../support/fake-node.js';
import { range, take } from '../support/helpers.js';

const TIMEOUT = 15_000;

function identityOf(...urls: string[]): RingIdentity {
  const identity = new RingIdentity({ urls, timeout: TIMEOUT, followNewRing: true });
  identity.offer('old');
  return identity;
}

function hearOften(identity: RingIdentity, url: string, name: string, now: number): void {
  range(48).forEach(() => identity.hear(url, name, now));
}

test('a client moves only when all URLs have led to one other ring for a second', () => {
  const identity = identityOf('a', 'b');
  hearOften(identity, 'a', 'new', 0);
  hearOften(identity, 'a', 'new', 5000);
  hearOften(identity, 'b', 'new', 5000);
  expect(identity.name).toBe('old');
  identity.hear('b', 'new', 6000);
  expect(identity.name).toBe('new');
});

/** The rings that a URL has named in turn, with `undefined` for a request that no node has answered. */
const HISTORIES = {
  replaced: ['old', 'new'],
  alive: ['old'],
  dead: ['old', undefined],
  restarted: ['old', undefined, 'old'],
  'never reached': [undefined],
  'not yet asked': [],
};

test.each<[(keyof typeof HISTORIES)[], string]>([
  [['replaced', 'replaced', 'dead'], 'new'],
  [['replaced', 'never reached'], 'new'],
  [['replaced', 'not yet asked'], 'old'],
  [['replaced', 'replaced', 'restarted'], 'old'],
  [['replaced', 'replaced', 'alive'], 'old'],
  [['replaced', 'dead'], 'old'],
])('with URLs that are %j, a client uses the %s ring', (histories, name) => {
  const identity = identityOf(...histories.map((_, index) => `${index}`));
  for (const [index, history] of histories.entries()) {
    for (const ring of HISTORIES[history]) {
      if (ring) identity.hear(`${index}`, ring, 0);
      else identity.miss(`${index}`, 0);
    }
  }
  for (const now of [TIMEOUT, TIMEOUT + 1000]) hearOften(identity, '0', 'new', now);
  expect(identity.name).toBe(name);
});

test('a client stays while the last URL of its ring restarts', () => {
  const identity = identityOf('a', 'b', 'c');
  identity.hear('c', 'old', 0);
  identity.miss('c', 0);
  for (const now of [0, TIMEOUT - 1]) for (const url of ['a', 'b']) hearOften(identity, url, 'new', now);
  expect(identity.name).toBe('old');
});

test('a running client follows a replaced ring while one of its URLs is dead', async () => {
  const [replaced, dead] = [await fakeNode(answer(201)), await fakeNode()];
  dead.stop();
  const urls = [replaced.url, dead.url];
  using kv = new Kv({ urls, timeout: 600_000, attemptTimeout: 600_000, followNewRing: true });
  await kv.put('a', 'b');
  replaced.ring = 'second';
  expect(await kv.put('a', 'b')).toBe(VERSION);
  expect(replaced.requests.at(-1)?.headers['kv-ring']).toBe('second');
});

test('one answer of its own ring keeps a client from moving', () => {
  const identity = identityOf('balancer');
  hearOften(identity, 'balancer', 'new', 0);
  identity.hear('balancer', 'old', 500);
  identity.hear('balancer', 'new', 1000);
  identity.hear('balancer', 'new', 5000);
  expect(identity.name).toBe('old');
});

test('a client returns to a ring only after a minute', () => {
  const identity = identityOf('a');
  for (const now of [0, 1000]) hearOften(identity, 'a', 'new', now);
  for (const now of [2000, 61_000]) hearOften(identity, 'a', 'old', now);
  expect(identity.name).toBe('new');
  identity.hear('a', 'old', 62_000);
  expect(identity.name).toBe('old');
});

test('a client does not keep to a ring without a name', () => {
  const identity = new RingIdentity({ urls: ['a'], timeout: TIMEOUT, followNewRing: true });
  identity.offer('none');
  expect(identity.hear('a', 'first', 0)).toBeUndefined();
});

test('URLs of two rings are refused only while they differ', async () => {
  const [one, other] = [await fakeNode(answer(201)), await fakeNode(answer(201))];
  other.ring = 'second';
  using kv = new Kv({ urls: [one.url, other.url], timeout: 600_000, attemptTimeout: 600_000 });
  await expect(kv.put('a', 'b')).rejects.toMatchObject({ name: 'KvRefusedError', code: 'other-ring' });
  other.ring = one.ring;
  expect(await kv.put('a', 'b')).toBe(VERSION);
});

test.each([1, 2])('a call keeps its timeout while %i of 2 URLs do not name their ring', async (count) => {
  const nodes = [await fakeNode(answer(201)), await fakeNode(answer(201))];
  for (const node of nodes.slice(0, count)) node.probe = hang;
  using kv = new Kv({ urls: nodes.map(({ url }) => url), timeout: count === 1 ? 5000 : 100, attemptTimeout: 600_000 });
  expect(await kv.put('a', 'b').catch(String)).toMatch(count === 1 ? VERSION : 'KvUnavailableError');
});

test('a write that another ring has applied has an unknown outcome', async () => {
  const node = await fakeNode(answer(201), answer(201, '', { 'kv-ring': 'second' }));
  using kv = new Kv({ urls: node.url });
  await kv.put('a', 'b');
  await expect(kv.put('a', 'b')).rejects.toMatchObject({ outcome: 'unknown', code: 'other-ring' });
});

test('a client that moves loses its locks, fails its listings and starts its watches over', async () => {
  const page = answer(200, JSON.stringify({ entries: [{ key: 'a' }], next: 'a' }));
  const synced = events('event: synced\nid: first\n\n');
  const node = await fakeNode(problem(404, 'not-found'), answer(201), page, synced, answer(201), page, synced);
  using kv = new Kv({ urls: node.url, timeout: 600_000, watchIdleTimeout: 600_000, followNewRing: true });
  const lock = await kv.lock('a', { ttl: 600_000 });
  const [keys, watch] = [kv.keys(), kv.watch()];
  await keys.next();
  await watch.next();

  node.ring = 'second';
  expect(await kv.put('a', 'b')).toBe(VERSION);
  expect(lock.signal.aborted).toBe(true);
  await expect(keys.next()).rejects.toMatchObject({ code: 'other-ring' });
  expect(await take(watch, 2)).toMatchObject([{ type: 'disconnected' }, { type: 'synced' }]);
  expect(node.requests.at(-1)?.headers).not.toHaveProperty('last-event-id');
});

test('without followNewRing, a client never moves', () => {
  const identity = new RingIdentity({ urls: ['a'], timeout: TIMEOUT, followNewRing: false });
  identity.offer('old');
  for (const now of [0, 1000, 600_000]) hearOften(identity, 'a', 'new', now);
  expect(identity).toMatchObject({ name: 'old', hasSuccessor: false, leaving: { aborted: false } });
});

test('by default, a watch waits for its own ring, and keeps its copy', async () => {
  const node = await fakeNode(events('event: synced\nid: first\n\n', 'end'));
  using kv = new Kv({ urls: node.url, timeout: 500 });
  const watch = kv.watch();
  await watch.next();

  node.ring = 'second';
  expect(await take(watch, 1)).toMatchObject([{ type: 'disconnected' }]);
  const resumed = take(watch, 1);
  await expect.poll(() => kv.put('a', 'b').catch(String)).toMatch(/KvUnavailableError.*restart this program/);
  node.ring = 'first';
  expect(await resumed).toMatchObject([{ type: 'synced' }]);
  expect(node.requests.at(-1)?.headers).toMatchObject({ 'kv-ring': 'first', 'last-event-id': 'first' });
});

test('the Keyv store passes followNewRing on to its client', async () => {
  const node = await fakeNode(answer(201));
  const store = new KeyvAkkaKv({ urls: node.url, timeout: 500, followNewRing: false });
  await expect.poll(() => store.set('a', 'b')).toBeUndefined();
  node.ring = 'second';
  await expect.poll(() => store.set('a', 'b').catch(String)).toMatch('restart this program');
});

test('by default, the Keyv store follows a new ring only with a client of its own', async () => {
  const node = await fakeNode(answer(201));
  using kv = new Kv({ urls: node.url, timeout: 500 });
  const [owning, sharing] = [new KeyvAkkaKv({ urls: node.url, timeout: 600_000 }), new KeyvAkkaKv(kv)];
  await owning.set('a', 'b');
  await expect.poll(() => sharing.set('a', 'b')).toBeUndefined();

  node.ring = 'second';
  await owning.set('a', 'b');
  expect(node.requests.at(-1)?.headers['kv-ring']).toBe('second');
  await expect.poll(() => sharing.set('a', 'b').catch(String)).toMatch('turn on followNewRing');
  await owning.disconnect();
});
