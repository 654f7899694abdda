// Requests to the node that served the page.

import { fetchWithKey, needsApiKey } from './access.js';

/** Why a request has failed; its message is for people. */
export class NoAnswer extends Error {
    constructor(message, { status, mayHaveWritten = false } = {}) {
        super(message);
        this.status = status;
        this.mayHaveWritten = mayHaveWritten;
    }
}

/** Only a failed request is shown as a reason: a bug in the page goes to the console. */
export function reasonOf(error) {
    if (error instanceof NoAnswer)
        return error.message;
    throw error;
}

export const clusterReport = () => report('v0/cluster?brief=1');

/** Which replicas hold a key, and what. */
export const keyReport = key => report(`v0/replicas?id=${encodeURIComponent(key)}`);

const report = path => ask(path, { timeoutMs: 5000 }, response => response.json());

/** Passes a successful or `expected` response to `take`. Throws NoAnswer otherwise, also when `signal` aborts. */
export async function ask(path, { timeoutMs, signal, expected = [], ...request }, take) {
    if (needsApiKey())
        throw new NoAnswer('an API key is required', { status: 401 });
    const isWrite = request.method !== undefined;
    const timeout = AbortSignal.timeout(timeoutMs);
    let response;
    try {
        response = await fetchWithKey(
            path, { ...request, signal: signal ? AbortSignal.any([signal, timeout]) : timeout });
        if (response.ok || expected.includes(response.status)) {
            const taken = await take(response);
            signal?.throwIfAborted();
            return taken;
        }
    } catch {
        const reason = timeout.aborted ? `no response within ${timeoutMs / 1000} s` : 'the node is unreachable';
        throw new NoAnswer(reason, { mayHaveWritten: isWrite });
    }
    const { status } = response;
    if (status === 502)
        throw new NoAnswer('the proxy cannot reach the node', { mayHaveWritten: isWrite });
    const { type, detail, outcome } = await problemOf(response);
    if (type === 'urn:akka-kv:problem:forbidden')
        throw new NoAnswer(detail, { status });
    const mayHaveWritten = isWrite && status >= 500 && outcome !== 'not-applied';
    throw new NoAnswer(`${detail} (status ${status})`, { status, mayHaveWritten });
}

async function problemOf(response) {
    try {
        return await response.json();
    } catch {
        // Not from a node: something in between has answered.
        return { detail: response.statusText };
    }
}
