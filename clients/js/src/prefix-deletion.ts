import { batch } from './batch.js';
import { checkText } from './encoding.js';
import { KvError, KvOutcomeUnknownError } from './errors.js';
import { pages } from './listing.js';
import type { Problem } from './transport/problem.js';
import type { Ring } from './transport/ring.js';

/** An unconfirmed delete is repeated here, since the call may delete whatever is written while it runs. */
const MAX_ATTEMPTS = 4;

/** One call that has the nodes delete a prefix, page by page. */
export class PrefixDeletion {
  readonly #ring: Ring;
  readonly #prefix: string;
  readonly #signal?: AbortSignal;
  #after?: string;
  #deleted = 0;
  #isInDoubt = false;

  constructor(ring: Ring, prefix: string, signal?: AbortSignal) {
    this.#ring = ring;
    this.#prefix = checkText(prefix, 'prefix');
    this.#signal = signal;
  }

  /** Returns the number of confirmed deletes. */
  async run(): Promise<number> {
    try {
      while (!(await this.#deletePages()));
      return this.#deleted;
    } catch (error) {
      if (!(error instanceof KvError) || (this.#deleted === 0 && !this.#isInDoubt)) throw error;
      const message = `The deletion ended early, after ${this.#deleted} keys. Repeat it for the rest.`;
      throw new KvOutcomeUnknownError(`${message} ${error.message}`, error);
    }
  }

  /** Returns false if a page was deleted in part, and is to be repeated. */
  async #deletePages(): Promise<boolean> {
    const request = { method: 'DELETE', query: { prefix: this.#prefix, after: this.#after }, effect: 'write' } as const;
    // A node first lists the page, and then deletes it.
    const options = { signal: this.#signal, attemptTimeout: 2 * this.#ring.settings.attemptTimeout };
    try {
      for await (const page of pages<{ deleted: number; next?: string }>(this.#ring, request, options)) {
        this.#deleted += page.deleted;
        this.#after = page.next;
      }
      return true;
    } catch (error) {
      if (!(error instanceof KvError) || error.code !== 'partly-deleted') throw error;
      const { deleted = 0, unconfirmed = [] } = error.cause as Problem;
      if (deleted + unconfirmed.length === 0) throw error;
      this.#deleted += deleted;
      this.#isInDoubt = true;
      // The repeated page may not list these keys, although most of their replicas still have the value.
      await this.#deleteKeys(unconfirmed);
      return false;
    }
  }

  async #deleteKeys(keys: string[]): Promise<void> {
    for (let attempt = 1, left = keys; left.length > 0; attempt++) {
      const results = await batch(this.#ring, left.map((key) => ({ op: 'delete', key })), { signal: this.#signal });
      const failures = results.filter((result) => !result.ok);
      this.#deleted += results.length - failures.length;
      const final = failures.find(({ error }) => !isUnconfirmed(error) || attempt === MAX_ATTEMPTS);
      if (final) throw final.error;
      left = failures.map(({ key }) => key);
    }
  }
}

/** Only if a node says so. A delete without any answer could yet start after a successful repeat. */
function isUnconfirmed({ outcome, status, code }: KvError): boolean {
  return outcome === 'unknown' && status !== undefined && code !== undefined;
}
