import type { IncomingHttpHeaders } from 'node:http';
import type { Readable } from 'node:stream';
import type { BatchOperation } from '../operations.js';

/** A versioned write has one version as its condition, and so cannot apply twice. */
export type Effect = 'read' | 'versioned-write' | 'write';

export type Query = Record<string, string | number | undefined>;

/** What to send to a node. Undefined parameters and headers are left out. */
export interface Request<T> {
  method?: string;
  path: string;
  query?: Query;
  headers?: Record<string, string | undefined>;
  body?: Uint8Array;
  effect: Effect;
  /** The key of a write that depends on the key's state, and so competes with other such writes. */
  contendedKey?: string;
  /** The same call as an operation of a batch, if it may share a request with others. */
  operation?: BatchOperation;
  /** An answer of this media type is handed over before its end. */
  streamType?: string;
  /** Its connection does not keep the process alive. */
  isBackground?: boolean;
  /** Reads a successful answer. If it throws, the answer counts as lost. */
  read: (answer: Answer, node: string) => T;
}

export interface Answer {
  status: number;
  headers: IncomingHttpHeaders;
  /** Decompressed, and empty if there is a `stream`. */
  body: Buffer;
  /** Whoever gets the stream must read it to its end, or destroy it. */
  stream?: Readable;
}

export function headerOf(answer: Answer, name: string): string | undefined {
  return answer.headers[name]?.toString();
}

export function jsonOf(answer: Answer): unknown {
  return JSON.parse(answer.body.toString());
}
