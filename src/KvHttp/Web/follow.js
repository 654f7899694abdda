// Hears of others' changes through /v0/watch, and reconnects by itself.

import { serverEvents } from './events.js';
import { reasonOf } from './node.js';
import { newestOnly } from './session.js';
import { changed, list, read, url } from './store.js';
import { hasTurn } from './turn.js';

export const retryInterval = 2000;

/** A watch costs a quorum read for each key and each change, so a larger or busier prefix is not watched. */
const maxKeys = 500;
const maxEventsPerSecond = 2 * maxKeys;
const maxListings = 5;

/** A healthy stream sends `synced` every 5 s. */
const maxSilence = 15_000;

export const pause = ms => new Promise(resume => setTimeout(resume, ms));

/**
 * Holds one task, which gets an AbortSignal and runs only while the tab is visible, and until the session ends. Returns
 * a function that replaces the task; null ends it.
 */
export function whileVisible() {
    const nextRun = newestOnly();
    let task = null;
    const run = next => {
        const signal = nextRun();
        task = next;
        if (!document.hidden)
            task?.(signal);
    };
    document.addEventListener('visibilitychange', () => run(task));
    return run;
}

/** Reports the key's value, and each later one. Without the turn, or where the node refuses long polls, it polls. */
export async function followKey(key, signal, { onValue, onLost }) {
    const waits = hasTurn();
    while (!signal.aborted) {
        let value = null;
        try {
            for (value = await read(key, signal); !signal.aborted; value = await changed(key, value, waits, signal)) {
                onValue(value);
                await pause(waits ? 100 : retryInterval);
            }
        } catch (error) {
            const reason = reasonOf(error);
            if (!signal.aborted && error.status === 403)
                return onLost(reason, true);
            if (!signal.aborted && (value === null || error.status === undefined))
                onLost(reason, false);
        }
        await pause(retryInterval);
    }
}

/** Reports changes, and the state of the watch: `connecting`, `live`, `broken`; for good, `costly` or `shared`. */
export async function followPrefix(prefix, signal, { onChange, onState }) {
    if (!hasTurn())
        return onState('shared');
    const position = {};
    while (!signal.aborted) {
        let state = 'broken';
        try {
            const mayWatch = await isSmall(prefix, signal);
            state = mayWatch ? await stream(prefix, position, signal, onChange, onState) : 'costly';
        } catch (error) {
            // The list fails in the same way, and shows the reason.
            reasonOf(error);
        }
        if (signal.aborted)
            return;
        onState(state);
        if (state === 'costly')
            return;
        await pause(retryInterval);
    }
}

/** Counts the keys in all folders, as a watch covers them. Many deleted keys make a prefix large too. */
async function isSmall(prefix, signal) {
    let [after, keys] = ['', 0];
    for (let asked = 0; asked < maxListings && after !== undefined && keys <= maxKeys; asked++) {
        const { entries, next } = await list({ prefix, after, limit: maxKeys + 1 }, signal);
        [after, keys] = [next, keys + entries.length];
    }
    return after === undefined && keys <= maxKeys;
}

/** One connection; resolves with the state after it. */
async function stream(prefix, position, signal, onChange, onState) {
    const connection = new AbortController();
    const ended = AbortSignal.any([signal, connection.signal]);
    let changes = 0;
    let heardAt = performance.now();
    const timer = setInterval(() => {
        changes = 0;
        if (performance.now() - heardAt > maxSilence)
            connection.abort();
    }, 1000);
    try {
        for await (const { event, id } of serverEvents(url('watch', { prefix, values: 0, ...position }), ended)) {
            heardAt = performance.now();
            if (event === 'end' || ended.aborted)
                break;
            if (event === 'reset') {
                onState('connecting');
            } else if (event === 'synced') {
                position.resume = id;
                onState('live');
            } else if (event === 'put' || event === 'delete') {
                if (++changes > maxEventsPerSecond)
                    return 'costly';
                onChange();
            }
        }
        return 'broken';
    } finally {
        clearInterval(timer);
        connection.abort();
    }
}
