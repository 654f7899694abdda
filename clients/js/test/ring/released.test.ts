// A program for the package of 9cb0725, which names each of its exports, methods and options. Like the files of
// tests/Released it never changes: every later package must compile it, and give the same results.
import { Keyv } from 'keyv';
import { expect, expectTypeOf, test } from 'vitest';
import {
  type BatchOperation, type BatchResult, type Bounds, type CallOptions, type Condition, Entry, type Expiry, Kv,
  KvConflictError, KvError, type KvOptions, KvOutcomeUnknownError, KvRefusedError, KvUnavailableError,
  type ListOptions, type Lock, type LockOptions, type Result, type TransactionOperation, type Updater, type Value,
  type WatchEvent,
} from '../../src/index.js';
import { KeyvAkkaKv, type KeyvAkkaKvOptions } from '../../src/keyv.js';
import manifest from '../../package.json' with { type: 'json' };
import { connect, take, unique } from '../support/helpers.js';

const kv = connect();
const call: CallOptions = { signal: new AbortController().signal };
const expiry: Expiry = { ttl: 600_000 };

test('the package keeps its name and its entry points', () => {
  expect(manifest).toMatchObject({ name: 'akka-kv', type: 'module', exports: { '.': {}, './keyv': {} } });
});

test('a client takes every option, and can be closed', async () => {
  const { KV_URL: urls, KV_API_KEY: apiKey, KV_CA: caFile } = process.env;
  const options: KvOptions = {
    urls, apiKey, caFile, timeout: 60_000, attemptTimeout: 30_000, watchIdleTimeout: 30_000,
  };
  using own = new Kv(options);
  expect(await own.get(unique())).toBeUndefined();
  own.close();
  await expect(own.get(unique())).rejects.toThrow();
});

test('an entry is written, read, changed and deleted', async () => {
  const key = unique();
  const absent: Condition = { ifExists: false };
  const one: Value = Uint8Array.of(0x31);
  const first = await kv.put(key, one, { ...absent, ...expiry, ...call });
  const entry = await kv.get(key, call);
  expect([entry?.key, entry?.version, entry?.value[0]]).toEqual([key, first, 0x31]);
  expect([entry?.text(), entry?.json<number>(), entry?.bigint()]).toEqual(['1', 1, 1n]);
  expect(entry?.expiresAt).toBeInstanceOf(Date);

  const second = await kv.putJson(key, [2], { ifVersion: first, ...expiry, ...call });
  await kv.expire(key, 600_000, { ifVersion: second, ...call });
  const append: Updater = (current) => `${current?.text() ?? ''}!`;
  const updated = await kv.update(key, append, { ...expiry, ...call });
  expect(updated?.text()).toBe('[2]!');
  await kv.delete(key, { ifExists: true, ...call });
  expect(await kv.get(key)).toBeUndefined();
  expect(new Entry(key, one, first, new Date()).text()).toBe('1');
});

test('a counter stays within its bounds', async () => {
  const key = unique();
  const bounds: Bounds = { min: 0, max: 3n };
  expect([await kv.add(key), await kv.add(key, 2n, { ...bounds, ...expiry, ...call })]).toEqual([1n, 3n]);
  await expect(kv.add(key, 1, bounds)).rejects.toMatchObject({ name: 'KvConflictError', counter: 3n });
});

test('many keys are written, listed and deleted', async () => {
  const prefix = unique();
  const [a, b, c, d, e] = [`${prefix}a`, `${prefix}b`, `${prefix}c`, `${prefix}d`, `${prefix}e`];
  const writes: (BatchOperation & TransactionOperation)[] = [
    { op: 'put', key: a, value: 'one', ...expiry },
    { op: 'add', key: b, by: 2, min: 0, max: 9, ...expiry },
    { op: 'delete', key: c },
    { op: 'get', key: d },
  ];
  const batch = (await kv.batch(writes, call)) satisfies BatchResult[];
  expect(batch.map((result) => (result.ok ? result.key : result.error))).toEqual([a, b, c, d]);
  const results = await kv.transact([...writes, { op: 'check', key: e, ifExists: false }], call);
  const [read] = (await kv.transact([{ op: 'get', key: a, ifValue: 'one' }])) satisfies Result[];
  expect([results[1]?.counter, read?.entry?.text(), read?.version]).toEqual([4n, 'one', results[0]?.version]);

  const rest: ListOptions = { after: a, pageSize: 1, ...call };
  expect((await take(kv.list(prefix, rest))).map((entry) => entry.text())).toEqual(['4']);
  expect(await take(kv.keys(prefix, rest))).toEqual([b]);
  expect(await kv.deletePrefix(prefix, call)).toBe(2);
});

test('a watch tells the entries, and then their changes', async () => {
  const key = unique();
  await kv.put(key, 'one');
  const events = kv.watch(key, call) satisfies AsyncGenerator<WatchEvent, void>;
  expect(await take(events, 3)).toMatchObject([
    { type: 'reset' }, { type: 'put', key, entry: { key } }, { type: 'synced' },
  ]);
  await kv.delete(key);
  expect(await take(events, 1)).toMatchObject([{ type: 'delete', key }]);
  await events.return();
  expectTypeOf<Extract<WatchEvent, { type: 'disconnected' }>['error']>().toExtend<KvUnavailableError>();
});

test('a lock excludes others, and fences a transaction', async () => {
  const key = unique();
  const options: LockOptions = { ...expiry, renewInterval: 100_000, safetyMargin: 1000, owner: 'me', ...call };
  await using lock = (await kv.lock(key, options)) satisfies Lock;
  expect(await kv.tryLock(key, options)).toBeUndefined();
  expect([lock.key, lock.fencingToken > 0n, lock.signal.aborted]).toEqual([key, true, false]);
  await kv.transact([lock.fence]);
  await lock.release();
  await expect(kv.transact([lock.fence])).rejects.toMatchObject({ name: 'KvConflictError', operation: 0 });
});

test('an error says whether the write may have been applied', () => {
  const details = { status: 503, code: 'code', retryAfter: 1 };
  const errors: KvError[] = [
    new KvRefusedError('', details),
    new KvUnavailableError('', details),
    new KvOutcomeUnknownError('', details),
    new KvConflictError('', details),
  ];
  expect(errors.map(({ name, outcome }) => `${name} ${outcome}`)).toEqual([
    'KvRefusedError not-applied', 'KvUnavailableError not-applied', 'KvOutcomeUnknownError unknown',
    'KvConflictError not-applied',
  ]);
  for (const error of errors) {
    expect([error instanceof KvError, error.status, error.code, error.retryAfter]).toEqual([true, 503, 'code', 1]);
  }
  expect(new KvConflictError('', { version: 'version' }).version).toBe('version');
});

test('Keyv finds the values that the released store has written', async () => {
  const prefix = unique();
  const options: KeyvAkkaKvOptions = { prefix };
  await kv.put(`${prefix}a%2Fb/a/b:key`, '{"value":1}');
  await kv.put(`keyv/keyv/keyv:${prefix}`, '{"value":2}', expiry);

  expect(await new Keyv(new KeyvAkkaKv(kv, options), { namespace: 'a/b' }).get('key')).toBe(1);
  expect(await new Keyv(new KeyvAkkaKv(kv)).get(prefix)).toBe(2);
});
