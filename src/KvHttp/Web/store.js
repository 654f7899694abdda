// The key browser's requests. A value is `{ tag, bytes }`; its tag is null if the key has none.

import { ask, keyReport, NoAnswer } from './node.js';

/** Longer than a listing waits for a silent member. */
const timeoutMs = 15_000;

/** Short, because the node notices an abandoned long poll only when it ends. */
const wait = 10_000;

const maxKeyBytes = 1024;

export const url = (route, parameters) => `v0/${route}?${new URLSearchParams(parameters)}`;

export const fitsKey = text => new TextEncoder().encode(text).length <= maxKeyBytes;

/** One of the node's pages, which may be empty although it has a `next`. */
export const list = (query, signal) => ask(url('keys', query), { signal, timeoutMs }, answer => answer.json());

export const read = (id, signal) => ask(url('entity', { id }), { signal, timeoutMs, expected: [404] }, valueOf);

/** The key's value as soon as it differs from the one seen; that one after a while without a change. */
export const changed = (id, seen, signal) => ask(
    url('watch', { id, seen: seen.tag ?? 'none', wait }),
    { signal, timeoutMs: wait + timeoutMs, expected: [304, 404] },
    answer => answer.status === 304 ? seen : valueOf(answer));

/** Replaces the value with this tag and keeps its expiry. Returns the new tag, or null if the key has changed. */
export async function save(id, tag, bytes) {
    // Behind a load balancer the write may reach a node of an earlier release, which knows only the ttl.
    const ttl = tag === null ? 0 : await timeToLive(id, tag);
    return ttl === null ? null : write(url('entity', { id, ttl, keepExpiry: 1 }), tag, { method: 'PUT', body: bytes });
}

/** Deletes the value with this tag. Returns false if the key has changed. */
export const remove = async (id, tag) => await write(url('entity', { id }), tag, { method: 'DELETE' }) !== null;

/** When a version was written, in Unix milliseconds. */
export const writtenAt = tag => Number(BigInt(`0x${tag}`) >> 20n);

function write(target, tag, request) {
    const headers = tag === null ? { 'If-None-Match': '*' } : { 'If-Match': `"${tag}"` };
    return ask(target, { ...request, headers, timeoutMs, expected: [412] }, answer => answer.ok ? tagOf(answer) : null);
}

/** Milliseconds left by the node's clock, since the browser's may be wrong; 0 = no expiry, null = another value. */
async function timeToLive(id, tag) {
    const held = (await keyReport(id)).replicas.find(replica => (replica.tag ?? replica.version) === tag);
    if (held && held.expiresAt === undefined)
        return 0;
    const current = await read(id);
    if (current.tag !== tag)
        return null;
    if (!held)
        throw new NoAnswer('no replica reported the value\'s expiry');
    return Math.min(Math.max(1, held.expiresAt - current.readAt), Number.MAX_SAFE_INTEGER);
}

async function valueOf(answer) {
    const bytes = new Uint8Array(await answer.arrayBuffer());
    return answer.ok ? { tag: tagOf(answer), bytes, readAt: Date.parse(answer.headers.get('Date')) } : { tag: null };
}

/** A proxy that compresses the value marks its tag as weak, which If-Match would never accept. */
const tagOf = answer => answer.headers.get('ETag').match(/[0-9a-f]{16}/)[0];
