import { checkText, type WireEntry } from './encoding.js';
import { KvError, KvOutcomeUnknownError, KvUnavailableError } from './errors.js';
import type { CallOptions, Settings } from './options.js';
import type { SendOptions } from './transport/call.js';
import { jsonOf, type Request } from './transport/request.js';
import type { Ring } from './transport/ring.js';

/** A node's own page size, and the most that it allows, by default. */
const SMALL_PAGE = 100;
const LARGEST_PAGE = 1000;

export interface ListOptions extends CallOptions {
  /** Lists only greater keys. */
  after?: string;
  /** The most entries to fetch in one request, up to 1,000. By default 100, and then more if the link is fast. */
  pageSize?: number;
}

export async function* list(
  ring: Ring,
  prefix: string,
  { after = '', pageSize, values, signal }: ListOptions & { values: boolean },
): AsyncGenerator<WireEntry> {
  const query = { prefix: checkText(prefix, 'prefix'), after: checkText(after), limit: pageSize, values: +values };
  const grows = pageSize === undefined;
  for await (const page of pages<{ entries: WireEntry[] }>(ring, { query, effect: 'read' }, { signal }, grows)) {
    yield* page.entries;
  }
}

/**
 * A page may be empty. Only a missing `next` marks the last one.
 *
 * @param grows Whether each page sets the `limit` of the next. The first is small, since a node reserves room for all
 * that is asked. The pages stay small once a larger one has failed, as at a node with a lower maximum.
 */
export async function* pages<Page>(
  ring: Ring,
  request: Pick<Request<Page>, 'method' | 'query' | 'effect'>,
  options: SendOptions,
  grows = false,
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
    const askedAt = performance.now();
    const page = await ask().catch((error: unknown) => {
      if (!grows || query?.limit === undefined || !(error instanceof KvError)) throw error;
      grows = false;
      query = { ...query, limit: undefined };
      return ask();
    });
    leaving ??= ring.leaving;
    if (leaving.aborted) {
      const message = 'The client has moved to another ring between two pages. Start again.';
      const type = request.effect === 'read' ? KvUnavailableError : KvOutcomeUnknownError;
      throw new type(message, { code: 'other-ring' });
    }
    const { next, entries = [] } = page as { next?: string; entries?: unknown[] };
    const limit = grows ? limitAfter(entries.length, performance.now() - askedAt, ring.settings) : query?.limit;
    yield page as Page;
    if (next === undefined) return;
    query = { ...query, after: next, limit };
  }
}

/**
 * As many entries as would arrive in half an attempt, or `undefined` for the node's own page size. The time may be
 * mere distance, so with a smaller share, the pages of a distant client would never grow.
 */
function limitAfter(entries: number, took: number, { attemptTimeout, timeout }: Settings): number | undefined {
  const fitting = Math.floor((entries * Math.min(attemptTimeout, timeout)) / 2 / Math.max(took, 1));
  return fitting > SMALL_PAGE ? Math.min(fitting, LARGEST_PAGE) : undefined;
}
