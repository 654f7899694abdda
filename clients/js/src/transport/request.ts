import type { Response } from 'undici';
import type { Effect } from './retry-rule.js';

export type Query = Record<string, string | number | undefined>;

/** What to send to a node. Undefined parameters and headers are left out. */
export interface HttpRequest<T> {
  method?: string;
  path: string;
  query?: Query;
  headers?: Record<string, string | undefined>;
  body?: string | Uint8Array;
  /** Reads a successful answer, within the attempt's time. If it throws, the answer counts as lost. */
  read: (response: Response, node: string) => T | Promise<T>;
}

export interface Request<T> extends HttpRequest<T> {
  effect: Effect;
  /** The key of a write that depends on the key's state, and so competes with other such writes. */
  contendedKey?: string;
}
