import { createHash, randomInt } from 'node:crypto';
import { KvError, SendAloneError } from '../errors.js';
import type { Settings } from '../options.js';
import { Sharing } from '../sharing/sharing.js';
import { AbortScope, sleep } from './abort-scope.js';
import { BatchCut } from './batch-cut.js';
import { Call, type CallContext, type SendOptions } from './call.js';
import { Endpoint } from './endpoint.js';
import { PROBE, send } from './http.js';
import { KeyQueues } from './key-queues.js';
import { Link } from './link.js';
import { Node } from './node.js';
import type { Request } from './request.js';
import { RetryRule } from './retry-rule.js';
import { RingCheck } from './ring-check.js';
import { RingIdentity } from './ring-identity.js';
import { UploadWindow } from './upload-window.js';

/** The probes that give the `RingIdentity` more answers to judge by than the retries of a call would. */
const SAMPLE_SIZE = 16;

/** The nodes of a client. Only calls start probes, so an idle client sends nothing. */
export class Ring {
  readonly batchCut: BatchCut;
  readonly updateQueues = new KeyQueues('update of the key');
  readonly lockQueues = new KeyQueues('wait for the lock');
  readonly #closing = new AbortController();
  readonly #nodes: Node[];
  readonly #identity: RingIdentity;
  readonly #context: CallContext;
  readonly #sharing?: Sharing;
  #turn: number;
  #isSampling = false;

  constructor(readonly settings: Settings) {
    const { urls, attemptTimeout, timeout } = settings;
    this.#nodes = urls.toSorted()
      .map((url) => new Node(new Endpoint(url, settings), () => new UploadWindow(urls.length, attemptTimeout)));
    this.#identity = new RingIdentity(settings);
    this.batchCut = new BatchCut(attemptTimeout);
    this.#turn = randomInt(this.#nodes.length);
    const patience = Math.min(attemptTimeout, timeout) / 5;
    const sendAlone: CallContext['send'] =
      ({ node, request, scope, onBytes }) => this.#sendOnce(node, request, scope, onBytes);
    if (settings.autoBatch) this.#sharing = new Sharing({ settings, closed: this.closed, send: sendAlone });
    this.#context = {
      settings,
      closed: this.closed,
      ringCheck: new RingCheck(this.#nodes, this.#identity, (node, signal) => this.#ringOf(node, signal), patience),
      link: new Link(),
      send: (transfer) => this.#sharing?.send(transfer) ?? sendAlone(transfer),
    };
  }

  /** Aborted when the client moves from its present ring to another, as after a restore. */
  get leaving(): AbortSignal {
    return this.#identity.leaving;
  }

  get closed(): AbortSignal {
    return this.#closing.signal;
  }

  /** Repeats the request, on any node, for as long as that is safe and the deadline allows. */
  async send<T>(request: Request<T>, options: SendOptions): Promise<T> {
    const call = this.begin(options, this.#turnOf(request));
    const rule = new RetryRule(request.effect);
    while (rule.mayRepeat) {
      const attempt = await call.attempt(request);
      if (!attempt) break;
      if (!(attempt.result instanceof KvError)) return attempt.result;
      const isFailure = !(attempt.result instanceof SendAloneError) && !(await call.outwait(attempt.result));
      if (isFailure) rule.failed(attempt.result);
      if (options.triesOnce) break;
      // Only a first attempt shares its request.
      if (request.operation) request = { ...request, operation: undefined };
    }
    throw rule.finalError(call.shortfall);
  }

  /** Takes the nodes in turn. */
  begin(options: SendOptions, turn = this.#turn++): Call {
    for (const node of this.#nodes) void node.probeIfDue(() => this.#whyNotReady(node));
    const preferred = this.#nodes.findIndex((node) => node.url === options.preferredNode);
    const first = preferred >= 0 ? preferred : turn % this.#nodes.length;
    const order = [...this.#nodes.slice(first), ...this.#nodes.slice(0, first)];
    return new Call(this.#context, order, options);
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

  /** Returns `undefined` for a call that can simply take the next turn. */
  #turnOf(request: Request<unknown>): number | undefined {
    // Conditional writes through different nodes outbid each other, while one node queues them. So all clients with the
    // same URLs try the nodes in one order.
    if (request.contendedKey) return createHash('sha256').update(request.contendedKey).digest().readUInt32BE();
    return this.#sharing?.laneOf(request)?.turn(() => this.#turn++);
  }

  async #sendOnce<T>(node: Node, request: Request<T>, scope: AbortScope, onBytes?: () => void): Promise<T | KvError> {
    const result = await send(node.endpoint, request, this.#identity, scope, onBytes);
    if (this.#identity.hasSuccessor && !this.#isSampling) void this.#sample(node);
    return result;
  }

  async #sample(node: Node): Promise<void> {
    this.#isSampling = true;
    await Promise.all(Array.from({ length: SAMPLE_SIZE }, () => this.#probe(node)));
    this.#isSampling = false;
  }

  /** Does not keep the process alive. A call that waits for a probe has a timer of its own. */
  async #probe(node: Node, signal?: AbortSignal): Promise<string | undefined | KvError> {
    using scope = new AbortScope(this.closed, signal).abortAfter(this.settings.attemptTimeout).unref();
    return await this.#sendOnce(node, PROBE, scope);
  }

  async #ringOf(node: Node, signal: AbortSignal): Promise<string | undefined> {
    const result = await this.#probe(node, signal);
    if (showsFailure(result)) node.failed(result);
    return result instanceof KvError ? undefined : result;
  }

  async #whyNotReady(node: Node): Promise<KvError | undefined> {
    const result = await this.#probe(node);
    return showsFailure(result) ? result : undefined;
  }
}

/** A proxy may not route the probe. Only a real request can tell then. */
function showsFailure(result: unknown): result is KvError {
  return result instanceof KvError && ((result.status ?? 500) >= 500 || result.code === 'other-ring');
}
