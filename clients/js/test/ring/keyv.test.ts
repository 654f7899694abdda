import keyvTestSuite, { keyvIteratorTests } from '@keyv/test-suite';
import { Keyv } from 'keyv';
import * as vitest from 'vitest';
import { describe, expect, test } from 'vitest';
import { KeyvAkkaKv } from '../../src/keyv.js';
import { connect, take, unique } from '../support/helpers.js';

const kv = connect();
const prefix = unique();
const store = () => new KeyvAkkaKv(kv, { prefix });

// It must read a value within its ttl of one second, which a stall of a busy machine can exceed.
describe("Keyv's suite", { retry: 2 }, () => keyvTestSuite(vitest, Keyv, store));
describe("Keyv's suite for iterators", () => keyvIteratorTests(vitest, Keyv, store));

test('the ring expires the values itself', async () => {
  const keyv = new Keyv(store(), { namespace: 'expiry' });
  await keyv.set('a', 1, 600_000);
  await keyv.setMany([{ key: 'b', value: 2, ttl: 600_000 }, { key: 'c', value: 3 }]);
  const entries = await take(kv.list(`${prefix}expiry/`));
  expect(entries.map(({ expiresAt }) => expiresAt !== undefined)).toEqual([true, true, false]);
  expect(await keyv.hasMany(['b', 'd'])).toEqual([true, false]);
});

test("clear keeps to its namespace, even without Keyv's prefixes, and disconnect to its own client", async () => {
  const open = (namespace?: string) => new Keyv(store(), { namespace, useKeyPrefix: false });
  await open('a/b').set('key', 1);
  await open('a').clear();
  await open().clear();
  await open().disconnect();
  expect(await open('a/b').get('key')).toBe(1);
});
