import { decodeETag } from '../encoding.js';
import { KvConflictError, type KvError, KvOutcomeUnknownError, KvUnavailableError } from '../errors.js';
import type { AbortScope } from './abort-scope.js';
import type { Endpoint } from './endpoint.js';
import { Exchange } from './exchange.js';
import { errorOf, isMiss, parseProblem } from './problem.js';
import { type Answer, headerOf, type Request } from './request.js';
import type { RingIdentity } from './ring-identity.js';

const WITHHELD =
  ' The API key was withheld, since plain HTTP would expose it. Use an https URL, or set KV_PLAIN_API_KEY=on if the' +
  ' network encrypts the traffic.';

/** The codes with which Node.js refuses a certificate from a CA that it does not trust. */
const UNTRUSTED = /UNABLE_TO_VERIFY_LEAF_SIGNATURE|UNABLE_TO_GET_ISSUER_CERT|SELF_SIGNED_CERT|CERT_SIGNATURE_FAILURE/;

/** Only a ready node answers with the name of its ring. */
export const PROBE: Request<string | undefined> = {
  path: '/health/ready',
  effect: 'read',
  isBackground: true,
  read: ringOf,
};

/** Sends a request once. Never rejects. An error has the outcome that it would have for a write. */
export async function send<T>(
  endpoint: Endpoint,
  request: Request<T>,
  identity: RingIdentity,
  scope: AbortScope,
  onBytes?: () => void,
): Promise<T | KvError> {
  const { url } = endpoint;
  const exchange = new Exchange(endpoint, request, identity.name, onBytes);
  scope.onAbort((reason) => exchange.abort(reason));
  try {
    const answer = await exchange.answer;
    const error = errorIn(answer, url, request);
    if (error?.status === 401 && endpoint.withholdsKey) error.message += WITHHELD;
    const isServed = request !== PROBE && (!error || error instanceof KvConflictError);
    // A proxy may drop the header that names the ring.
    const ring = ringOf(answer) ?? (isServed ? identity.name : undefined);
    if (!ring && error) identity.miss(url, performance.now());
    if (ring && isServed) identity.offer(ring);
    const objection = ring && identity.hear(url, ring, performance.now());
    if (!objection) return error ?? request.read(answer, url);

    answer.stream?.destroy();
    // A request that was sent before the client had chosen its ring may have been applied in the other.
    const type = error?.outcome === 'not-applied' ? KvUnavailableError : KvOutcomeUnknownError;
    return new type(objection, { status: answer.status, code: 'other-ring' });
  } catch (error) {
    identity.miss(url, performance.now());
    const cause = rootCause(error);
    return failureOf(url, cause, exchange.mayBeSent(cause));
  }
}

/** Does not use `instanceof`, since under Jest the errors of Node.js belong to another context. */
export function rootCause(error: unknown): NodeJS.ErrnoException {
  if (typeof error !== 'object' || error === null || !('message' in error)) return new Error(String(error));
  return 'cause' in error && error.cause ? rootCause(error.cause) : (error as Error);
}

function ringOf(answer: Answer): string | undefined {
  return headerOf(answer, 'kv-ring');
}

function errorIn(answer: Answer, node: string, { method = 'GET' }: Request<unknown>): KvError | undefined {
  const { status, headers, body } = answer;
  if (status < 300 || status === 304) return undefined;
  const problem = parseProblem(body.toString());
  if (method === 'GET' && isMiss(problem)) return undefined;
  const seconds = headers['retry-after']?.match(/^\d+$/)?.[0];
  return errorOf(node, status, problem, {
    retryAfter: seconds === undefined ? undefined : Number(seconds) * 1000,
    version: decodeETag(headers.etag),
  });
}

export function failureOf(node: string, cause: NodeJS.ErrnoException, mayBeSent: boolean): KvError {
  const details = { cause, code: cause.code };
  // If all addresses of a name refuse the connection, the error has only a code.
  const reason = cause.message || String(cause.code);
  if (mayBeSent) return new KvOutcomeUnknownError(`The request to ${node} failed: ${reason}.`, details);
  const advice = UNTRUSTED.test(cause.code ?? '') ? " Set caFile or KV_CA to the path of the ring's ca.pem." : '';
  return new KvUnavailableError(`${node} cannot be reached: ${reason}.${advice}`, details);
}
