import type { AbortScope } from './abort-scope.js';

export interface AttemptLimit {
  timeout: number;
  /** That of the whole call. */
  deadline: number;
  /** The wait behind uploads does not move the deadline. */
  isDeadlineFixed: boolean;
  /** The time until the last confirmation of an upload that was sent before this attempt. */
  waited: () => number;
}

/** Aborts an attempt that has made no progress for its timeout, by the rules of docs/design/clients.md. */
export class AttemptTimer implements Disposable {
  readonly startedAt = performance.now();
  hasExpired = false;
  readonly #scope: AbortScope;
  readonly #limit: AttemptLimit;
  readonly #reason?: string;
  #timer: NodeJS.Timeout;
  #progressAt = -Infinity;

  constructor(scope: AbortScope, limit: AttemptLimit, reason?: string) {
    this.#scope = scope;
    this.#limit = limit;
    this.#reason = reason;
    this.#timer = this.#watch(this.startedAt + limit.timeout);
  }

  get earliestEnd(): number {
    return this.startedAt + this.#limit.timeout;
  }

  /** The call's deadline, which does not count the time behind uploads. */
  get deadline(): number {
    const { deadline, isDeadlineFixed, waited } = this.#limit;
    return isDeadlineFixed ? deadline : deadline + waited();
  }

  /** A part of the answer has arrived. */
  progress(now: number): void {
    this.#progressAt = now;
  }

  [Symbol.dispose](): void {
    clearTimeout(this.#timer);
  }

  get #end(): number {
    const { timeout, isDeadlineFixed, waited } = this.#limit;
    const { deadline } = this;
    const turnAt = this.startedAt + waited();
    // Time is kept for one more attempt, in case only this node is slow.
    const withProgress = Math.min(Math.max(turnAt, this.#progressAt) + timeout, deadline - timeout);
    return Math.max((isDeadlineFixed ? this.startedAt : turnAt) + timeout, withProgress);
  }

  #watch(end: number): NodeJS.Timeout {
    return setTimeout(() => this.#check(end), Math.max(Math.ceil(end - performance.now()), 0));
  }

  /** @param due A timer may fire a little early, and must not then be set for the same moment again. */
  #check(due: number): void {
    const end = this.#end;
    if (Math.max(performance.now(), due) < end) {
      this.#timer = this.#watch(end);
      return;
    }
    this.hasExpired = true;
    const what = this.#progressAt > -Infinity ? 'complete answer' : 'answer';
    this.#scope.abort(new Error(this.#reason ?? `no ${what} within ${Math.round(end - this.startedAt)} ms`));
  }
}
