import type { KvError } from '../errors.js';
import type { Transfer } from '../transport/call.js';
import type { Request } from '../transport/request.js';
import { SMALL_BODY } from '../transport/upload-window.js';
import { Lane } from './lane.js';
import { RingClock } from './ring-clock.js';
import type { SharingContext } from './shared-request.js';

/** The option `autoBatch`: decides which attempts may share a request, and keeps reads apart from writes. */
export class Sharing {
  readonly #context: SharingContext;
  readonly #reads: Lane;
  readonly #writes: Lane;

  /** @param transport Its `send` makes an ordinary request. */
  constructor(transport: Omit<SharingContext, 'clock'>) {
    this.#context = { ...transport, clock: new RingClock() };
    this.#reads = new Lane(this.#context);
    this.#writes = new Lane(this.#context);
  }

  /** Returns `undefined` for a request that stays apart. */
  laneOf({ operation, contendedKey, body, effect }: Request<unknown>): Lane | undefined {
    const isConditional = contendedKey !== undefined;
    if (!operation || isConditional || (body?.length ?? 0) > SMALL_BODY) return undefined;
    return effect === 'read' ? this.#reads : this.#writes;
  }

  send<T>(transfer: Transfer<T>): Promise<T | KvError> {
    const { request } = transfer;
    const lane = this.laneOf(request);
    return lane && request.operation ? lane.send(transfer, request.operation) : this.#context.send(transfer);
  }
}
