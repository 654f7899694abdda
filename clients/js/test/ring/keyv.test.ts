import keyvTestSuite, { keyvIteratorTests } from '@keyv/test-suite';
import { Keyv, type KeyvStoreAdapter } from 'keyv';
import { Keyv as Keyv6 } from 'keyv6';
import * as vitest from 'vitest';
import { describe, expect, test } from 'vitest';
import { KvRefusedError } from '../../src/index.js';
import { KeyvAkkaKv } from '../../src/keyv.js';
import { connect, range, take, unique } from '../support/helpers.js';

const kv = connect();
const prefix = unique();
const store = () => new KeyvAkkaKv(kv, { prefix });

// It must read a value within its ttl of one second, which a stall of a busy machine can exceed.
describe("Keyv's suite", { retry: 2 }, () => keyvTestSuite(vitest, Keyv, store));
describe("Keyv's suite for iterators", () => keyvIteratorTests(vitest, Keyv, store));

test('Keyv 6 takes the store, with its namespace and expiry', async () => {
  const keyv = new Keyv6({ store: store(), namespace: 'six' });
  const other = new Keyv6({ store: store(), namespace: 'beside-six' });
  await Promise.all([keyv.set('a', 1, 600_000), keyv.setMany([{ key: 'b', value: 2 }]), other.set('a', 3)]);
  const entries = await take(kv.list(`${prefix}six/`));
  expect(entries.map(({ expiresAt }) => expiresAt !== undefined)).toEqual([true, false]);
  expect(await keyv.getMany(['a', 'b', 'c'])).toEqual([1, 2, undefined]);
  await keyv.clear();
  expect([await keyv.get('a'), await other.get('a')]).toEqual([undefined, 3]);
});

test('Keyv 6 learns which keys are deleted, and reports each failed call once', async () => {
  const errors: unknown[] = [];
  const keyv = new Keyv6(store(), { namespace: 'six-long' });
  keyv.on('error', (error) => errors.push(error));
  const long = 'x'.repeat(2000);
  const keys = ['a', long, 'b'];
  expect(await keyv.setMany(keys.map((key) => ({ key, value: 1 })))).toEqual([true, false, true]);
  expect(await keyv.getMany(keys)).toEqual([1, undefined, 1]);
  expect(await keyv.get(long)).toBeUndefined();
  expect(await keyv.has(long)).toBe(false);
  expect(await keyv.delete(long)).toBe(false);
  expect(await keyv.deleteMany(['a', 'absent'])).toEqual([true, false]);
  expect(await keyv.deleteMany(keys)).toEqual([false, false, true]);
  expect(errors).toEqual(range(6).map((): unknown => expect.any(KvRefusedError)));
});

test('the ring expires the values itself', async () => {
  const keyv = new Keyv(store(), { namespace: 'expiry' });
  await keyv.set('a', 1, 600_000);
  await keyv.setMany([{ key: 'b', value: 2, ttl: 600_000 }, { key: 'c', value: 3 }]);
  const entries = await take(kv.list(`${prefix}expiry/`));
  expect(entries.map(({ expiresAt }) => expiresAt !== undefined)).toEqual([true, true, false]);
  expect(await keyv.hasMany(['b', 'd'])).toEqual([true, false]);
});

test('an over-long key fails alone, and is reported once for each call', async () => {
  const errors: unknown[] = [];
  const keyv = new Keyv(store() satisfies KeyvStoreAdapter, { namespace: 'long' });
  keyv.on('error', (error) => errors.push(error));
  const long = 'x'.repeat(2000);
  const keys = ['a', long, 'b'];
  expect(await keyv.setMany(keys.map((key) => ({ key, value: 1 })))).toEqual([true, false, true]);
  expect(await keyv.setMany([{ key: long, value: 1 }])).toEqual([false]);
  expect(await keyv.getMany(keys)).toEqual([1, undefined, 1]);
  expect(await keyv.hasMany(keys)).toEqual([true, false, true]);
  expect(await keyv.get(long)).toBeUndefined();
  expect(await keyv.deleteMany(keys)).toBe(false);
  expect(await keyv.getMany(['a', 'b'])).toEqual([undefined, undefined]);
  expect(errors).toEqual(range(6).map((): unknown => expect.any(KvRefusedError)));
});

test('a value that is too large removes the old one', async () => {
  const errors: unknown[] = [];
  const keyv = new Keyv(store(), { namespace: 'large' }).on('error', (error) => errors.push(error));
  const keys = ['set', 'many', 'later'];
  const large = 'x'.repeat(1 << 20);
  await keyv.setMany(keys.map((key) => ({ key, value: 'old' })));

  expect(await keyv.set('set', large)).toBe(false);
  const entries = [{ key: 'many', value: large }, { key: 'later', value: large }, { key: 'later', value: 'new' }];
  expect(await keyv.setMany(entries)).toEqual([false, false, true]);
  expect(await keyv.getMany(keys)).toEqual([undefined, undefined, 'new']);
  expect(errors).toMatchObject([{ status: 413 }, { status: 413 }]);
});

test('a value that is too large does not remove that of a later set', async () => {
  const shared = store();
  const large = 'x'.repeat((1 << 20) + 1);

  const refused = [shared.set('one', large), shared.setMany([{ key: 'many', value: large }])];
  await Promise.allSettled([...refused, shared.set('one', 'later'), shared.set('many', 'later')]);

  expect(await shared.getMany(['one', 'many'])).toEqual(['later', 'later']);
});

test('a value that is not text counts as missing, and spoils no other', async () => {
  const errors: unknown[] = [];
  const binary = store().on('error', (error) => errors.push(error));
  binary.namespace = 'binary';
  await kv.put(`${prefix}binary/a`, Uint8Array.of(0xff));
  await binary.set('b', 'text');

  expect(await binary.get('a')).toBeUndefined();
  expect(await binary.getMany(['a', 'b'])).toEqual([undefined, 'text']);
  expect(await take(binary.iterator())).toEqual([['b', 'text']]);
  expect(errors.map(String)).toEqual(range(3).map((): unknown => expect.stringContaining("binary/a' is not UTF-8")));
});

test('of concurrent deletes, one finds the value', async () => {
  const shared = store();
  await shared.set('token', 'value');
  const results = await Promise.all(range(4).map(() => shared.delete('token')));
  expect(results.filter(Boolean)).toHaveLength(1);
});

test('a failed read rejects with throwOnErrors, and where nobody would hear of it', async () => {
  const long = 'x'.repeat(2000);
  await expect(new Keyv(store(), { throwOnErrors: true }).get(long)).rejects.toThrow(KvRefusedError);
  await expect(store().getMany([long])).rejects.toThrow(KvRefusedError);
});

test("clear keeps to its namespace, even without Keyv's prefixes, and disconnect to its own client", async () => {
  const open = (namespace?: string) => new Keyv(store(), { namespace, useKeyPrefix: false });
  await open('a/b').set('key', 1);
  await open('a').clear();
  await open().clear();
  await open().disconnect();
  expect(await open('a/b').get('key')).toBe(1);
});
