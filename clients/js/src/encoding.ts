import { Entry, type Value } from './entry.js';

/** An entry in the JSON of the HTTP API. */
export interface WireEntry {
  key: string;
  version: string;
  value: string;
  expiresAt?: number;
}

export function decodeEntry({ key, value, version, expiresAt }: WireEntry): Entry {
  // A copy, since small buffers share their memory.
  return new Entry(key, new Uint8Array(Buffer.from(value, 'base64')), version, decodeExpiry(expiresAt));
}

/** The store's times reach beyond this, the last that a `Date` can hold. */
const LAST_DATE = 8.64e15;

export function decodeExpiry(unixTime: number | string | undefined): Date | undefined {
  return unixTime ? new Date(Math.min(Number(unixTime), LAST_DATE)) : undefined;
}

/** A compressing proxy may have made the ETag weak. */
export function decodeETag(etag: string | undefined): string | undefined {
  return etag?.match(/"([0-9a-f]{16})"/)?.[1];
}

/** Encoders would replace a lone surrogate, and so make different keys equal. */
export function checkText(text: unknown, what = 'key'): string {
  if (typeof text !== 'string') throw new TypeError(`The ${what} must be a string, but is of type ${typeof text}.`);
  if (!text.isWellFormed()) throw new TypeError(`The ${what} has a lone surrogate, which UTF-8 cannot encode.`);
  return text;
}

/** Copies bytes, so that the caller cannot change them between two attempts. */
export function encodeValue(value: Value): Uint8Array {
  if (typeof value === 'string') return new TextEncoder().encode(checkText(value, 'value'));
  if (ArrayBuffer.isView(value)) return new Uint8Array(value.buffer, value.byteOffset, value.byteLength).slice();
  throw new TypeError('A value must be a string or a Uint8Array. For other types, use putJson or JSON.stringify.');
}

export function encodeBase64(value: Value | undefined): string | undefined {
  return value === undefined ? undefined : Buffer.from(encodeValue(value)).toString('base64');
}

/** To a node, 0 means for ever. A computed time that has run out must not come to mean that. */
export function encodeTtl(ttl: number | undefined): string | undefined {
  if (ttl === undefined) return undefined;
  if (!(ttl > 0)) throw new RangeError(`The ttl is ${ttl}, but must be a positive number of milliseconds.`);
  return `${ttl === Infinity ? 0 : Math.ceil(ttl)}ms`;
}

export function encodeInteger(integer: number | bigint | undefined): string | undefined {
  if (typeof integer === 'number' && !Number.isSafeInteger(integer)) {
    throw new RangeError(`${integer} is not a safe integer. Pass a whole number, or a bigint beyond 2^53.`);
  }
  return integer?.toString();
}
