import { expect, test } from 'vitest';
import { KvConflictError } from '../../src/index.js';
import { aborted, connect, unique } from '../support/helpers.js';

const kv = connect();
const ttl = 600_000;

test('a waiter gets the lock after its release, with a greater token', async () => {
  const key = unique();
  const first = await kv.lock(key, { ttl });
  const waiting = kv.lock(key, { ttl });
  expect(await kv.tryLock(key)).toBeUndefined();
  await expect(kv.lock(key, { signal: AbortSignal.timeout(300) })).rejects.toMatchObject({ name: 'TimeoutError' });
  await first.release();
  await using second = await waiting;
  expect(first.signal.aborted).toBe(true);
  expect(second.fencingToken).toBeGreaterThan(first.fencingToken);
});

test('a fence holds across renewals, until the key is taken away', async () => {
  const key = unique();
  const lock = await kv.lock(key, { ttl, renewInterval: 500 });
  const before = await kv.get(key);
  await expect.poll(async () => (await kv.get(key))?.version).not.toBe(before?.version);
  await kv.transact([lock.fence]);

  await kv.put(key, Uint8Array.of(255));
  expect(String(await aborted(lock.signal))).toContain('its key was changed');
  await expect(kv.transact([lock.fence])).rejects.toThrow(KvConflictError);
  await lock.release();
  expect(await kv.get(key)).toBeDefined();
});

test('closing the client stops the holder, who can still free the key', async () => {
  const [key, holder] = [unique().padEnd(1024, 'x'), connect()];
  const lock = await holder.lock(key, { ttl });
  holder.close();
  expect(lock.signal.aborted).toBe(true);
  expect(await kv.tryLock(key)).toBeUndefined();
  await lock.release();
  expect(await kv.get(key)).toBeUndefined();
});

test('a free lock is left to the next in line', async () => {
  const key = unique();
  await kv.put(`${key}~next-in-line`, 'host:1 0123456789abcdef waits since 1a1fc30134807e32', { ttl });
  expect(await kv.tryLock(key)).toBeUndefined();
});

test('a waiter that is passed over gets in line', async () => {
  const key = unique();
  await kv.put(key, 'first holder');
  const waiting = kv.lock(key, { ttl, owner: 'me' });
  const noteAfterNewHolder = async () => {
    await kv.put(key, unique());
    return (await kv.get(`${key}~next-in-line`))?.text();
  };
  await expect.poll(noteAfterNewHolder).toMatch(/^me [0-9a-f]{16} waits since [0-9a-f]{16}$/);
  await kv.delete(key);
  await (await waiting).release();
});
