import { KvConflictError, type KvError, KvOutcomeUnknownError, KvRefusedError, KvUnavailableError } from '../errors.js';

/** The body of a node's error (RFC 9457). */
export interface Problem {
  type: string;
  status?: number;
  detail?: string;
  outcome?: string;
  operation?: number;
  version?: string;
  counter?: string;
  deleted?: number;
  unconfirmed?: string[];
}

const TYPE_PREFIX = 'urn:akka-kv:problem:';
const CONFLICTS = ['precondition-failed', 'counter-out-of-bounds', 'not-found'];

/** Returns `undefined` for a body that is not a node's, such as a proxy's error page. */
export function parseProblem(body: string): Problem | undefined {
  try {
    const problem = JSON.parse(body) as Problem;
    return problem.type.startsWith(TYPE_PREFIX) ? problem : undefined;
  } catch {
    return undefined;
  }
}

export function isMiss(problem: Problem | undefined): boolean {
  return problem?.type === `${TYPE_PREFIX}not-found`;
}

export function errorOf(
  node: string,
  status: number,
  problem: Problem | undefined,
  { retryAfter, version }: { retryAfter?: number; version?: string } = {},
): KvError {
  if (!problem) {
    const message = `${node} answered ${status}, but not as an Akka.Kv node does. Check the URL and any proxy.`;
    return new (classOfProxyError(status))(message, { status, retryAfter });
  }

  const code = problem.type.slice(TYPE_PREFIX.length);
  const message = `${node} answered ${status} ${code}: ${problem.detail ?? 'no details'}.`;
  const details = { status, code, operation: problem.operation };
  if (code === 'partly-deleted') return new KvOutcomeUnknownError(message, { ...details, retryAfter, cause: problem });
  if (!CONFLICTS.includes(code)) return new (classOfNodeError(status, problem))(message, { ...details, retryAfter });
  return new KvConflictError(message, {
    ...details,
    version: problem.version ?? version,
    counter: problem.counter === undefined ? undefined : BigInt(problem.counter),
  });
}

function classOfNodeError(status: number, { outcome }: Problem) {
  if (outcome === 'unknown') return KvOutcomeUnknownError;
  if ([408, 421, 429, 503].includes(status)) return KvUnavailableError;
  if (isRejection(status)) return KvRefusedError;
  return outcome === 'not-applied' ? KvUnavailableError : KvOutcomeUnknownError;
}

function classOfProxyError(status: number) {
  // Too large, which no retry changes.
  if ([413, 414, 431].includes(status)) return KvRefusedError;
  // A proxy may lead to its error page that way, after it has forwarded the request.
  if ([302, 303, 499].includes(status)) return KvOutcomeUnknownError;
  return isRejection(status) ? KvUnavailableError : KvOutcomeUnknownError;
}

function isRejection(status: number): boolean {
  return status < 500 || status === 501 || status === 505;
}
