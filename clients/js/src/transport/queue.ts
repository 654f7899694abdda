import type { AbortScope } from './abort-scope.js';

interface Waiter {
  weight: number;
  admit: (queue: Queue) => void;
}

/** Admits requests in order of arrival, while their total weight is below a limit. */
export class Queue {
  /** When it last moved, because a request was served. */
  servedAt = -Infinity;
  readonly #waiters = new Set<Waiter>();
  readonly #limit: () => number;
  #load = 0;

  /** @param limit Must be positive. A rise takes effect when the next request leaves. */
  constructor(limit: () => number) {
    this.#limit = limit;
  }

  get load(): number {
    return this.#load;
  }

  get hasWaiters(): boolean {
    return this.#waiters.size > 0;
  }

  get #hasRoom(): boolean {
    return this.#load < this.#limit();
  }

  tryEnter(weight: number): boolean {
    if (this.hasWaiters || !this.#hasRoom) return false;
    this.#load += weight;
    return true;
  }

  /**
   * For a request that all these queues have just refused. It waits in each, and enters the first that has room.
   * Returns that queue, or `undefined` if the scope is aborted first.
   */
  static enterAny<Q extends Queue>(queues: Q[], weight: number, scope: AbortScope): Promise<Q | undefined> {
    return new Promise((resolve) => {
      const end = (entered?: Queue) => {
        resolve(queues.find((queue) => queue === entered));
        for (const queue of queues) queue.#waiters.delete(waiter);
        for (const queue of queues) if (queue !== entered) queue.#admit();
      };
      const waiter = { weight, admit: end };
      for (const queue of queues) queue.#waiters.add(waiter);
      scope.onAbort(() => end());
    });
  }

  leave(weight: number): void {
    this.#load -= weight;
    this.#admit();
  }

  #admit(): void {
    for (const waiter of this.#waiters) {
      if (!this.#hasRoom) return;
      this.#load += waiter.weight;
      waiter.admit(this);
    }
  }
}
