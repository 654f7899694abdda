import { expect, test } from 'vitest';
import { KvConflictError } from '../../src/index.js';
import { connect, range, take, unique } from '../support/helpers.js';

const kv = connect();
const HOUR = 3_600_000;

test.each(['', '\ufeffé😀', Uint8Array.of(9, 0, 255, 9).subarray(1, 3)])('the value %j comes back', async (value) => {
  const key = unique();
  const version = await kv.put(key, value);
  const entry = await kv.get(key);
  expect(entry?.version).toBe(version);
  expect(typeof value === 'string' ? entry?.text() : entry?.value).toEqual(value);
  expect(await take(kv.list(key))).toEqual([entry]);
  await kv.delete(key);
  expect(await kv.get(key)).toBeUndefined();
});

test('a key may have any characters', async () => {
  const key = `${unique()}../ +%2F&=?#"\\\0\r\n\u2028é😀 `;
  await kv.putJson(key, { a: [null] });
  expect((await kv.get(key))?.json()).toEqual({ a: [null] });
  expect(await take(kv.keys(key))).toEqual([key]);
  expect(await kv.batch([{ op: 'get', key }])).toMatchObject([{ entry: { key } }]);
  using watcher = connect();
  expect(await take(watcher.watch(key), 2)).toMatchObject([{ type: 'reset' }, { key }]);
});

test('a false condition names the current version', async () => {
  const key = unique();
  await expect(kv.put(key, 'a', { ifExists: true })).rejects.toThrow(KvConflictError);
  const first = await kv.put(key, 'a', { ifExists: false });
  const second = await kv.put(key, 'b', { ifVersion: first });
  await expect(kv.delete(key, { ifVersion: first })).rejects.toMatchObject({ status: 412, version: second });
});

test('an expiry can be removed and set', async () => {
  const key = unique();
  await kv.put(key, 'a', { ttl: HOUR });
  await kv.expire(key, Infinity);
  expect(await kv.get(key)).toMatchObject({ expiresAt: undefined });
  await kv.expire(key, 0.5);
  await expect.poll(() => kv.get(key)).toBeUndefined();
  await expect(kv.expire(key, HOUR)).rejects.toThrow(KvConflictError);
});

test('concurrent updates lose nothing, and keep the expiry', async () => {
  const key = unique();
  const created = await kv.update(key, () => '', { ttl: HOUR });
  await Promise.all(range(6).map(() => kv.update(key, (entry) => entry && `${entry.text()}x`)));
  const entry = await kv.get(key);
  expect(entry?.text()).toBe('xxxxxx');
  expect(entry?.expiresAt).toBeInstanceOf(Date);
  expect(entry?.expiresAt).toEqual(created?.expiresAt);
});

test('an update can create, leave and delete a value', async () => {
  const key = unique();
  const created = await kv.update(key, () => Promise.resolve('a'));
  expect(await kv.update(key, () => undefined)).toEqual(created);
  await kv.update(key, () => null);
  expect(await kv.get(key)).toBeUndefined();
});

test('a counter keeps all 64 bits', async () => {
  const [key, max] = [unique(), 2n ** 63n - 1n];
  expect(await kv.add(key, max - 2n)).toBe(max - 2n);
  await expect(kv.add(key, 2, { max: max - 1n })).rejects.toMatchObject({ counter: max - 2n });
  expect(await kv.batch([{ op: 'add', key, by: 1 }])).toMatchObject([{ counter: max - 1n }]);
  expect(await kv.transact([{ op: 'add', key, by: 1, max }])).toMatchObject([{ counter: max }]);
  await expect(kv.add(key)).rejects.toMatchObject({ code: 'counter-overflow', outcome: 'not-applied' });
  expect((await kv.get(key))?.bigint()).toBe(max);
});

test('a watch delivers the state, and then its changes', async () => {
  const key = unique();
  const version = await kv.put(key, 'a');
  const seen = [];
  for await (const event of kv.watch(key)) {
    seen.push(event);
    if (event.type === 'delete') break;
    if (event.type === 'synced') await kv.delete(key);
  }
  expect(seen.slice(0, 2)).toMatchObject([{ type: 'reset' }, { type: 'put', entry: { key, version } }]);
  expect(seen.at(-1)).toEqual({ type: 'delete', key });
});
