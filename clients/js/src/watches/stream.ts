import { addAbortSignal, type Readable } from 'node:stream';
import { KvError, KvUnavailableError } from '../errors.js';
import { AbortScope } from '../transport/abort-scope.js';
import { rootCause } from '../transport/http.js';
import { errorOf, parseProblem } from '../transport/problem.js';
import type { Answer } from '../transport/request.js';
import { isTransient } from '../transport/retry-rule.js';
import type { Ring } from '../transport/ring.js';
import { EventParser, type ServerEvent } from './event-parser.js';

/** Opens a stream on any node. Its events always end by throwing the reason. */
export async function connect(
  ring: Ring,
  prefix: string,
  lastId: string | undefined,
  signal: AbortSignal,
): Promise<AsyncIterable<ServerEvent>> {
  // A proxy that compresses the events would hold them back.
  const headers = { 'last-event-id': lastId, 'accept-encoding': 'identity' };
  const { body, node } = await ring.send(
    { path: '/v0/watch', query: { prefix }, headers, effect: 'read', expectsEvents: true, read: open },
    { signal, skipsQueue: true },
  );
  return read(ring, node, eventsOf(body, ring.settings.watchIdleTimeout, signal), signal);
}

async function* read(ring: Ring, node: string, events: AsyncIterable<ServerEvent>, signal: AbortSignal) {
  try {
    for await (const event of events) {
      if (event.event === 'end') {
        const problem = parseProblem(event.data ?? '');
        throw errorOf(node, problem?.status ?? 503, problem);
      }
      yield event;
    }
    throw new Error('the connection was closed');
  } catch (error) {
    signal.throwIfAborted();
    if (error instanceof KvError && !isTransient(error)) throw error;
    const cause = rootCause(error);
    const failure = new KvUnavailableError(`A watch on ${node} broke: ${cause.message.replace(/\.$/, '')}.`, { cause });
    ring.avoid(node, failure);
    throw failure;
  }
}

function open({ events }: Answer, node: string) {
  if (events) return { body: events, node };
  throw new Error('the answer is not an event stream. Check the URL and any proxy');
}

async function* eventsOf(body: Readable, idleTimeout: number, signal: AbortSignal): AsyncGenerator<ServerEvent> {
  using scope = new AbortScope(signal).abortAfter(idleTimeout);
  const parser = new EventParser();
  for await (const chunk of addAbortSignal(scope.signal, body)) {
    // The time that the consumer takes is not the node's silence.
    scope.clearTimeout();
    yield* parser.push(chunk as Uint8Array);
    scope.abortAfter(idleTimeout);
  }
}
