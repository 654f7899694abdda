export class Semaphore {
  readonly #waiters = new Set<() => void>();
  #free: number;

  constructor(permits: number) {
    this.#free = permits;
  }

  tryAcquire(): boolean {
    if (this.#free === 0) return false;
    this.#free--;
    return true;
  }

  /** Waits in order of arrival. Returns false if the signal comes first. */
  async acquire(signal: AbortSignal): Promise<boolean> {
    if (signal.aborted) return false;
    return this.tryAcquire() || new Promise((resolve) => {
      const admit = () => resolve(true);
      this.#waiters.add(admit);
      signal.addEventListener('abort', () => {
        this.#waiters.delete(admit);
        resolve(false);
      });
    });
  }

  release(): void {
    const [admit] = this.#waiters;
    if (admit) {
      this.#waiters.delete(admit);
      admit();
    } else {
      this.#free++;
    }
  }
}
