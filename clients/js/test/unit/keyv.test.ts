import { Keyv } from 'keyv';
import { expect, test } from 'vitest';
import { Kv, KvUnavailableError } from '../../src/index.js';
import { KeyvAkkaKv } from '../../src/keyv.js';
import { answer, fakeNode, problem } from '../support/fake-node.js';

test('every kind of call gives up on a ring that is ready but keeps failing, unlike those of the client', async () => {
  const unavailable = problem(504, 'not-enough-replicas', 'not-applied');
  let reply = unavailable;
  const node = await fakeNode((response, request) => reply(response, request));
  using kv = new Kv({ urls: node.url, timeout: 600_000, attemptTimeout: 600_000 });
  const errors: unknown[] = [];
  const keyv = new Keyv(new KeyvAkkaKv(kv));
  keyv.on('error', (error) => errors.push(error));
  const patient = kv.get('a');

  const results = [
    await keyv.get('a'), await keyv.set('a', 1), await keyv.delete('a'),
    await keyv.getMany(['a']), await keyv.setMany([{ key: 'a', value: 1 }]),
  ];
  expect(results).toEqual([undefined, false, false, [undefined], [false]]);
  expect(errors).toEqual(results.map((): unknown => expect.any(KvUnavailableError)));

  reply = answer(200, '{"value":1}');
  expect(await keyv.get('a')).toBe(1);
  expect(await patient).toBeDefined();
});
