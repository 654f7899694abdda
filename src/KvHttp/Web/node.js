// Requests to the node that served the page.

import { fetchWithKey, needsApiKey } from './access.js';
import { untilSessionEnds } from './session.js';

const unconfirmed = 'Not confirmed, but it may still take effect';

/** Why a request has failed; its message is for people. */
export class NoAnswer extends Error {
    constructor(message, { status, problem, mayHaveWritten = false } = {}) {
        super(message);
        this.status = status;
        this.problem = problem;
        this.mayHaveWritten = mayHaveWritten;
    }
}

/** Only a failed request is shown as a reason: a bug in the page goes to the console. */
export function reasonOf(error) {
    if (error instanceof NoAnswer)
        return error.message;
    throw error;
}

/** @param failed What to call a write that is known to have done nothing, such as "Not saved". */
export const failureOf = (error, failed) => `${error.mayHaveWritten ? unconfirmed : failed}. `
    + `The request to the node failed: ${reasonOf(error)}.`;

export const callerRights = signal => report('v0/access', signal);

export const clusterReport = signal => report('v0/cluster?brief=1', signal);

/** The nodes sample their requests for two seconds first. */
export const topReport = signal => report('v0/top', signal, 10_000);

export const slowReport = signal => report('v0/slow', signal, 10_000);

/** Which replicas hold a key, and what. */
export const keyReport = (key, signal) => report(`v0/replicas?id=${encodeURIComponent(key)}`, signal);

const report = (path, signal, timeoutMs = 5000) => ask(path, { timeoutMs, signal }, response => response.json());

/**
 * Passes a successful or `expected` response to `take`. Throws NoAnswer otherwise, also when `signal` aborts, and for a
 * read that the session does not outlast.
 */
export async function ask(path, { timeoutMs, signal, expected = [], ...request }, take) {
    if (needsApiKey())
        throw new NoAnswer('an API key is required', { status: 401 });
    const isWrite = request.method !== undefined;
    const timeout = AbortSignal.timeout(timeoutMs);
    const unwanted = AbortSignal.any([signal, !isWrite && untilSessionEnds()].filter(Boolean));
    let response;
    try {
        response = await fetchWithKey(path, { ...request, signal: AbortSignal.any([unwanted, timeout]) });
        if (response.ok || expected.includes(response.status)) {
            const taken = await take(response);
            unwanted.throwIfAborted();
            return taken;
        }
    } catch {
        const reason = timeout.aborted ? `no response within ${timeoutMs / 1000} s` : 'the node is unreachable';
        throw new NoAnswer(reason, { mayHaveWritten: isWrite });
    }
    const { status } = response;
    if (status === 502)
        throw new NoAnswer('the proxy cannot reach the node', { mayHaveWritten: isWrite });
    const problem = await problemOf(response);
    const { type, detail, outcome } = problem;
    if (type === 'urn:akka-kv:problem:forbidden')
        throw new NoAnswer(detail, { status });
    const mayHaveWritten = isWrite && status >= 500 && outcome !== 'not-applied';
    throw new NoAnswer(`${detail} (status ${status})`, { status, problem, mayHaveWritten });
}

async function problemOf(response) {
    try {
        return await response.json();
    } catch {
        // Not from a node: something in between has answered.
        return { detail: response.statusText };
    }
}
