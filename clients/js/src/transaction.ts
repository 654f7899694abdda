import {
  decodeResult, encodeOperation, postOperations, type Result, type TransactionOperation, withResults,
} from './operations.js';
import type { Request } from './transport/request.js';
import type { Ring } from './transport/ring.js';

/** A usual attempt covers two of a node's deadlines, and a transaction may take five. */
const TIME_FACTOR = 2.5;

export function transact(ring: Ring, operations: TransactionOperation[], signal?: AbortSignal): Promise<Result[]> {
  const firstWrite = operations.find(({ op }) => op !== 'get' && op !== 'check');
  const request: Request<Result[]> = {
    ...postOperations('/v0/transaction', operations.map(encodeOperation)),
    effect: firstWrite ? 'write' : 'read',
    contendedKey: firstWrite?.key,
    read: (answer) => withResults(operations, answer).map((pair) => decodeResult(...pair)),
  };

  const { timeout, attemptTimeout } = ring.settings;
  const forWrites = attemptTimeout * TIME_FACTOR;
  // Reads can be repeated, so a node that hangs must leave time for another.
  const forReads = Math.min(forWrites, Math.max(attemptTimeout, timeout / 2));
  return ring.send(request, { signal, attemptTimeout: firstWrite ? forWrites : forReads });
}
