import { debuglog } from 'node:util';
import { KvError } from './errors.js';

/** Prints to standard error if `NODE_DEBUG` names `akka-kv`. */
export const debug = debuglog('akka-kv');

/** Handles the rejection of a call whose failure only costs time, such as the removal of a key that expires. */
export function logFailure(error: unknown): undefined {
  if (!(error instanceof KvError)) throw error;
  debug('%s', error.message);
}
