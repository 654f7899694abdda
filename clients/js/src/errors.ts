export interface ErrorDetails extends ErrorOptions {
  status?: number;
  code?: string;
  retryAfter?: number;
}

/** A call has failed. After a write, `outcome` says whether it is safe to repeat. */
export abstract class KvError extends Error {
  abstract readonly outcome: 'not-applied' | 'unknown';
  /** The HTTP status, if there was an answer. */
  readonly status?: number;
  /** The type of the node's problem, such as `forbidden`, or Node.js's code, such as `ECONNREFUSED`. */
  readonly code?: string;
  /** The pause that the node has asked for, in milliseconds. */
  readonly retryAfter?: number;

  constructor(message: string, details: ErrorDetails = {}) {
    super(message, details);
    this.status = details.status;
    this.code = details.code;
    this.retryAfter = details.retryAfter;
  }
}

/** The request is invalid or not allowed, and every node would say so. */
export class KvRefusedError extends KvError {
  override readonly name = 'KvRefusedError';
  readonly outcome = 'not-applied';
  /** In a transaction, the index of the operation that was refused, if one is at fault. */
  readonly operation?: number;

  constructor(message: string, details: ErrorDetails & { operation?: number } = {}) {
    super(message, details);
    this.operation = details.operation;
  }
}

/** @internal An operation of a batch is refused for its own sake, and not with its whole request. */
export class OperationRefusedError extends KvRefusedError {
  /** Leaves out the operation's index, which counts within one request and would mislead the caller. */
  constructor({ message, status, code }: KvError) {
    super(message, { status, code });
  }
}

/** @internal A shared request has not run this call, for a reason that may not hold for an ordinary request. */
export class SendAloneError extends KvRefusedError {}

/** No node has served the request in time. It may be repeated. */
export class KvUnavailableError extends KvError {
  override readonly name = 'KvUnavailableError';
  readonly outcome = 'not-applied';
}

/** The write may have been applied, or may yet be. */
export class KvOutcomeUnknownError extends KvError {
  override readonly name = 'KvOutcomeUnknownError';
  readonly outcome = 'unknown';
}

/** The key's state rules the write out: its condition is false, or a counter would pass its bound. */
export class KvConflictError extends KvError {
  override readonly name = 'KvConflictError';
  readonly outcome = 'not-applied';
  /** After a false condition, the key's version, if it has a value. */
  readonly version?: string;
  /** At a bound, the unchanged counter. */
  readonly counter?: bigint;
  /** In a transaction, the index of the operation that has failed. */
  readonly operation?: number;

  constructor(message: string, details: ErrorDetails & { version?: string; counter?: bigint; operation?: number }) {
    super(message, details);
    this.version = details.version;
    this.counter = details.counter;
    this.operation = details.operation;
  }
}
