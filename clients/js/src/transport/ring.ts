import { createHash, randomInt } from 'node:crypto';
import { KvError } from '../errors.js';
import type { Settings } from '../options.js';
import { AbortScope, sleep } from './abort-scope.js';
import { Call, type Sender, type SendOptions } from './call.js';
import { Endpoint } from './endpoint.js';
import { send } from './http.js';
import { Node } from './node.js';
import type { Request } from './request.js';
import { RetryRule } from './retry-rule.js';

const PROBE: Request<undefined> = { path: '/health/ready', effect: 'read', read: () => undefined };

/** The nodes of a client. Only calls start probes, so an idle client sends nothing and has no timer. */
export class Ring {
  readonly #closing = new AbortController();
  readonly #sender: Sender = (node, request, scope) => send(node.endpoint, request, scope);
  readonly #nodes: Node[];
  #turn: number;

  constructor(readonly settings: Settings) {
    this.#nodes = settings.urls.toSorted().map((url) => new Node(new Endpoint(url, settings)));
    this.#turn = randomInt(this.#nodes.length);
  }

  get closed(): AbortSignal {
    return this.#closing.signal;
  }

  /** Repeats the request, on any node, for as long as that is safe and the deadline allows. */
  async send<T>(request: Request<T>, options: SendOptions): Promise<T> {
    const call = this.begin(options, request.contendedKey);
    const rule = new RetryRule(request.effect);
    while (rule.mayRepeat) {
      const attempt = await call.attempt(request);
      if (!attempt) break;
      if (!(attempt.result instanceof KvError)) return attempt.result;
      rule.failed(attempt.result);
    }
    throw rule.finalError();
  }

  /**
   * Takes the nodes in turn. But conditional writes through different nodes outbid each other, while one node queues
   * them. So for a contended key, all clients with the same URLs try the nodes in one order.
   */
  begin(options: SendOptions, contendedKey?: string): Call {
    for (const node of this.#nodes) void node.probeIfDue(() => this.#probe(node));
    const turn = contendedKey ? createHash('sha256').update(contendedKey).digest().readUInt32BE() : this.#turn++;
    const preferred = this.#nodes.findIndex((node) => node.url === options.preferredNode);
    const first = preferred >= 0 ? preferred : turn % this.#nodes.length;
    const order = [...this.#nodes.slice(first), ...this.#nodes.slice(0, first)];
    return new Call(this.#sender, this.settings, order, this.closed, options);
  }

  /** For a failure that shows only after a call has returned. */
  avoid(url: string, error: KvError): void {
    this.#nodes.find((node) => node.url === url)?.failed(error);
  }

  newDeadline(): number {
    return performance.now() + this.settings.timeout;
  }

  pause(duration: number, signal?: AbortSignal): Promise<void> {
    return sleep(duration, signal, this.closed);
  }

  close(): void {
    this.#closing.abort(new DOMException('The client is closed.', 'AbortError'));
  }

  async #probe(node: Node): Promise<KvError | undefined> {
    using scope = new AbortScope(this.closed).abortAfter(this.settings.attemptTimeout);
    const result = await this.#sender(node, PROBE, scope);
    // A proxy may not route the probe. Only a real request can tell then.
    return result instanceof KvError && (result.status ?? 500) >= 500 ? result : undefined;
  }
}
