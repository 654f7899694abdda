// One page of the key browser, from as many of the node's pages as it takes. A row is an entry, or `{ key, isFolder }`.
// A cursor is `{ after, folder, isPlain }`: where to go on, the last folder shown, and whether to ask without folders.

import { fitsKey, list } from './store.js';

const pageSize = 15;

/** A page that has something to show waits for only this many answers in a row that add nothing. */
const maxEmptyAnswers = 4;

const lastCharacter = '\u{10ffff}';
const utf8 = new TextEncoder();

export const start = { after: '' };

/** `{ rows, next }`; there are no rows only if nothing follows the cursor. */
export async function readPage(place, cursor, signal) {
    const rows = [];
    let next = cursor;
    let emptyAnswers = 0;
    while (next !== undefined && rows.length <= pageSize && emptyAnswers < maxEmptyAnswers) {
        const delimiter = !place.isFlat && !next.isPlain && { delimiter: '/' };
        const answer = await list({ prefix: place.prefix, after: next.after, ...delimiter }, signal);
        const added = rowsOf(place, answer).filter(row => row.key !== next.folder);
        rows.push(...added);
        emptyAnswers = added.length === 0 && rows.length > 0 ? emptyAnswers + 1 : 0;
        next = cursorAfter(place, answer, added.findLast(row => row.isFolder)?.key ?? next.folder);
    }
    if (rows.length <= pageSize)
        return { rows, next };
    const { key, isFolder } = rows[pageSize - 1];
    return { rows: rows.slice(0, pageSize), next: isFolder ? behind(key, key) : { after: key } };
}

/** Behind a load balancer any answer may come from an earlier release, which lists keys in place of their folders. */
function rowsOf(place, { entries, folders = [] }) {
    const keys = entries.filter(entry => folderOf(place, entry.key) === null);
    const allFolders = new Set([...folders, ...entries.map(entry => folderOf(place, entry.key))]);
    allFolders.delete(null);
    return [...keys, ...[...allFolders].map(key => ({ key, isFolder: true }))].sort(byBytes);
}

function cursorAfter(place, { next, folders }, folder) {
    if (next === undefined)
        return undefined;
    const stoppedIn = folders === undefined ? folderOf(place, next) : null;
    if (stoppedIn === folder)
        return behind(folder, next);
    // Among a folder's deleted keys, only a plain listing means the same by `after` on every release.
    return { after: next, folder, isPlain: stoppedIn !== null };
}

/** Skips a folder's keys on every release. The few that it may leave are known by `folder`. */
function behind(folder, reached) {
    const end = folder + lastCharacter;
    return { after: fitsKey(end) && !reached.startsWith(end) ? end : reached, folder };
}

/** The folder that stands for a key in this place, or null if the key is shown itself. */
function folderOf({ prefix, isFlat }, key) {
    const slash = isFlat ? -1 : key.indexOf('/', prefix.length);
    return slash < 0 ? null : key.slice(0, slash + 1);
}

/** The node's order, which cursors rely on. JavaScript's own differs beyond U+FFFF. */
function byBytes(one, other) {
    const [left, right] = [utf8.encode(one.key), utf8.encode(other.key)];
    const at = left.findIndex((byte, index) => byte !== right[index]);
    return at < 0 ? left.length - right.length : left[at] - (right[at] ?? -1);
}
