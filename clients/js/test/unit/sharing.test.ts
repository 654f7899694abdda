import type { ServerResponse } from 'node:http';
import { expect, onTestFinished, test, vi } from 'vitest';
import { Kv, type KvOptions } from '../../src/index.js';
import { KeyvAkkaKv } from '../../src/keyv.js';
import { answer, fakeNode, problem, problemOf, type Received, type Reply, VERSION } from '../support/fake-node.js';
import { range } from '../support/helpers.js';

// What each call must do when a shared request fails is in clients/contract.

interface Sent {
  op: string;
  key: string;
  value?: string;
}

const STATUSES: Record<string, number> = { get: 200, put: 201, delete: 202, GET: 200, PUT: 201, DELETE: 202 };

const isShared = ({ url }: Received) => url === '/v0/batch';
const operationsOf = ({ body }: Received) => (JSON.parse(body) as { operations: Sent[] }).operations;
const beginLines = (response: ServerResponse) => response.writeHead(200, { 'content-type': 'application/x-ndjson' });
const keysOf = (count: number) => range(count).map((index) => `k${index}`);

/** Each key has itself as its value. */
function lineOf({ op, key }: Sent, index: number): string {
  const value = op === 'get' ? Buffer.from(key).toString('base64') : undefined;
  return `${JSON.stringify({ key, status: STATUSES[op], version: VERSION, expiresAt: 5000, value, index })}\n`;
}

const lines: Reply = (response, request) => beginLines(response).end(operationsOf(request).map(lineOf).join(''));

const ordinary: Reply = (response, request) =>
  answer(STATUSES[request.method ?? ''] ?? 400, request.url?.split('=')[1])(response, request);

function sharingNode(shared = lines, alone = ordinary) {
  return fakeNode((response, request) => (isShared(request) ? shared : alone)(response, request));
}

/** Its clock stands still, so that no permit expires on a busy machine. */
function clientOf(urls: string | string[], options: KvOptions = {}): Kv {
  const clock = vi.spyOn(performance, 'now').mockReturnValue(performance.now());
  onTestFinished(() => clock.mockRestore());
  return new Kv({ urls, timeout: 600_000, attemptTimeout: 600_000, autoBatch: true, ...options });
}

test('two calls leave at once, and the others together, at most 32 in a request', async () => {
  const node = await sharingNode();
  using kv = clientOf(node.url);
  const entries = await Promise.all(keysOf(40).map((key) => kv.get(key)));
  expect(entries.map((entry) => entry?.text())).toEqual(keysOf(40));
  expect(entries.at(-1)).toMatchObject({ key: 'k39', version: VERSION, expiresAt: new Date(5000) });
  const sizes = node.requests.map((request) => (isShared(request) ? operationsOf(request).length : 1));
  expect(sizes.toSorted((a, b) => a - b)).toEqual([1, 1, 6, 32]);
});

test('reads and writes share apart, and a put keeps its ttl and the bytes that it was given', async () => {
  const node = await sharingNode();
  using kv = clientOf(node.url);
  const value = new Uint8Array([1]);
  const calls = keysOf(3).flatMap((key) => [kv.get(key), kv.put(key, value, { ttl: 1.5 }), kv.delete(`d${key}`)]);
  value[0] = 2;
  await Promise.all([...calls, kv.get('last')]);
  const put = (key: string) => ({ op: 'put', key, value: 'AQ==', ttl: '2ms' });
  expect(new Set(node.requests.filter(isShared).map(operationsOf))).toEqual(new Set([
    [{ op: 'get', key: 'k2' }, { op: 'get', key: 'last' }],
    [put('k1'), { op: 'delete', key: 'dk1' }, put('k2'), { op: 'delete', key: 'dk2' }],
  ]));
});

test('calls that begin together go to one node, and the next ones to another', async () => {
  const nodes = [await sharingNode(), await sharingNode(), await sharingNode()];
  using kv = clientOf(nodes.map(({ url }) => url));
  for (let round = 0; round < 6; round++) await Promise.all(keysOf(10).map((key) => kv.get(key)));
  const sizes = nodes.map(({ requests }) => requests.filter(isShared).map((request) => operationsOf(request).length));
  expect(sizes).toEqual([[8, 8], [8, 8], [8, 8]]);
});

test('results are read however the connection splits them', async () => {
  const keys = keysOf(6).map((key) => `${key}é€`);
  const node = await sharingNode((response, request) => {
    beginLines(response);
    const text = operationsOf(request).map(lineOf).reverse().join('');
    for (const byte of Buffer.from(text)) response.write(Buffer.of(byte));
    response.end();
  });
  using kv = clientOf(node.url);
  const entries = await Promise.all(keys.map((key) => kv.get(key)));
  expect(entries.slice(2).map((entry) => entry?.text())).toEqual(keys.slice(2));
  expect(node.requests).toHaveLength(3);
});

