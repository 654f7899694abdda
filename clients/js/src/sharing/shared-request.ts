import { KvError, SendAloneError } from '../errors.js';
import { type BatchOperation, encodeOperation, postOperations, type WireResult, withResults } from '../operations.js';
import { AbortScope } from '../transport/abort-scope.js';
import type { CallContext, Transfer } from '../transport/call.js';
import { failureOf, rootCause } from '../transport/http.js';
import type { Node } from '../transport/node.js';
import { errorOf, isMiss } from '../transport/problem.js';
import { type Answer, headerOf, type Request } from '../transport/request.js';
import { answerOf, JSON_LINES, readLines } from './results.js';
import type { RingClock } from './ring-clock.js';

export interface SharingContext extends Pick<CallContext, 'settings' | 'closed' | 'send'> {
  clock: RingClock;
}

/** An attempt that travels with others. */
export interface Member {
  transfer: Transfer<unknown>;
  operation: BatchOperation;
  /** Takes what the attempt's own request would have brought. */
  end: (result: unknown) => void;
}

/** A batch that carries one attempt of each of its members. It repeats nothing: each call decides that for itself. */
export class SharedRequest {
  readonly #context: SharingContext;
  readonly #node: Node;
  readonly #scope: AbortScope;
  /** The members that still wait for their results. */
  readonly #open: Set<Member>;
  /** The members in the order of their operations, once the request has left. */
  #sent?: Member[];

  constructor(context: SharingContext, node: Node, members: Member[]) {
    this.#context = context;
    this.#node = node;
    this.#scope = new AbortScope(context.closed);
    this.#open = new Set(members);
    for (const member of members) member.transfer.scope.onAbort((reason) => this.#abandon(member, reason));
  }

  /** Ends every member, and never rejects. */
  async run(send: CallContext['send']): Promise<void> {
    using scope = this.#scope;
    const givesUpAt = Math.min(...Array.from(this.#open, ({ transfer }) => transfer.givesUpAt));
    const request = this.#requestUntil(givesUpAt);
    const answer = await send({ node: this.#node, request, scope, givesUpAt, onBytes: () => this.#progress() });
    const error = answer instanceof KvError ? answer : await this.#receive(answer);
    if (!error) return;
    for (const member of this.#open) this.#end(member, isRefusal(error) ? new SendAloneError(error.message) : error);
  }

  #requestUntil(givesUpAt: number): Request<Answer> {
    const effect = this.#open.values().every(({ operation }) => operation.op === 'get') ? 'read' : 'write';
    const { method, path, headers } = postOperations('/v0/batch', []);
    const leave = () => (this.#sent ??= [...this.#open]);
    return {
      method,
      path,
      headers: {
        ...headers,
        accept: JSON_LINES,
        // A proxy that compresses the results would hold them back.
        'accept-encoding': 'identity',
        'kv-not-after': effect === 'write' ? `${this.#context.clock.at(givesUpAt)}` : undefined,
      },
      // It is read only once there is a connection, so a member that gives up earlier is certainly not applied.
      get body() {
        return postOperations(path, leave().map(({ operation }) => encodeOperation(operation))).body;
      },
      effect,
      streamType: JSON_LINES,
      read: (answer) => answer,
    };
  }

  /** Returns why results are missing, if any are. */
  async #receive(answer: Answer): Promise<KvError | undefined> {
    const sent = this.#sent ?? [];
    this.#context.clock.set(headerOf(answer, 'kv-time'));
    try {
      if (answer.stream) await readLines(answer.stream, (lines) => this.#take(lines, sent));
      else for (const [member, result] of withResults(sent, answer)) this.#deliver(member, result);
      if (this.#open.size > 0) throw new Error(`the answer has ended without all of its ${sent.length} results`);
      return undefined;
    } catch (error) {
      return failureOf(this.#node.url, rootCause(error), true);
    }
  }

  #take(lines: string[], sent: Member[]): void {
    // Failures must not pass for progress, or a cache would not notice that the ring has no quorum.
    let isProgress = lines.length === 0;
    for (const line of lines) {
      const result = JSON.parse(line) as WireResult & { index: number };
      const member = sent[result.index];
      if (!member) throw new Error('the answer has a result for no operation. Check the URL and any proxy');
      this.#deliver(member, result);
      isProgress ||= isServed(result);
    }
    if (isProgress) this.#progress();
    // Only the answer's end frees the connection for another request, and no call's timer waits for that.
    if (this.#open.size === 0) this.#scope.abortAfter(this.#context.settings.attemptTimeout);
  }

  #deliver(member: Member, result: WireResult): void {
    if (!this.#open.has(member)) return;
    const { url } = this.#node;
    if (isServed(result)) {
      this.#end(member, member.transfer.request.read(answerOf(result), url));
      return;
    }
    const error = errorOf(url, result.status, result.problem);
    // The batch may have been too late for its Kv-Not-After, or may have read too much.
    const isOfBatch = error.outcome === 'not-applied' && (result.status === 503 || error.code === 'results-too-large');
    this.#end(member, isOfBatch ? new SendAloneError(error.message) : error);
  }

  /** The request goes on for as long as any member waits for it. */
  #abandon(member: Member, reason: unknown): void {
    if (!this.#open.has(member)) return;
    this.#end(member, failureOf(this.#node.url, rootCause(reason), this.#sent !== undefined));
    if (this.#open.size === 0) this.#scope.abort(reason);
  }

  #end(member: Member, result: unknown): void {
    this.#open.delete(member);
    member.end(result);
  }

  #progress(): void {
    for (const { transfer } of this.#open) transfer.onBytes();
  }
}

function isServed({ status, problem }: WireResult): boolean {
  return status < 300 || isMiss(problem);
}

/** One invalid or forbidden key makes a node refuse the whole batch, and a proxy may refuse batches as such. */
function isRefusal({ outcome, status = 0, code, retryAfter }: KvError): boolean {
  const isByProxy = code === undefined && status >= 400;
  return outcome === 'not-applied' && retryAfter === undefined && (isByProxy || [400, 403, 413].includes(status));
}
