// What the present API key may do. The page offers nothing else; the node checks each request all the same.

import { hasApiKey } from './access.js';
import { callerRights } from './node.js';
import { endSession, onSessionEnd } from './session.js';

const everything = { read: [''], write: [''], monitor: true, admin: true };
const listeners = [];
const lossNote = document.getElementById('rights-lost');

/** Null until the node has accepted the API key. */
let rights = null;

onSessionEnd(() => [rights, lossNote.hidden] = [null, true]);

export const knowsRights = () => rights !== null;

/** Called when the node has accepted an API key, and when that one's roles change. */
export const onRights = listener => listeners.push(listener);

/** For a key, or for all keys with a prefix. */
export const mayRead = key => covers(rights?.read, key);
export const mayWrite = key => covers(rights?.write, key);
export const mayWriteSome = () => rights?.write.length > 0;
export const mayMonitor = () => rights?.monitor === true;

export const isAdmin = () => rights?.admin === true;

/** The readable prefixes that begin with this one, without those that another covers. */
export const readableWithin = prefix => (rights?.read ?? []).filter((granted, _, all) =>
    granted.startsWith(prefix) && !covers(all.filter(other => other !== granted), granted));

/** Ends the session if the API key may no longer read all that it could. Throws NoAnswer. */
export async function refreshRights(signal) {
    if (rights !== null && (!hasApiKey() || rights === everything))
        return;
    const answered = await askRights(signal);
    if (rights !== null && !readsAllOf(rights, answered)) {
        endSession();
        lossNote.hidden = false;
        return;
    }
    const isNew = JSON.stringify(answered) !== JSON.stringify(rights);
    rights = answered;
    if (isNew)
        listeners.forEach(listener => listener());
}

const readsAllOf = (before, now) => before.read.every(prefix => covers(now.read, prefix))
    && (now.monitor || !before.monitor) && (now.admin || !before.admin);

async function askRights(signal) {
    try {
        return await callerRights(signal);
    } catch (error) {
        // A proxy may not pass the route on.
        if ([400, 403, 404].includes(error.status))
            return rights ?? everything;
        throw error;
    }
}

const covers = (prefixes, key) => prefixes?.some(prefix => key.startsWith(prefix)) ?? false;
