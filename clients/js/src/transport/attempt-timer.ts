import type { AbortScope } from './abort-scope.js';

export interface AttemptLimit {
  timeout: number;
  /** That of the whole call. */
  deadline: number;
  /** The wait behind uploads does not move the deadline. */
  isDeadlineFixed: boolean;
  /** The time until the last confirmation of an upload that was sent before this attempt. */
  waited: () => number;
  /** For an upload. If it overfills its node's window, this probes the node and returns true. */
  probeIfOverfull?: () => boolean;
  /** When the node last served a call or answered such a probe. */
  aliveAt: () => number;
}

/** Aborts an attempt that has made no progress for its timeout, by the rules of docs/design/clients.md. */
export class AttemptTimer implements Disposable {
  readonly startedAt = performance.now();
  readonly #scope: AbortScope;
  readonly #limit: AttemptLimit;
  readonly #reason?: string;
  #timer: NodeJS.Timeout;
  #progressAt = -Infinity;
  #aliveAt = -Infinity;
  #hasProbed = false;

  constructor(scope: AbortScope, limit: AttemptLimit, reason?: string) {
    this.#scope = scope;
    this.#limit = limit;
    this.#reason = reason;
    this.#timer = this.#watch(this.startedAt + limit.timeout, this.startedAt);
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
    const whileAlive = Math.min(this.#aliveAt + timeout, deadline);
    return Math.max((isDeadlineFixed ? this.startedAt : turnAt) + timeout, withProgress, whileAlive);
  }

  /** A probe leaves halfway, so that the wait for it gives a hung node no more time. */
  #watch(end: number, now: number): NodeJS.Timeout {
    const { timeout, probeIfOverfull } = this.#limit;
    const halfway = end - timeout / 2;
    const at = probeIfOverfull && halfway > now ? halfway : end;
    return setTimeout(() => this.#check(at), Math.max(Math.ceil(at - performance.now()), 0));
  }

  /** @param due A timer may fire a little early, and must not then be set for the same moment again. */
  #check(due: number): void {
    const { timeout, probeIfOverfull, aliveAt } = this.#limit;
    const now = Math.max(performance.now(), due);
    if (this.#hasProbed) this.#aliveAt = aliveAt();
    const end = this.#end;
    if (now >= end) {
      const what = this.#progressAt > -Infinity ? 'complete answer' : 'answer';
      this.#scope.abort(new Error(this.#reason ?? `no ${what} within ${Math.round(end - this.startedAt)} ms`));
      return;
    }
    this.#hasProbed = now >= end - timeout / 2 && !!probeIfOverfull?.();
    this.#timer = this.#watch(end, now);
  }
}
