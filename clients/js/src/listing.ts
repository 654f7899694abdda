import { checkText, type WireEntry } from './encoding.js';
import { KvOutcomeUnknownError, KvRefusedError, KvUnavailableError } from './errors.js';
import type { CallOptions } from './options.js';
import type { SendOptions } from './transport/call.js';
import { jsonOf, type Request } from './transport/request.js';
import type { Ring } from './transport/ring.js';

/** The most that a node allows by default. */
const LARGEST_PAGE = 1000;

export interface ListOptions extends CallOptions {
  /** Lists only greater keys. */
  after?: string;
  /** The most entries to fetch in one request. By default 1,000, which is also the usual maximum. */
  pageSize?: number;
}

export async function* list(
  ring: Ring,
  prefix: string,
  { after = '', pageSize, values, signal }: ListOptions & { values: boolean },
): AsyncGenerator<WireEntry> {
  const limit = pageSize ?? LARGEST_PAGE;
  const query = { prefix: checkText(prefix, 'prefix'), after: checkText(after), limit, values: +values };
  const request = { query, effect: 'read' } as const;
  for await (const page of pages<{ entries: WireEntry[] }>(ring, request, { signal }, pageSize === undefined)) {
    yield* page.entries;
  }
}

/**
 * A page may be empty. Only a missing `next` marks the last one.
 *
 * @param mayDropLimit Whether a node that refuses the query's `limit` is asked for its own page size instead.
 */
export async function* pages<Page>(
  ring: Ring,
  request: Pick<Request<Page>, 'method' | 'query' | 'effect'>,
  options: SendOptions,
  mayDropLimit = false,
): AsyncGenerator<Page> {
  let { query } = request;
  let preferredNode: string | undefined;
  let leaving: AbortSignal | undefined;
  const read: Request<unknown>['read'] = (answer, node) => {
    // A node that has left a slow one out remembers that, whereas each other node would first wait for the slow one.
    preferredNode = 'kv-left-out' in answer.headers ? node : undefined;
    return jsonOf(answer);
  };
  const ask = () => ring.send({ ...request, path: '/v0/keys', query, read }, { ...options, preferredNode });
  for (;;) {
    const page = await ask().catch((error: unknown) => {
      if (!(mayDropLimit && error instanceof KvRefusedError && error.code === 'bad-parameter')) throw error;
      query = { ...query, limit: undefined };
      return ask();
    });
    leaving ??= ring.leaving;
    if (leaving.aborted) {
      const message = 'The client has moved to another ring between two pages. Start again.';
      const type = request.effect === 'read' ? KvUnavailableError : KvOutcomeUnknownError;
      throw new type(message, { code: 'other-ring' });
    }
    yield page as Page;
    const { next } = page as { next?: string };
    if (next === undefined) return;
    query = { ...query, after: next };
  }
}
