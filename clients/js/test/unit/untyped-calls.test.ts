import { expect, test } from 'vitest';
import { Kv } from '../../src/index.js';
import { KeyvAkkaKv } from '../../src/keyv.js';
import { answer, fakeNode, VERSION } from '../support/fake-node.js';

type Method = Exclude<keyof Kv, 'close' | symbol>;

const BEFORE_OPTIONS: Record<Method, unknown[]> = {
  get: ['a'], put: ['a', 'b'], putJson: ['a', 1], delete: ['a'], expire: ['a', 1], update: ['a', () => 'b'],
  add: ['a', 1], batch: [[]], transact: [[]], list: ['a'], keys: ['a'], deletePrefix: ['a'], watch: ['a'],
  lock: ['a'], tryLock: ['a'],
};

async function expectRefusal(method: string, args: unknown[], message: string) {
  const node = await fakeNode(answer(201));
  using kv = new Kv({ urls: node.url });
  const call = async () => {
    const run = kv[method as Method].bind(kv);
    const result = (await Reflect.apply(run, kv, args)) as Partial<AsyncGenerator> | undefined;
    await result?.next?.();
  };
  await expect(call()).rejects.toThrow(TypeError);
  await expect(call()).rejects.toThrow(message);
  expect(node.requests).toEqual([]);
}

test.each(Object.entries(BEFORE_OPTIONS))('%s refuses wrong options', async (method, args) => {
  for (const options of [60_000, VERSION, () => 1, [], null, AbortSignal.abort()]) {
    await expectRefusal(method, [...args, options], 'must be a plain object');
  }
  await expectRefusal(method, [...args, { dryRun: true }], "takes no 'dryRun'");
  await expectRefusal(method, [...args, { signal: new AbortController() }], 'must be an AbortSignal');
});

test.each<[Method, unknown[], string]>([
  ['put', ['a', 'b', { expireIn: 1 }], 'It takes: ttl, ifVersion, ifExists, signal.'],
  ['put', ['a', 'b', { ifExists: 'false' }], "'ifExists' of put must be a boolean, but is a string."],
  ['keys', ['a', { limit: 1 }], "takes no 'limit'"],
  ['lock', ['a', { timeout: 1 }], "takes no 'timeout'"],
  ['putJson', ['a'], 'JSON cannot represent'],
  ['expire', ['a'], 'The ttl must be a number'],
  ['update', ['a', 'b'], 'must be a function'],
  ['add', ['a', { ttl: 1 }], 'The amount must be'],
  ['batch', [{ op: 'get', key: 'a' }], 'must be an array'],
  ['batch', [['a']], 'operations[0] must be a plain object'],
  ['batch', [[{ op: 'get', key: 'a' }, { op: 'set', key: 'a' }]], 'operations[1] is set'],
  ['batch', [[{ op: 'delete', key: 'a', ifValue: 'b' }]], "takes no 'ifValue'"],
  ['transact', [[{ op: 'put', key: 'a', text: 'b' }]], "takes no 'text'"],
  ['transact', [[{ op: 'add', key: 'a' }]], "'by' of operations[0] must be"],
])('%s refuses %j', expectRefusal);

test.each<unknown>(['http://kv', new URL('http://kv'), { url: 'http://kv' }, { urls: [1] }])(
  'the constructors refuse %j',
  (options) => {
    expect(() => new Kv(options as object)).toThrow('urls');
    expect(() => new KeyvAkkaKv(options as object)).toThrow('urls');
    expect(() => new KeyvAkkaKv({}, options as object)).toThrow('It takes: prefix, failFast.');
  },
);

test('an option may be undefined', async () => {
  const node = await fakeNode(answer(201));
  using kv = new Kv({ urls: node.url, timeout: undefined });
  expect(await kv.put('a', 'b', { ttl: undefined, other: undefined } as object)).toBe(VERSION);
});
