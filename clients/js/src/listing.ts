import { checkText, type WireEntry } from './encoding.js';
import { KvError, KvOutcomeUnknownError, KvUnavailableError } from './errors.js';
import type { CallOptions } from './options.js';
import type { SendOptions } from './transport/call.js';
import { jsonOf, type Request } from './transport/request.js';
import type { Ring } from './transport/ring.js';

/** The most that a node allows by default. */
const LARGEST_PAGE = 1000;

export interface ListOptions extends CallOptions {
  /** Lists only greater keys. */
  after?: string;
  /** The most entries to fetch in one request, up to 1,000. By default 100 in the first, and then 1,000. */
  pageSize?: number;
}

export async function* list(
  ring: Ring,
  prefix: string,
  { after = '', pageSize, values, signal }: ListOptions & { values: boolean },
): AsyncGenerator<WireEntry> {
  const query = { prefix: checkText(prefix, 'prefix'), after: checkText(after), limit: pageSize, values: +values };
  const laterLimit = pageSize === undefined ? LARGEST_PAGE : undefined;
  for await (const page of pages<{ entries: WireEntry[] }>(ring, { query, effect: 'read' }, { signal }, laterLimit)) {
    yield* page.entries;
  }
}

/**
 * A page may be empty. Only a missing `next` marks the last one.
 *
 * @param laterLimit The `limit` after the first page, which is small since a node reserves room for all that is asked.
 * It is given up once a page fails, as on a slow link, or at a node with a lower maximum.
 */
export async function* pages<Page>(
  ring: Ring,
  request: Pick<Request<Page>, 'method' | 'query' | 'effect'>,
  options: SendOptions,
  laterLimit?: number,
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
      if (laterLimit === undefined || query?.limit !== laterLimit || !(error instanceof KvError)) throw error;
      laterLimit = undefined;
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
    query = { ...query, after: next, limit: laterLimit ?? query?.limit };
  }
}
