import { expect, onTestFinished, test, vi } from 'vitest';
import { Kv } from '../../src/index.js';
import { KeyvAkkaKv } from '../../src/keyv.js';
import { answer, fakeNode, hang, problem, VERSION } from '../support/fake-node.js';
import { range } from '../support/helpers.js';

test('the rejection of an async updater rejects the update, which writes nothing', async () => {
  const node = await fakeNode(answer(200, 'old'));
  using kv = new Kv({ urls: node.url });
  await expect(kv.update('a', () => Promise.reject(new Error('no value')))).rejects.toThrow('no value');
  expect(node.requests.map(({ method }) => method)).toEqual(['GET']);
});

test('a call that is made while another is being aborted is retried as usual', async () => {
  const node = await fakeNode(hang, problem(503, 'not-ready', 'not-applied'), answer(201));
  using kv = new Kv({ urls: node.url, timeout: 600_000, attemptTimeout: 600_000 });
  const work = new AbortController();
  const aborted = kv.get('a', { signal: work.signal }).catch(String);
  const cleanUp = new Promise((resolve) => work.signal.addEventListener('abort', () => resolve(kv.put('a', 'b'))));
  await expect.poll(() => node.requests).toHaveLength(1);
  work.abort();
  expect(await Promise.all([aborted, cleanUp])).toEqual([expect.stringContaining('AbortError'), VERSION]);
});

test('calls work under fake timers that stand still, also with a dead URL and in a queue', async () => {
  const [live, dead] = [await fakeNode(answer(200, 'value')), await fakeNode()];
  dead.stop();
  using kv = new Kv({ urls: [live.url, dead.url] });
  const store = new KeyvAkkaKv(kv);
  const burst = () => Promise.all(range(10).map(() => store.set('a', 'x'.repeat(100_000))));
  await burst();

  onTestFinished(() => void vi.useRealTimers());
  vi.useFakeTimers();
  await burst();
  expect(await store.get('a')).toBe('value');
});
