// A session is the time in which the page has one API key with all of its rights. Nothing that was read or typed in
// one session reaches the next.

import { clearForm } from './dom.js';

const listeners = [];
let session = new AbortController();

/** Each listener must at once remove what its module has read. Forms and dialogs are cleared for it. */
export const onSessionEnd = listener => listeners.push(listener);

export const untilSessionEnds = () => session.signal;

export function endSession() {
    session.abort();
    session = new AbortController();
    document.querySelectorAll('dialog[open]').forEach(dialog => dialog.close());
    // The editor hides its edits instead, until an API key has read the value that they were made from.
    document.querySelectorAll('form:not(#editor)').forEach(clearForm);
    listeners.forEach(listener => listener());
}

/**
 * The rule for late answers: a part of the page shows only the answer to its newest request of this session. Returns a
 * function to call for each request, which gives a signal that aborts when the answer is no longer to be shown.
 */
export function newestOnly() {
    let newest = null;
    onSessionEnd(() => newest?.abort());
    return () => {
        newest?.abort();
        newest = new AbortController();
        return newest.signal;
    };
}
