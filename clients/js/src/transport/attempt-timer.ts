import type { AbortScope } from './abort-scope.js';

/**
 * Aborts an attempt that has made no progress for its timeout. An attempt that makes progress goes on, since its
 * repeat would take as long on a slow link. But time is kept for one more attempt, in case only this node is slow.
 */
export class AttemptTimer implements Disposable {
  readonly startedAt = performance.now();
  readonly #scope: AbortScope;
  readonly #timeout: number;
  readonly #latestEnd: number;
  #timer: NodeJS.Timeout;
  #progressAt?: number;

  /** @param deadline That of the whole call. */
  constructor(scope: AbortScope, timeout: number, deadline: number, reason?: string) {
    this.#scope = scope;
    this.#timeout = timeout;
    this.#latestEnd = deadline - timeout;
    this.#timer = this.#start(timeout, reason ?? `no answer within ${Math.round(timeout)} ms`);
  }

  progress(now: number): void {
    this.#progressAt = now;
  }

  [Symbol.dispose](): void {
    clearTimeout(this.#timer);
  }

  #start(duration: number, reason: string): NodeJS.Timeout {
    return setTimeout(() => this.#expire(reason), Math.max(Math.ceil(duration), 0));
  }

  #expire(reason: string): void {
    const end = Math.min((this.#progressAt ?? -Infinity) + this.#timeout, this.#latestEnd);
    const more = end - performance.now();
    this.#progressAt = undefined;
    if (more > 0) this.#timer = this.#start(more, `no complete answer within ${Math.round(end - this.startedAt)} ms`);
    else this.#scope.abort(new Error(reason));
  }
}
