// Where the key browser is. The user's steps go into the URL, and the URL's steps onto the screen; neither writes.

import { askToDelete, startFolderDeletion } from './deletion.js';
import { focusEditor, startEditor, tryOpen } from './editor.js';
import { browse, hideList, keepFocusInView, outdate, shownPage, showPlace, turnTo } from './keylist.js';
import { start } from './listing.js';
import { askForNewKey, startNewKey } from './newkey.js';
import { linkTo, parentOf, readLink, root } from './place.js';
import { mayWrite, onRights } from './rights.js';
import { focusOn, startRows } from './rows.js';
import { onSessionEnd } from './session.js';

const byId = id => document.getElementById(id);
const prefixField = byId('browse').elements.prefix;
const title = document.title;

/** The filter waits this many milliseconds for the next keystroke. */
const typingPause = 200;

/** Null while the URL has a damaged link. */
let place = null;

/**
 * The cursor of each page up to the wanted one; null for the page with the open key. It is kept with the history's
 * entry, and is no part of a link.
 */
let trail = null;

export function startKeyBrowser() {
    startControls();
    startRows({ onKey: open, onFolder: enterFolder });
    startEditor({ onWritten: outdate, onClosed });
    startNewKey(onCreated);
    startFolderDeletion({ onProgress: outdate, onDeleted });
    onSessionEnd(() => place && showList());
    onRights(onNewRights);
    window.addEventListener('popstate', () => followUrl(history.state === null));
    followUrl(true);
}

function startControls() {
    byId('browse').addEventListener('submit', event => {
        event.preventDefault();
        // A field drops line breaks, which a folder's name may have.
        const isUntouched = prefixField.value === place?.prefix.replace(/[\r\n]/g, '');
        enterFolder(isUntouched ? place.prefix : prefixField.value);
    });
    byId('flat').addEventListener('change', ({ target }) => enter({ isFlat: target.checked }));
    let typing;
    byId('filter').addEventListener('input', () => {
        clearTimeout(typing);
        typing = setTimeout(applyFilter, typingPause);
    });
    byId('previous').addEventListener('click', () => turn(page => page.trail.length > 1 && page.trail.slice(0, -1)));
    byId('next').addEventListener('click', () => turn(page => page.next && [...page.trail, page.next]));
    byId('new-key').addEventListener('click', () => askForNewKey(folderOfNewKey()));
    byId('delete-folder').addEventListener('click', () => askToDelete(place));
    byId('to-browser').addEventListener('click', event => {
        // The link's own fragment would replace the place.
        event.preventDefault();
        reveal(byId('browse-title'));
    });
}

const enterFolder = prefix => enter({ prefix, filter: '' });

/** The open key stays open, with its edits. */
function enter(change) {
    [place, trail] = [{ ...root, ...place, ...change }, [start]];
    showList();
    remember();
}

function applyFilter() {
    const filter = byId('filter').value;
    if (place === null || filter === place.filter)
        return;
    [place, trail] = [{ ...place, filter }, [start]];
    showPlace(place);
    turnTo(trail);
    remember('replaceState');
}

function turn(trailFrom) {
    const wanted = shownPage() && trailFrom(shownPage());
    if (!wanted)
        return;
    trail = wanted;
    turnTo(trail);
    remember();
}

function open(key) {
    if (!tryOpen(key))
        return;
    focusEditor();
    showKey(key);
}

function onClosed(key) {
    focusOn(key);
    showKey(null);
}

function showKey(key) {
    trail ??= shownPage()?.trail ?? null;
    place = { ...place, key };
    showPlace(place);
    remember();
}

/** A prefix such as `config/d` is a search within `config/`, unless it is all that the API key may write. */
const folderOfNewKey = () => mayWrite(parentOf(place.prefix)) ? parentOf(place.prefix) : place.prefix;

function onCreated(key) {
    outdate();
    if (!tryOpen(key))
        return;
    const prefix = mayWrite(parentOf(key)) ? parentOf(key) : place.prefix;
    [place, trail] = [{ ...place, prefix, key, filter: '' }, null];
    showList();
    remember();
    focusEditor();
}

function onDeleted(folder) {
    if (place?.prefix !== folder)
        return;
    enterFolder(parentOf(folder.slice(0, -1)));
    focusOn(null);
}

function showList() {
    prefixField.value = place.prefix;
    byId('flat').checked = place.isFlat;
    byId('filter').value = place.filter;
    byId('new-key').hidden = !mayWrite(place.prefix);
    // Deleting the prefix `conf` would take `config/` and `conference/` along.
    byId('delete-folder').hidden = !mayWrite(place.prefix) || !place.prefix.endsWith('/');
    browse(place, trail);
}

/** After signing in, the link that led here is followed to its end. */
function onNewRights() {
    if (place === null)
        return;
    showList();
    if (readLink(location.hash).place && document.activeElement === byId('change-api-key'))
        revealPlace();
}

/** @param isLink False for Back and Forward, where the browser restores the scrolling itself. */
function followUrl(isLink) {
    const { place: linked, fault } = readLink(location.hash);
    const [before, wasEditing] = [place, byId('editor').contains(document.activeElement)];
    // A step through the history cannot be refused, so the place with the unsaved edits is entered again.
    if (!tryOpen(linked?.key ?? null))
        return remember();
    [place, trail] = [fault ? null : linked ?? root, history.state?.trail ?? null];
    if (fault) {
        hideList(fault);
        prefixField.value = '';
    } else if (['prefix', 'isFlat', 'filter'].every(name => place[name] === before?.[name])) {
        showPlace(place);
        turnTo(trail);
    } else {
        showList();
    }
    if (linked)
        remember('replaceState');
    else
        document.title = title;
    if (wasEditing && place?.key === null)
        focusOn(before.key);
    if (fault || (isLink && linked))
        revealPlace();
}

function remember(how = linkTo(place) === location.hash ? 'replaceState' : 'pushState') {
    history[how]({ trail }, '', linkTo(place));
    document.title = `${place.key ?? (place.prefix || 'Keys')} · ${title}`;
}

const revealPlace = () => reveal(byId(place?.key ? 'open-key' : 'browse-title'));

function reveal(heading) {
    heading.focus({ preventScroll: true });
    keepFocusInView();
}
