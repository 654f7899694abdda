// The key browser's requests. A value is `{ tag, bytes, expiresAt }`; its tag is null if the key has none.

import { ask } from './node.js';

/** Longer than a listing waits for a silent member. */
const timeoutMs = 15_000;

/** Short, because the node notices an abandoned long poll only when it ends. */
const wait = 10_000;

const maxKeyBytes = 1024;

/** Whether the node has refused a `limit`, because its `kv.listing.max-limit` is lower. */
let hasShortPages = false;

export const url = (route, parameters) => `v0/${route}?${new URLSearchParams(parameters)}`;

export const fitsKey = text => new TextEncoder().encode(text).length <= maxKeyBytes;

/** One of the node's pages, which may be short or even empty although it has a `next`. */
export async function list({ limit, ...query }, signal) {
    const page = parameters => ask(url('keys', parameters), { signal, timeoutMs }, answer => answer.json());
    if (limit === undefined || hasShortPages)
        return page(query);
    try {
        return await page({ ...query, limit });
    } catch (error) {
        if (error.problem?.parameter !== 'limit')
            throw error;
        hasShortPages = true;
        return page(query);
    }
}

export const read = (id, signal) => ask(url('entity', { id }), { signal, timeoutMs, expected: [404] }, valueOf);

/** The key's value as soon as it differs from the one seen; that one after a while, or at once unless `mayWait`. */
export const changed = (id, seen, mayWait, signal) => ask(
    url('watch', { id, seen: seen.tag ?? 'none', wait: mayWait ? wait : 0 }),
    { signal, timeoutMs: wait + timeoutMs, expected: [304, 404] },
    answer => answer.status === 304 ? seen : valueOf(answer));

/**
 * Replaces the value with this tag, or with the tag null creates the key.
 * @param ttl A duration as the node reads it; null keeps the expiry of the replaced value.
 * @returns The new value, or null if the key has changed.
 */
export const save = (id, tag, bytes, ttl) => write(
    url('entity', ttl === null ? { id, keepExpiry: 1 } : { id, ttl }), tag, { method: 'PUT', body: bytes },
    answer => ({ ...headOf(answer), bytes }));

/** Deletes the value with this tag. Returns null if the key has changed. */
export const remove = (id, tag) => write(url('entity', { id }), tag, { method: 'DELETE' }, () => true);

/** Deletes one page of a prefix: `{ deleted, next }`. It is a listing and then a batch, so it takes longer. */
export const removePage = (prefix, after) =>
    ask(url('keys', { prefix, after }), { method: 'DELETE', timeoutMs: 2 * timeoutMs }, answer => answer.json());

/** When a version was written, in Unix milliseconds. */
export const writtenAt = tag => Number(BigInt(`0x${tag}`) >> 20n);

function write(target, tag, request, take) {
    const headers = tag === null ? { 'If-None-Match': '*' } : { 'If-Match': `"${tag}"` };
    return ask(target, { ...request, headers, timeoutMs, expected: [412] }, answer => answer.ok ? take(answer) : null);
}

async function valueOf(answer) {
    const bytes = new Uint8Array(await answer.arrayBuffer());
    return answer.ok ? { ...headOf(answer), bytes } : { tag: null };
}

/** A proxy that compresses the value marks its tag as weak, which If-Match would never accept. */
const headOf = ({ headers }) => ({
    tag: headers.get('ETag').match(/[0-9a-f]{16}/)[0],
    expiresAt: headers.has('Kv-Expires-At') ? Number(headers.get('Kv-Expires-At')) : undefined,
});
