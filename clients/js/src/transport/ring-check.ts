import { KvRefusedError } from '../errors.js';
import { AbortScope } from './abort-scope.js';
import type { Node } from './node.js';
import { type RingIdentity, UNNAMED } from './ring-identity.js';

/** Returns the ring of a node that is ready, and never rejects. An emptied node may have founded a ring by mistake. */
type Ask = (node: Node, signal: AbortSignal) => Promise<string | undefined>;

/**
 * Asks all URLs for their ring before a client's first request. If a client simply kept to the first that answers,
 * two processes with the same mixed URLs could choose different rings, and both hold one lock.
 */
export class RingCheck {
  readonly #nodes: Node[];
  readonly #identity: RingIdentity;
  readonly #ask: Ask;
  readonly #patience: number;
  #isPassed: boolean;
  #running?: Promise<KvRefusedError | undefined>;

  /** @param patience The wait for the other answers after the first. A slower node is avoided, and probed later. */
  constructor(nodes: Node[], identity: RingIdentity, ask: Ask, patience: number) {
    this.#nodes = nodes;
    this.#identity = identity;
    this.#ask = ask;
    this.#patience = patience;
    this.#isPassed = nodes.length === 1;
  }

  get isPassed(): boolean {
    return this.#isPassed;
  }

  /** Waits for at most `timeout`. Returns why calls are refused, in which case the next call asks again. */
  async wait(timeout: number, signals: (AbortSignal | undefined)[]): Promise<KvRefusedError | undefined> {
    using scope = new AbortScope(...signals).abortAfter(timeout);
    scope.throwIfParentAborted();
    this.#running ??= this.#run().finally(() => (this.#running = undefined));
    const refusal = await Promise.race([this.#running, scope.aborted()]);
    scope.throwIfParentAborted();
    return refusal;
  }

  async #run(): Promise<KvRefusedError | undefined> {
    const rings = new Map<string, string[]>();
    using scope = new AbortScope();
    const asks = this.#nodes.map(async (node) => {
      const name = await this.#ask(node, scope.signal);
      if (name && name !== UNNAMED) rings.set(name, [...(rings.get(name) ?? []), node.url]);
    });
    await Promise.race(asks);
    scope.abortAfter(this.#patience).unref();
    await Promise.all(asks);

    if (rings.size > 1) return refusalOf(rings);
    for (const name of rings.keys()) this.#identity.offer(name);
    this.#isPassed = true;
    return undefined;
  }
}

function refusalOf(rings: Map<string, string[]>): KvRefusedError {
  const lists = Array.from(rings, ([name, urls]) => `${name} at ${urls.join(', ')}`).join('; ');
  const message = `The client's URLs lead to ${rings.size} different rings: ${lists}. Give it the nodes of one ring.`;
  return new KvRefusedError(message, { code: 'other-ring' });
}
