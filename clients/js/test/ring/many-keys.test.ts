import { expect, test } from 'vitest';
import { connect, range, take, unique } from '../support/helpers.js';

const kv = connect();

test('more keys than a request takes are written, listed and deleted', async () => {
  const prefix = unique();
  const keys = range(300).map((index) => `${prefix}${1000 + index}`);
  const results = await kv.batch(keys.map((key) => ({ op: 'put', key, value: key })));
  expect(results.filter(({ ok }) => !ok)).toEqual([]);
  expect((await take(kv.list(prefix))).map((entry) => entry.text())).toEqual(keys);
  expect(await take(kv.keys(prefix, { after: keys[296], pageSize: 2 }))).toEqual(keys.slice(297));
  expect(await kv.deletePrefix(prefix)).toBe(300);
  expect(await take(kv.keys(prefix))).toEqual([]);
});

test('a batch writes and reads more bytes than a request takes', async () => {
  const [keys, value] = [range(6).map(unique), new Uint8Array(1 << 20)];
  await kv.batch(keys.map((key) => ({ op: 'put', key, value, ttl: 600_000 })));
  const results = await kv.batch(keys.map((key) => ({ op: 'get', key })));
  expect(results.map((result) => result.ok && result.entry?.value.length)).toEqual(keys.map(() => value.length));
});

test('operations of a batch on one key keep their order, and fail alone', async () => {
  const key = unique();
  const [missing, , refused, found] = await kv.batch([
    { op: 'get', key },
    { op: 'put', key, value: '' },
    { op: 'put', key, value: 'b', ifExists: false },
    { op: 'get', key },
  ]);
  expect(missing).toEqual({ ok: true, key });
  expect(refused).toMatchObject({ ok: false, error: { name: 'KvConflictError' } });
  expect(found?.ok && found.entry?.text()).toBe('');
});

test('an invalid operation of a batch fails alone', async () => {
  const [long, empty] = [unique().padEnd(2000, 'x'), ''];
  const results = await kv.batch([
    { op: 'add', key: unique(), by: 1 },
    { op: 'put', key: long, value: '' },
    { op: 'get', key: empty },
    { op: 'add', key: unique(), by: 2 },
    { op: 'put', key: unique(), value: new Uint8Array((1 << 20) + 1) },
  ]);
  expect(results.map((result) => (result.ok ? result.counter : result.error.name)))
    .toEqual([1n, 'KvRefusedError', 'KvRefusedError', 2n, 'KvRefusedError']);
  await expect(kv.transact([{ op: 'get', key: unique() }, { op: 'get', key: long }]))
    .rejects.toMatchObject({ name: 'KvRefusedError', operation: 1 });
});

test('a transaction applies wholly or not at all', async () => {
  const [from, to] = [unique(), unique()];
  const transfer = () => kv.transact([{ op: 'add', key: to, by: 7 }, { op: 'add', key: from, by: -7, min: 0 }]);
  await kv.put(from, '10');
  await transfer();
  await expect(transfer()).rejects.toMatchObject({ name: 'KvConflictError', operation: 1, counter: 3n });
  const stale = kv.transact([{ op: 'delete', key: to }, { op: 'check', key: from, ifValue: '10' }]);
  await expect(stale).rejects.toMatchObject({ status: 412, operation: 1 });
  const results = await kv.transact([from, to, unique()].map((key) => ({ op: 'get', key })));
  expect(results.map(({ entry }) => entry?.text())).toEqual(['3', '7', undefined]);
});
