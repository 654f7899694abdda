import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { brotliCompressSync, deflateSync, gzipSync } from 'node:zlib';
import { expect, onTestFinished, test, vi } from 'vitest';
import { Kv, KvOutcomeUnknownError, KvUnavailableError } from '../../src/index.js';
import { resolveOptions } from '../../src/options.js';
import { Endpoint } from '../../src/transport/endpoint.js';
import { answer, fakeNode, type Reply, VERSION } from '../support/fake-node.js';
import { range, take } from '../support/helpers.js';

test.each([
  ['gzip', gzipSync],
  ['deflate', deflateSync],
  ['br', brotliCompressSync],
])('a value that a proxy has compressed with %s is restored', async (encoding, compress) => {
  const node = await fakeNode(answer(200, compress('value'), { 'content-encoding': encoding }));
  expect((await new Kv({ urls: node.url }).get('a'))?.text()).toBe('value');
});

test('an empty answer may name an encoding', async () => {
  const node = await fakeNode(answer(201, '', { 'content-encoding': 'gzip', 'content-length': 0 }));
  expect(await new Kv({ urls: node.url }).put('a', 'b')).toBe(VERSION);
});

test('compressed events are restored', async () => {
  const headers = { 'content-encoding': 'gzip', 'content-type': 'text/event-stream' };
  const node = await fakeNode((response) => response.writeHead(200, headers).write(gzipSync('event: synced\n\n')));
  using kv = new Kv({ urls: node.url });
  expect(await take(kv.watch(), 1)).toEqual([{ type: 'synced' }]);
});

test.each<[string, Reply]>([
  ['has no sum', answer(200)],
  ['has an unknown encoding', answer(200, '1', { 'content-encoding': 'other' })],
  ['cannot be decompressed', answer(200, gzipSync('1').subarray(0, -9), { 'content-encoding': 'gzip' })],
])('an answer that %s counts as lost', async (_, reply) => {
  const node = await fakeNode(reply);
  await expect(new Kv({ urls: node.url }).add('a')).rejects.toThrow(KvOutcomeUnknownError);
});

test('a write whose TLS handshake never ends is not applied', async () => {
  const server = createServer((socket) => socket.resume());
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  const urls = `https://127.0.0.1:${(server.address() as AddressInfo).port}`;
  await expect(new Kv({ urls, timeout: 200 }).add('a')).rejects.toThrow(KvUnavailableError);
});

test('a URL may have an IPv6 address', () => {
  const endpoint = new Endpoint('http://[::1]:1', resolveOptions({}));
  const request = endpoint.open({ path: '/', effect: 'read', read: () => undefined }, undefined);
  request.on('error', () => undefined).destroy();
  expect([request.host, request.getHeader('host')]).toEqual(['::1', '[::1]:1']);
});

test.each([['node', 1], ['bun', 3], ['deno', 3]])('on %s, three writes take %i connections', async (name, count) => {
  if (!(name in process.versions)) {
    process.versions[name] = '1';
    onTestFinished(() => void Reflect.deleteProperty(process.versions, name));
  }
  const sockets = new Set();
  const node = await fakeNode((response, request) => {
    sockets.add(response.socket);
    answer(201)(response, request);
  });
  using kv = new Kv({ urls: node.url });
  for (const index of range(3)) await kv.put('a', `${index}`);
  expect(sockets.size).toBe(count);
});

test('a request names its client, and accepts any type', async () => {
  const node = await fakeNode(answer(201));
  await new Kv({ urls: node.url }).put('a', 'b');
  expect(node.requests[0]?.headers).toMatchObject({ 'user-agent': 'akka-kv-js', accept: '*/*' });
});

test('a process that was frozen does not write on its old connections', async () => {
  const sockets: unknown[] = [];
  const node = await fakeNode((response, request) => {
    sockets.push(response.socket);
    answer(201)(response, request);
  });
  using kv = new Kv({ urls: node.url });
  const putThree = () => Promise.all(range(3).map(() => kv.put('a', 'b')));
  await putThree();

  // No timer has run when a process thaws.
  using clock = vi.spyOn(Date, 'now');
  clock.mockReturnValue(new Date().getTime() + 40_000);
  await putThree();
  expect(new Set(sockets).size).toBe(6);
});
