// Where the key browser is. The user's steps go into the URL, and the URL's steps onto the screen; neither writes.

import { onNewApiKey } from './access.js';
import { focusEditor, startEditor, tryOpen } from './editor.js';
import { browse, hideList, keepHeadingInView, outdate, shownPage, showPlace, turnTo } from './keylist.js';
import { start } from './listing.js';
import { linkTo, readLink } from './place.js';
import { focusOn, startRows } from './rows.js';

const byId = id => document.getElementById(id);
const prefixField = byId('browse').elements.prefix;
const title = document.title;

/** Null until the user browses, or follows a link. */
let place = null;

/** The cursor of each page up to the wanted one. It is kept with the history's entry, and is no part of a link. */
let trail = [start];

/** Sends no request unless the URL names a place. */
export function startKeyBrowser() {
    byId('browse').addEventListener('submit', event => {
        event.preventDefault();
        // A field drops line breaks, which a folder's name may have.
        const isUntouched = prefixField.value === place?.prefix.replace(/[\r\n]/g, '');
        enter({ prefix: isUntouched ? place.prefix : prefixField.value });
    });
    byId('flat').addEventListener('change', ({ target }) => enter({ isFlat: target.checked }));
    byId('previous').addEventListener('click', () => turn(page => page.trail.length > 1 && page.trail.slice(0, -1)));
    byId('next').addEventListener('click', () => turn(page => page.next && [...page.trail, page.next]));
    byId('to-browser').addEventListener('click', event => {
        // The link's own fragment would replace the place.
        event.preventDefault();
        reveal(byId('browse-title'));
    });
    startRows({ onKey: open, onFolder: prefix => enter({ prefix }) });
    startEditor({ onWritten: outdate, onClosed });
    onNewApiKey(browseAgain);
    window.addEventListener('popstate', () => followUrl(history.state === null));
    followUrl(true);
}

/** The open key stays open, with its edits. */
function enter(change) {
    [place, trail] = [{ key: null, isFlat: false, ...place, ...change }, [start]];
    showList();
    remember();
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
    place = { ...place, key };
    showPlace(place);
    remember();
}

function showList() {
    prefixField.value = place.prefix;
    byId('flat').checked = place.isFlat;
    browse(place, trail);
}

function browseAgain() {
    if (place === null)
        return;
    const wasShown = shownPage() !== null;
    browse(place, trail);
    if (!wasShown)
        revealPlace();
}

/** @param isLink False for Back and Forward, where the browser restores the scrolling itself. */
function followUrl(isLink) {
    const { place: wanted, fault } = readLink(location.hash);
    const [before, wasEditing] = [place, byId('editor').contains(document.activeElement)];
    // A step through the history cannot be refused, so the place with the unsaved edits is entered again.
    if (!tryOpen(wanted?.key ?? null))
        return remember();
    [place, trail] = [wanted, history.state?.trail ?? [start]];
    if (place === null) {
        leave(fault);
    } else {
        if (place.prefix === before?.prefix && place.isFlat === before.isFlat) {
            showPlace(place);
            turnTo(trail);
        } else {
            showList();
        }
        remember('replaceState');
        if (wasEditing && place.key === null)
            focusOn(before.key);
    }
    if (isLink && (place || fault))
        revealPlace();
}

function leave(fault) {
    if (byId('browser').contains(document.activeElement) || byId('position').contains(document.activeElement))
        byId('browse-title').focus({ preventScroll: true });
    hideList(fault);
    prefixField.value = '';
    document.title = title;
}

function remember(how = linkTo(place) === location.hash ? 'replaceState' : 'pushState') {
    history[how]({ trail }, '', linkTo(place));
    document.title = `${place.key ?? (place.prefix || 'Keys')} · ${title}`;
}

const revealPlace = () => reveal(byId(place?.key ? 'open-key' : 'browse-title'));

function reveal(heading) {
    heading.focus({ preventScroll: true });
    keepHeadingInView();
}
