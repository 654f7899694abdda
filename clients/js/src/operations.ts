import { checkText, decodeEntry, encodeBase64, encodeInteger, encodeTtl, type WireEntry } from './encoding.js';
import type { Entry, Value } from './entry.js';
import type { Problem } from './transport/problem.js';
import { type Answer, jsonOf } from './transport/request.js';

/** A write may have one condition. A field that is present but undefined is an error. */
export interface Condition {
  /** The key's value has this version. */
  ifVersion?: string;
  /** Whether the key must have a value, or must have none. */
  ifExists?: boolean;
}

export interface Expiry {
  /** The time to live in milliseconds. `Infinity` means for ever. */
  ttl?: number;
}

export interface Bounds {
  /** Refuses a subtraction that would end below this. */
  min?: number | bigint;
  /** Refuses an addition that would end above this. */
  max?: number | bigint;
}

export interface ValueCondition extends Condition {
  /** The key has exactly this value. */
  ifValue?: Value;
}

export interface Operation<Op extends string = string> {
  op: Op;
  key: string;
}

export type PutOperation = Operation<'put'> & { value: Value } & Expiry;
export type AddOperation = Operation<'add'> & { by: number | bigint } & Bounds & Expiry;

export type BatchOperation = Operation<'get'> | ((PutOperation | Operation<'delete'>) & Condition) | AddOperation;
export type TransactionOperation =
  | ((PutOperation | Operation<'get' | 'check' | 'delete'>) & ValueCondition)
  | AddOperation;

/** What an operation of a batch or transaction has found or written. */
export interface Result {
  key: string;
  /** The version that was read or put. Of concurrent adds, only the last gets one. */
  version?: string;
  /** The entry of a get, if the key has a value. */
  entry?: Entry;
  /** The sum of an add. */
  counter?: bigint;
}

export interface WireResult extends Partial<WireEntry> {
  status: number;
  problem?: Problem;
}

type AnyOperation = Operation & Partial<Omit<PutOperation, 'op'> & Omit<AddOperation, 'op'>> & ValueCondition;

export function encodeCondition(condition: ValueCondition): Partial<Record<'ifMatch' | 'ifNoneMatch', string>> {
  const [name, second] = Object.keys(condition).filter((member) => member.startsWith('if'));
  if (!name) return {};
  if (name !== 'ifVersion' && name !== 'ifExists' && name !== 'ifValue') {
    throw new TypeError(`${name} is not a condition. Use ifVersion, ifExists or, in a transaction, ifValue.`);
  }
  if (second) throw new TypeError(`A write may have one condition, but has both ${name} and ${second}.`);
  // As in `ifVersion: entry?.version`, which must not make the write unconditional.
  if (condition[name] === undefined) {
    throw new TypeError(`${name} is undefined. To require that the key has no value, pass ifExists: false.`);
  }
  if (name === 'ifValue') return {};
  if (name === 'ifExists') return condition.ifExists ? { ifMatch: '*' } : { ifNoneMatch: '*' };
  if (!/^[0-9a-f]{16}$/.test(condition.ifVersion ?? '')) {
    throw new TypeError("ifVersion must be an entry's version, which has 16 hexadecimal digits.");
  }
  return { ifMatch: condition.ifVersion };
}

export function encodeOperation(operation: AnyOperation): string {
  return JSON.stringify({
    op: operation.op,
    key: checkText(operation.key),
    value: encodeBase64(operation.value),
    ttl: encodeTtl(operation.ttl),
    by: encodeInteger(operation.by),
    min: encodeInteger(operation.min),
    max: encodeInteger(operation.max),
    ifValue: encodeBase64(operation.ifValue),
    ...encodeCondition(operation),
  });
}

/** The request for a batch or transaction of encoded operations. */
export function postOperations(path: string, operations: string[]) {
  const body = Buffer.from(`{"operations":[${operations.join(',')}]}`);
  return { method: 'POST', path, headers: { 'content-type': 'application/json' }, body };
}

/** Pairs what was sent with the results in the answer. */
export function withResults<T>(sent: readonly T[], answer: Answer): [T, WireResult][] {
  const { results } = jsonOf(answer) as { results: WireResult[] };
  return sent.map((operation, index) => {
    const result = results[index];
    if (!result) throw new Error(`the answer has ${results.length} results for ${sent.length} operations`);
    return [operation, result];
  });
}

export function decodeResult({ op, key }: Operation, result: WireResult): Result {
  const { version, value } = result;
  if (value === undefined) return { key, version };
  if (op === 'add') return { key, version, counter: BigInt(atob(value)) };
  return { key, version, entry: decodeEntry(result as WireEntry) };
}
