import { once } from 'node:events';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import { onTestFinished } from 'vitest';

export type Received = Pick<IncomingMessage, 'method' | 'url' | 'headers'> & { body: string; at: number };
export type Reply = (response: ServerResponse, request: Received) => void;

export const VERSION = 'fa1fc30134807e33';

/** A server that gives these replies in turn, and then repeats the last. It ends with the test. */
export async function fakeNode(...replies: Reply[]) {
  const requests: Received[] = [];
  const server = createServer((request, response) => {
    const { method, url, headers } = request;
    response.setHeader('kv-ring', node.ring);
    if (url === '/health/ready') {
      node.probe(response, { method, url, headers, body: '', at: performance.now() });
      return;
    }
    if ((headers['kv-ring'] ?? node.ring) !== node.ring) {
      response.writeHead(421).end(JSON.stringify(problemOf(421, 'other-ring', 'not-applied')));
      return;
    }
    text(request).then((body) => {
      const received = { method, url, headers, body, at: performance.now() };
      const reply = replies[requests.length] ?? replies.at(-1);
      requests.push(received);
      reply?.(response, received);
    }, () => response.destroy());
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const stop = () => server.close().closeAllConnections();
  const { port } = server.address() as AddressInfo;
  const node = { url: `http://127.0.0.1:${port}`, requests, stop, probe: answer(200), ring: 'first' };
  onTestFinished(stop);
  return node;
}

export function events(text: string, how: 'write' | 'end' = 'write'): Reply {
  return (response) => response.writeHead(200, { 'content-type': 'text/event-stream' })[how](text);
}

export const hang: Reply = () => undefined;
export const drop: Reply = (response) => response.destroy();

export function answer(status: number, body: string | Buffer = '', headers = {}): Reply {
  return (response) => response.writeHead(status, { etag: `"${VERSION}"`, ...headers }).end(body);
}

export function problemOf(status: number, name: string, outcome?: string) {
  return { type: `urn:akka-kv:problem:${name}`, status, outcome };
}

export function problem(status: number, name: string, outcome?: string, headers = {}): Reply {
  return answer(status, JSON.stringify(problemOf(status, name, outcome)), headers);
}
