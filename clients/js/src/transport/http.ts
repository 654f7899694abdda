import { Agent, type Dispatcher, fetch, type Response } from 'undici';
import { decodeETag } from '../encoding.js';
import { type KvError, KvOutcomeUnknownError, KvUnavailableError } from '../errors.js';
import type { Settings } from '../options.js';
import { errorOf, parseProblem } from './problem.js';
import type { HttpRequest, Query } from './request.js';

/** The codes with which Node.js refuses a certificate from an authority that it does not trust. */
const UNTRUSTED = /UNABLE_TO_VERIFY_LEAF_SIGNATURE|UNABLE_TO_GET_ISSUER_CERT|SELF_SIGNED_CERT|CERT_SIGNATURE_FAILURE/;

/**
 * Sends single requests. The global `fetch` is built from undici too, but without its `Agent` it can neither trust a
 * ring's own authority nor tell whether a request was sent. Idle connections do not keep the process alive.
 */
export class Http {
  readonly #agent: Agent;
  readonly #authorization?: string;

  constructor({ apiKey, ca, attemptTimeout }: Settings) {
    this.#agent = new Agent({ connect: { ca, timeout: attemptTimeout }, headersTimeout: 0, bodyTimeout: 0 });
    this.#authorization = apiKey ? `Bearer ${apiKey}` : undefined;
  }

  /** Never rejects. An error has the outcome that it would have for a write. */
  async send<T>(node: string, request: HttpRequest<T>, signal: AbortSignal): Promise<T | KvError> {
    const { method = 'GET', path, query = {}, body } = request;
    const progress = { isSent: false };
    try {
      const response = await fetch(`${node}${path}?${new URLSearchParams(defined(query)).toString()}`, {
        method,
        body,
        signal,
        headers: defined({ ...request.headers, authorization: this.#authorization }),
        redirect: 'manual',
        dispatcher: this.#agent.compose(beforeSending(() => (progress.isSent = true))),
      });
      const error = response.ok || response.status === 304 ? undefined : await readError(node, response);
      const isMiss = method === 'GET' && error?.code === 'not-found';
      return error && !isMiss ? error : await request.read(response, node);
    } catch (error) {
      const cause = rootCause(error);
      const details = { cause, code: cause.code };
      // If all addresses of a name refuse the connection, the error has only a code.
      const reason = cause.message || String(cause.code);
      const advice = UNTRUSTED.test(cause.code ?? '') ? " Set caFile or KV_CA to the path of the ring's ca.pem." : '';
      return progress.isSent
        ? new KvOutcomeUnknownError(`The request to ${node} failed: ${reason}.`, details)
        : new KvUnavailableError(`${node} cannot be reached: ${reason}.${advice}`, details);
    }
  }
}

/** `fetch` wraps the network's errors in one that says only "fetch failed". */
export function rootCause(error: unknown): NodeJS.ErrnoException {
  if (!(error instanceof Error)) return new Error(String(error));
  return error.cause ? rootCause(error.cause) : error;
}

/** undici calls `onConnect` just before it writes a request, and never writes one that was aborted until then. */
function beforeSending(callback: () => void): Dispatcher.DispatcherComposeInterceptor {
  return (dispatch) => (options, handler) => {
    const onConnect = handler.onConnect?.bind(handler);
    handler.onConnect = (abort) => {
      callback();
      onConnect?.(abort);
    };
    return dispatch(options, handler);
  };
}

async function readError(node: string, response: Response): Promise<KvError> {
  const seconds = response.headers.get('retry-after')?.match(/^\d+$/)?.[0];
  return errorOf(node, response.status, parseProblem(await response.text()), {
    retryAfter: seconds === undefined ? undefined : Number(seconds) * 1000,
    version: decodeETag(response.headers.get('etag')),
  });
}

function defined(members: Query): [string, string][] {
  return Object.entries(members).filter(([, value]) => value !== undefined).map(([name, value]) => [name, `${value}`]);
}
