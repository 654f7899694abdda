import type { KvError } from '../errors.js';
import type { BatchOperation } from '../operations.js';
import type { Transfer } from '../transport/call.js';
import { failureOf, rootCause } from '../transport/http.js';
import type { Node } from '../transport/node.js';
import { type Member, SharedRequest, type SharingContext } from './shared-request.js';

/** One would leave the node idle between requests, and more would make the batches small. */
const PERMITS = 2;
/** A request gives up its permit after this many milliseconds, so that a slow one delays no other call for longer. */
const LONGEST_HOLD = 10;
/** A node starts this many operations of a batch at once, however slow some of them are. */
const MAX_CALLS = 32;

/** Gathers the calls of one kind while earlier requests are on their way, by the rules of docs/design/sharing.md. */
export class Lane {
  readonly #context: SharingContext;
  /** The oldest comes first. */
  readonly #permits = new Set<{ heldUntil: number }>();
  readonly #waiting = new Set<Member>();
  #timer?: NodeJS.Timeout;
  #turn = 0;
  #callsLeftInTurn = 0;

  constructor(context: SharingContext) {
    this.#context = context;
  }

  /** The calls that begin before the next request leaves all get one turn, and so prefer the same node. */
  turn(takeNext: () => number): number {
    if (this.#callsLeftInTurn === 0) {
      this.#turn = takeNext();
      this.#callsLeftInTurn = MAX_CALLS;
    }
    this.#callsLeftInTurn--;
    return this.#turn;
  }

  /** Like the sending of an ordinary request, it never rejects. */
  send<T>(transfer: Transfer<T>, operation: BatchOperation): Promise<T | KvError> {
    if (this.#waiting.size === 0 && this.#untilFree() === 0) return this.#sendWithPermit(transfer);
    return new Promise((resolve) => {
      const member = { transfer, operation, end: resolve as Member['end'] };
      this.#waiting.add(member);
      transfer.scope.onAbort((reason) => {
        this.#waiting.delete(member);
        resolve(failureOf(transfer.node.url, rootCause(reason), false));
      });
      if (!this.#timer) this.#leaveWhenFree();
    });
  }

  /** Returns the time until a permit is free, at the latest. */
  #untilFree(): number {
    const now = performance.now();
    for (const permit of this.#permits) {
      if (permit.heldUntil > now) return this.#permits.size < PERMITS ? 0 : permit.heldUntil - now;
      this.#permits.delete(permit);
    }
    return 0;
  }

  async #sendWithPermit<T>(transfer: Transfer<T>): Promise<T | KvError> {
    const permit = { heldUntil: performance.now() + LONGEST_HOLD };
    this.#permits.add(permit);
    this.#callsLeftInTurn = 0;
    const result = await this.#context.send(transfer);
    this.#permits.delete(permit);
    this.#leaveWhenFree();
    return result;
  }

  #leaveWhenFree(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    if (this.#waiting.size === 0) return;
    const wait = this.#untilFree();
    if (wait > 0) this.#timer = setTimeout(() => this.#leaveWhenFree(), Math.ceil(wait));
    else this.#leave();
  }

  #leave(): void {
    const byNode = Map.groupBy(this.#waiting, (member) => member.transfer.node);
    this.#waiting.clear();
    for (const [node, members] of byNode) {
      const byKey = new Map<string, Member>();
      for (const member of members) {
        // A batch may name a key only once. Earlier calls for it go ahead alone, and so leave in order.
        const earlier = byKey.get(member.operation.key);
        if (earlier) this.#sendTogether(node, [earlier]);
        byKey.set(member.operation.key, member);
      }
      const distinct = [...byKey.values()];
      while (distinct.length > 0) this.#sendTogether(node, distinct.splice(0, MAX_CALLS));
    }
  }

  #sendTogether(node: Node, members: Member[]): void {
    const [first, second] = members;
    if (second) void new SharedRequest(this.#context, node, members).run((transfer) => this.#sendWithPermit(transfer));
    else if (first) void this.#context.send(first.transfer).then(first.end);
  }
}
