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
    if (url === '/health/ready') {
      response.writeHead(node.isReady ? 200 : 503).end();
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
  const node = { url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`, requests, stop, isReady: false };
  onTestFinished(stop);
  return node;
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
