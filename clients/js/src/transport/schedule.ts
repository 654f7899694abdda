import type { KvError } from '../errors.js';
import { afterFailures, afterRefusals } from './backoff.js';
import { isCertificateError } from './exchange.js';
import type { Node } from './node.js';

/** A node's Retry-After keeps a call from other nodes for no longer than this. */
const MAX_SHARED_PAUSE = 1000;

interface Candidate {
  node: Node;
  failures: number;
  notBefore: number;
  wasBusy: boolean;
}

/** Which node a call tries next, and when. */
export class Schedule {
  readonly #candidates: Candidate[];
  #refusals = 0;

  /** @param nodes In order of preference. */
  constructor(nodes: Node[]) {
    this.#candidates = nodes.map((node) => ({ node, failures: 0, notBefore: 0, wasBusy: false }));
  }

  /** Of the nodes that are due soonest, one that is not avoided, and then the one that has failed this call least. */
  next(now: number): { node: Node; wait: number } {
    const waitOf = ({ notBefore }: Candidate) => Math.max(notBefore - now, 0);
    const compare = (a: Candidate, b: Candidate) =>
      waitOf(a) - waitOf(b) || Number(a.node.isAvoided) - Number(b.node.isAvoided) || a.failures - b.failures;
    const best = this.#candidates.reduce((a, b) => (compare(b, a) < 0 ? b : a));
    return { node: best.node, wait: waitOf(best) };
  }

  /** The other nodes that are due, and no more avoided than this one. */
  alternativesTo(best: Node, now: number): Node[] {
    return this.#candidates
      .filter(({ node, notBefore }) => node !== best && notBefore <= now && (best.isAvoided || !node.isAvoided))
      .map(({ node }) => node);
  }

  failed(node: Node, error: KvError, now: number, maxPause = Infinity): void {
    for (const candidate of this.#candidates.filter((one) => one.node === node)) {
      const pause = afterFailures(++candidate.failures) + (error.retryAfter ?? 0);
      candidate.notBefore = isCertificateError(error.code) ? Infinity : now + Math.min(pause, maxPause);
    }
  }

  /**
   * One busy node may just be stopping, so the call goes on at once. But nodes share their load, and asking each in
   * turn would multiply it. So the pause holds for every node that is known to be busy, and from the second refusal
   * on, a brief pause holds for the others.
   */
  refused(node: Node, retryAfter: number, now: number): void {
    const jitter = afterRefusals(++this.#refusals);
    const shared = jitter + Math.min(retryAfter, MAX_SHARED_PAUSE);
    const brief = this.#refusals > 1 ? afterFailures(this.#refusals - 1) : 0;
    const isRingBusy = brief > 0 || this.#candidates.some((other) => other.node !== node && other.node.busyUntil > now);
    node.busyUntil = now + retryAfter;
    for (const candidate of this.#candidates) {
      if (candidate.node === node) {
        candidate.failures++;
        candidate.wasBusy = true;
        candidate.notBefore = now + retryAfter + jitter;
      } else {
        // A node that may hang must not become the first choice just because the others pause.
        const waits = candidate.wasBusy || candidate.node.busyUntil > now || (isRingBusy && candidate.node.isAvoided);
        candidate.notBefore = Math.max(candidate.notBefore, now + (waits ? shared : brief));
      }
    }
  }
}