test.each([
  ['is not JSON', '<html>\n'],
  ['has no index', '{"status":201}\n'],
  ['is for no operation', '{"status":201,"index":9}\n'],
  ['has no version', '{"status":201,"index":1}\n'],
  ['is for the same operation', `{"status":201,"version":"${VERSION}","index":0}\n`],
])('if the second line %s, only the first put is confirmed', async (_, second) => {
  const node = await sharingNode((response) => beginLines(response).write(lineOf({ op: 'put', key: 'k2' }, 0), () => {
    response.end(second);
  }));
  using kv = clientOf(node.url);
  const results = await Promise.all(keysOf(4).map((key) => kv.put(key, 'v').catch((error: unknown) => error)));
  expect(results).toMatchObject([VERSION, VERSION, VERSION, { outcome: 'unknown' }]);
});

test('writes whose request finds no connection go to another node', async () => {
  const [live, dying] = [await sharingNode(), await sharingNode(lines, answer(200, '', { connection: 'close' }))];
  dying.probe = answer(200, '', { connection: 'close' });
  using kv = clientOf([live.url, dying.url]);
  await kv.get('a');
  dying.stop();
  for (let round = 0; round < 2; round++) {
    expect(await Promise.all(keysOf(6).map((key) => kv.put(key, 'v')))).toEqual(range(6).map(() => VERSION));
  }
});

test('a request that all of its calls have given up is closed', async () => {
  let isClosed = false;
  const node = await sharingNode((response) => response.on('close', () => (isClosed = true)));
  using kv = clientOf(node.url);
  const work = new AbortController();
  const calls = Promise.allSettled(keysOf(5).map((key) => kv.get(key, { signal: work.signal })));
  await expect.poll(() => node.requests.some(isShared)).toBe(true);
  work.abort('enough');
  expect((await calls).slice(2)).toEqual(range(3).map(() => ({ status: 'rejected', reason: 'enough' })));
  await expect.poll(() => isClosed).toBe(true);
});

test('an answer that has all results, but never ends, is closed', async () => {
  let isClosed = false;
  const node = await sharingNode((response, request) => {
    beginLines(response.on('close', () => (isClosed = true))).write(operationsOf(request).map(lineOf).join(''));
  });
  using kv = clientOf(node.url, { attemptTimeout: 1000 });
  await Promise.all(keysOf(5).map((key) => kv.get(key)));
  await expect.poll(() => isClosed).toBe(true);
});

test('closing the client ends the calls that wait for a permit', async () => {
  const node = await fakeNode();
  using kv = clientOf(node.url);
  const calls = Promise.all(keysOf(5).map((key) => kv.put(key, 'v').catch(String)));
  await expect.poll(() => node.requests).toHaveLength(2);
  kv.close();
  expect(await calls).toEqual(range(5).map(() => 'AbortError: The client is closed.'));
  expect(node.requests).toHaveLength(2);
});

test("the Keyv store's gets and sets share requests", async () => {
  const node = await sharingNode();
  using kv = clientOf(node.url);
  const store = new KeyvAkkaKv(kv);
  await Promise.all(keysOf(5).map((key) => store.set(key, 'v')));
  expect((await Promise.all(keysOf(5).map((key) => store.get(key)))).at(-1)).toBe('keyv//k4');
  expect(node.requests.filter(isShared).map((request) => operationsOf(request).length)).toEqual([3, 3]);
});

const noQuorum = { status: 504, problem: problemOf(504, 'not-enough-replicas') };

test.each<[string, Reply, Reply]>([
  ['every result is a failure', (response, request) => {
    const results = operationsOf(request).map((_, index) => `${JSON.stringify({ ...noQuorum, index })}\n`);
    beginLines(response).end(results.join(''));
  }, problem(504, 'not-enough-replicas')],
  ['a proxy refuses every request', answer(404), answer(404)],
])('a cache under load notices an outage in which %s', async (_, shared, alone) => {
  const node = await sharingNode(shared, alone);
  using kv = new Kv({ urls: node.url, timeout: 600_000, autoBatch: true });
  const store = new KeyvAkkaKv(kv, { failFast: true });
  const failures: string[] = [];
  await expect.poll(() => {
    for (const key of keysOf(5)) store.get(key).catch((error: unknown) => failures.push(String(error)));
    return failures[0];
  }).toMatch('The ring has been failing');
  expect(node.requests.some(isShared)).toBe(true);
});

test('of two writes of one key, the later is in the batch', async () => {
  const node = await sharingNode();
  using kv = clientOf(node.url);
  const entries = [...keysOf(2).map((key) => [key, 'lone']), ['a', 'first'], ['b', 'other'], ['a', 'last']];
  await Promise.all(entries.map(([key = '', value = '']) => kv.put(key, value)));
  const shared = node.requests.filter(isShared).flatMap(operationsOf);
  expect(shared.map(({ value = '' }) => Buffer.from(value, 'base64').toString())).toEqual(['last', 'other']);
});
