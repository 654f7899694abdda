// The dialog that deletes a folder: it counts the keys, asks, and then deletes them page by page.

import { holdOpen, render } from './dom.js';
import { count, counted } from './format.js';
import { largestAnswer } from './listing.js';
import { reasonOf } from './node.js';
import { list, removePage } from './store.js';
import { keyText } from './value.js';

const byId = id => document.getElementById(id);
const dialog = byId('deletion');
const [confirmButton, cancelButton] = [byId('confirm-deletion'), byId('cancel-deletion')];
const progress = byId('deletion-progress');

/** `{ prefix, counting, total, deleted, isDeleting, isStopped, isDone }`; null while the dialog is closed. */
let job = null;
let listener = null;

/** @param callbacks `onProgress()`, and `onDeleted(prefix)` when the user leaves the dialog after a whole deletion. */
export function startFolderDeletion(callbacks) {
    listener = callbacks;
    // On a narrow screen, the second half of a double click on "Delete folder" may land on this button.
    confirmButton.addEventListener('click', event => event.detail > 1 || deleteKeys(job));
    cancelButton.addEventListener('click', () => job.isDeleting ? stop() : dialog.close());
    dialog.addEventListener('cancel', () => job.isDeleting && stop());
    holdOpen(dialog, () => job.isDeleting);
    dialog.addEventListener('close', onClosed);
    window.addEventListener('beforeunload', event => job?.isDeleting && event.preventDefault());
}

export async function askToDelete({ prefix, filter }) {
    const own = job = { prefix, counting: new AbortController(), total: 0, deleted: 0 };
    render(byId('deletion-prefix'), keyText(prefix));
    byId('deletion-filter').hidden = filter === '';
    progress.hidden = true;
    show(own, 'Counting its keys…');
    dialog.showModal();
    try {
        await countKeys(own);
    } catch (error) {
        return show(own, `The keys cannot be counted: ${reasonOf(error)}. Nothing was deleted.`, { leave: 'Close' });
    }
    if (own.total === 0)
        return show(own, 'This folder has no keys.', { leave: 'Close' });
    const keys = counted(own.total, 'key');
    show(own, `It has ${keys}, including those in its subfolders. Deleting cannot be undone.`,
        { offer: `Delete ${keys}` });
}

async function countKeys(own) {
    for (let after = ''; after !== undefined;) {
        const query = { prefix: own.prefix, after, limit: largestAnswer, waitForAll: 1 };
        const { entries, next } = await list(query, own.counting.signal);
        [after, own.total] = [next, own.total + entries.length];
        show(own, `Counting its keys: ${count(own.total)} so far…`);
    }
}

async function deleteKeys(own) {
    [own.isDeleting, own.isStopped, progress.hidden] = [true, false, false];
    const soFar = () => `${count(own.deleted)} of ${counted(Math.max(own.total, own.deleted), 'key')}`;
    let after = '';
    try {
        while (after !== undefined && !own.isStopped) {
            show(own, `Deleting: ${soFar()}…`, { leave: 'Stop' });
            const { deleted, next } = await removePage(own.prefix, after);
            [after, own.deleted] = [next, own.deleted + deleted];
            listener.onProgress();
        }
        own.isDone = after === undefined;
        if (own.isDone)
            show(own, `Deleted ${counted(own.deleted, 'key')}.`, { leave: 'Close' });
        else
            show(own, `Stopped after deleting ${soFar()}.`, { offer: 'Delete the rest', leave: 'Close' });
    } catch (error) {
        own.deleted += error.problem?.deleted ?? 0;
        const doubt = error.mayHaveWritten ? ', and perhaps more' : '';
        show(own, `Deleted ${soFar()}${doubt}. Then a request failed: ${reasonOf(error)}.`,
            { offer: 'Delete the rest', leave: 'Close' });
        listener.onProgress();
    } finally {
        own.isDeleting = false;
    }
}

/** The page that the node is deleting cannot be called back. */
function stop() {
    job.isStopped = true;
    show(job, 'Stopping after the keys that are under way…', { leave: 'Stop' });
}

function onClosed() {
    // The event comes a moment late, when the dialog may be open for another job.
    if (dialog.open)
        return;
    const closed = job;
    job = null;
    closed.counting.abort();
    closed.isStopped = true;
    render(byId('deletion-status'));
    render(byId('deletion-prefix'));
    if (closed.isDone)
        listener.onDeleted(closed.prefix);
}

/** The focus is never put on the button that deletes, where a second Enter would land. */
function show(own, message, { offer = null, leave = 'Cancel' } = {}) {
    if (own !== job)
        return;
    render(byId('deletion-status'), message);
    progress.max = Math.max(own.isDone ? 0 : own.total, own.deleted, 1);
    progress.value = own.isDone ? progress.max : own.deleted;
    if (offer === null && document.activeElement === confirmButton)
        cancelButton.focus();
    confirmButton.hidden = offer === null;
    render(confirmButton, offer);
    render(cancelButton, leave);
}
