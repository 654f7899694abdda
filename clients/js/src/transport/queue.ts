import type { AbortScope } from './abort-scope.js';

interface Waiter {
  weight: number;
  admit: () => void;
}

/** Admits requests in order of arrival, up to a total weight. A request that is too heavy for that goes alone. */
export class Queue {
  /** When an admitted request was last served. */
  servedAt = -Infinity;
  readonly #waiters = new Set<Waiter>();
  #load = 0;

  /** @param capacity A change takes effect when the next request leaves. */
  constructor(public capacity: number) {}

  get load(): number {
    return this.#load;
  }

  tryEnter(weight: number): boolean {
    if (this.#waiters.size > 0 || !this.#fits(weight)) return false;
    this.#load += weight;
    return true;
  }

  /** For a request that `tryEnter` has just refused. Returns false if the scope is aborted first. */
  wait(weight: number, scope: AbortScope): Promise<boolean> {
    return new Promise((resolve) => {
      const waiter = { weight, admit: () => resolve(true) };
      this.#waiters.add(waiter);
      scope.onAbort(() => {
        this.#waiters.delete(waiter);
        resolve(false);
        this.#admit();
      });
    });
  }

  leave(weight: number): void {
    this.#load -= weight;
    this.#admit();
  }

  #admit(): void {
    for (const waiter of this.#waiters) {
      if (!this.#fits(waiter.weight)) return;
      this.#waiters.delete(waiter);
      this.#load += waiter.weight;
      waiter.admit();
    }
  }

  #fits(weight: number): boolean {
    return this.#load === 0 || this.#load + weight <= this.capacity;
  }
}
