import { addAbortSignal, type Readable } from 'node:stream';
import { KvError, KvUnavailableError } from '../errors.js';
import { AbortScope } from '../transport/abort-scope.js';
import { rootCause } from '../transport/http.js';
import { errorOf, parseProblem } from '../transport/problem.js';
import type { Answer } from '../transport/request.js';
import { isTransient } from '../transport/retry-rule.js';
import type { Ring } from '../transport/ring.js';
import { EventParser, type ServerEvent } from './event-parser.js';

/** The last event that a watch has seen. Its id is good only in the ring that sent it. */
export interface Position {
  id: string;
  leaving: AbortSignal;
}

/** Opens a stream on any node. Its events always end by throwing the reason. */
export async function connect(
  ring: Ring,
  prefix: string,
  position: Position | undefined,
  signal: AbortSignal,
): Promise<AsyncIterable<ServerEvent>> {
  const headers = {
    // Each attempt reads it anew, since the client may move to another ring between two of them.
    get 'last-event-id'() {
      return position?.leaving.aborted ? undefined : position?.id;
    },
    // A proxy that compresses the events would hold them back.
    'accept-encoding': 'identity',
  };
  const { body, node } = await ring.send(
    { path: '/v0/watch', query: { prefix }, headers, effect: 'read', streamType: 'text/event-stream', read: open },
    { signal, skipsQueue: true },
  );
  return read(ring, node, eventsOf(body, ring.settings.watchIdleTimeout, [signal, ring.leaving]), signal);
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

function open({ stream }: Answer, node: string) {
  if (stream) return { body: stream, node };
  throw new Error('the answer is not an event stream. Check the URL and any proxy');
}

async function* eventsOf(body: Readable, idleTimeout: number, ends: AbortSignal[]): AsyncGenerator<ServerEvent> {
  using scope = new AbortScope(...ends).abortAfter(idleTimeout);
  const parser = new EventParser();
  for await (const chunk of addAbortSignal(scope.signal, body)) {
    // The time that the consumer takes is not the node's silence.
    scope.clearTimeout();
    yield* parser.push(chunk as Uint8Array);
    scope.abortAfter(idleTimeout);
  }
}
