import type { Response } from 'undici';
import { checkText, decodeETag, decodeExpiry, encodeInteger, encodeTtl, encodeValue } from './encoding.js';
import { Entry, type Value } from './entry.js';
import { type Bounds, type Condition, encodeCondition, type Expiry } from './operations.js';
import type { Query, Request } from './transport/request.js';

// The requests for a single key.

const path = '/v0/entity';

export function get(key: string): Request<Entry | undefined> {
  return { path, query: { id: checkText(key) }, effect: 'read', read: (response) => readEntry(key, response) };
}

/** Answers once the key differs from `seen`, or with `seen` after `wait` milliseconds. */
export function poll(seen: Entry, wait: number): Request<Entry | undefined> {
  return {
    path: '/v0/watch',
    query: { id: seen.key, seen: seen.version, wait },
    effect: 'read',
    read: (response) => (response.status === 304 ? seen : readEntry(seen.key, response)),
  };
}

export function put(key: string, value: Value, options: Condition & Expiry & { keepExpiry?: boolean }): Request<Entry> {
  const body = encodeValue(value);
  return {
    ...write('PUT', key, options, { ttl: encodeTtl(options.ttl), keepExpiry: options.keepExpiry ? 1 : undefined }),
    body,
    read: (response) => entryOf(key, body, response),
  };
}

export function remove(key: string, condition: Condition): Request<void> {
  return { ...write('DELETE', key, condition), read: (response) => expectStatus(202, response) };
}

export function expire(key: string, ttl: number, condition: Condition): Request<string> {
  return { ...write('PATCH', key, condition, { ttl: encodeTtl(ttl) }), read: versionOf };
}

export function add(key: string, by: number | bigint, options: Bounds & Expiry & Condition): Request<bigint> {
  const { min, max, ttl } = options;
  const amount = min === undefined && max === undefined ? 'add' : 'by';
  const query = { [amount]: encodeInteger(by), min: encodeInteger(min), max: encodeInteger(max), ttl: encodeTtl(ttl) };
  return { ...write('PATCH', key, options, query), read: async (response) => BigInt(await response.text()) };
}

function write(method: string, key: string, condition: Condition, query?: Query): Omit<Request<never>, 'read'> {
  if ('ifValue' in condition) throw new TypeError('Only the operations of a transaction take ifValue.');
  const { ifMatch, ifNoneMatch } = encodeCondition(condition);
  const isPlain = method !== 'PATCH' && !ifMatch && !ifNoneMatch;
  return {
    method,
    path,
    query: { id: checkText(key), ...query },
    headers: { 'if-match': condition.ifVersion ? `"${condition.ifVersion}"` : ifMatch, 'if-none-match': ifNoneMatch },
    effect: condition.ifVersion ? 'versioned-write' : 'write',
    contendedKey: isPlain ? undefined : key,
  };
}

async function readEntry(key: string, response: Response): Promise<Entry | undefined> {
  return response.status === 404 ? undefined : entryOf(key, new Uint8Array(await response.arrayBuffer()), response);
}

function entryOf(key: string, value: Uint8Array, response: Response): Entry {
  return new Entry(key, value, versionOf(response), decodeExpiry(response.headers.get('kv-expires-at')));
}

function versionOf(response: Response): string {
  const version = decodeETag(response.headers.get('etag'));
  if (!version) throw new Error('the answer has no version. Check the URL and any proxy');
  return version;
}

function expectStatus(status: number, response: Response): void {
  if (response.status !== status) throw new Error(`the status is ${response.status}. Check the URL and any proxy`);
}
