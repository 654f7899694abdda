import { type KvError, KvOutcomeUnknownError, KvUnavailableError } from '../errors.js';
import { isCertificateError } from './exchange.js';
import type { Effect } from './request.js';

/** Whether another attempt, or another node, might end differently. */
export function isTransient(error: unknown): error is KvUnavailableError | KvOutcomeUnknownError {
  return (error instanceof KvUnavailableError || error instanceof KvOutcomeUnknownError) && !isEarlyExpiry(error);
}

/** The key does not count as absent yet. The node serves other keys, and the wait may be far longer than a call. */
export function isEarlyExpiry(error: unknown): boolean {
  return error instanceof KvUnavailableError && error.code === 'expired-early';
}

/** The rule for retries of docs/use/guarantees.md, applied to the attempts of one operation. */
export class RetryRule {
  readonly #effect: Effect;
  #last?: KvError;
  /** The first attempt that may have written. */
  #doubt?: KvError;

  constructor(effect: Effect) {
    this.#effect = effect;
  }

  get mayRepeat(): boolean {
    if (this.#doubt && this.#effect === 'write') return false;
    return !this.#last || isTransient(this.#last);
  }

  failed(error: KvError): void {
    if (error.outcome === 'unknown' && this.#effect !== 'read') this.#doubt ??= error;
    if (!this.#last || weightOf(error) >= weightOf(this.#last)) this.#last = error;
  }

  /** @param shortfall Why the call has ended early, if it has. */
  finalError(shortfall?: string): KvError {
    // Even after a false condition, which may be the doing of the attempt in doubt.
    if (this.#doubt) {
      const sentences = ['The write may or may not be applied.', shortfall, this.#doubt.message];
      return new KvOutcomeUnknownError(sentences.filter(Boolean).join(' '), this.#doubt);
    }
    if (!this.#last) return new KvUnavailableError(shortfall ?? 'The time ran out before the request could be sent.');
    if (!isTransient(this.#last)) return this.#last;
    const summary = shortfall ?? 'No node has served the request.';
    return new KvUnavailableError(`${summary} ${this.#last.message}`, this.#last);
  }
}

/** A node's answer explains a failure best, and a refused certificate better than a node that is out of reach. */
function weightOf(error: KvError): number {
  if (error.status || !isTransient(error)) return 2;
  return isCertificateError(error.code) ? 1 : 0;
}
