// The key browser's list: one page of a prefix, read again whenever the watch reports a change.

import { render } from './dom.js';
import { followPrefix, pause, retryInterval, whileVisible } from './follow.js';
import { readPage } from './listing.js';
import { reasonOf } from './node.js';
import { highlightChanges, showCrumbs, showRows } from './rows.js';

const byId = id => document.getElementById(id);
const followPage = whileVisible();
const followChanges = whileVisible();

const watchStates = {
    connecting: 'Connecting…',
    live: 'Live: changes appear as they happen.',
    broken: 'Live updates are interrupted. Reconnecting; meanwhile the list refreshes every few seconds.',
    costly: 'This prefix is too large or busy to watch, so the list refreshes every few seconds.',
};

let place = null;

/** The prefix that was shown before. */
let left = '';

/** The page on the screen, with the trail that led to it: the cursor of each page up to this one. */
let page = null;

let watchState = 'connecting';
let failure = null;
let isOutdated = false;

export const shownPage = () => page;
export const outdate = () => isOutdated = true;

/** Begins anew. Requests for the earlier place are aborted, so their answers never arrive. */
export function browse(wanted, trail) {
    [left, page, failure] = [place?.prefix ?? '', null, null];
    byId('browser').hidden = byId('position').hidden = false;
    showPlace(wanted);
    turnTo(trail);
    followChanges(signal => {
        onState('connecting');
        return followPrefix(wanted.prefix, signal, { onState, onChange: outdate });
    });
}

/** For a place that differs only in its open key. */
export function showPlace(wanted) {
    place = wanted;
    showCrumbs(place);
    showPage();
}

export const turnTo = trail => followPage(signal => keepCurrent(trail, signal));

/** @param fault Why there is no list, or null. */
export function hideList(fault) {
    stop();
    page = null;
    byId('browser').hidden = byId('position').hidden = true;
    if (fault)
        byId('watch-state').className = 'bad';
    else
        byId('watch-state').removeAttribute('class');
    render(byId('watch-state'), fault);
}

/** A link leads to a heading, and what arrives afterwards above it must not push it off the screen. */
export function keepHeadingInView() {
    if (document.activeElement?.matches('#browse-title, #open-key'))
        document.activeElement.scrollIntoView();
}

function stop() {
    followPage(null);
    followChanges(null);
}

function onState(state) {
    // Keys that were deleted before a watch began, or during a reset, get no event.
    isOutdated ||= state !== watchState;
    watchState = state;
    showState();
}

/** Rests longer than a read takes, so that an open tab stays a light load even among large values or deleted keys. */
async function keepCurrent(trail, signal) {
    while (!signal.aborted) {
        const began = performance.now();
        await load(trail, signal);
        const took = performance.now() - began;
        await pause(failure ? retryInterval : Math.min(5 * took, took + 10_000));
        do
            await pause(200);
        while (!signal.aborted && !isOutdated && !(needsPolling() && performance.now() - began > retryInterval));
    }
}

/** Older nodes report an expiry minutes late, and any folder may hold nothing but keys that expire. */
const needsPolling = () => failure || watchState !== 'live' || page.rows.some(row => row.expiresAt || row.isFolder);

async function load(trail, signal) {
    isOutdated = false;
    try {
        const before = page;
        page = { ...await readPage(place, trail.at(-1), signal), trail };
        failure = null;
        showPage();
        if (before === null)
            keepHeadingInView();
        else if (before.trail === trail)
            highlightChanges(before.rows, page.rows);
    } catch (error) {
        if (signal.aborted)
            return;
        const reason = reasonOf(error);
        if ([400, 403, 414].includes(error.status)) {
            failure = `The node cannot list this prefix: ${reason}.`;
            page = null;
            stop();
        } else {
            failure = `${error.status ? 'The node cannot list keys' : 'Connection to the node lost'}: ${reason}. `
                + 'Retrying; the list may be out of date.';
        }
        showPage();
    }
    showState();
}

function showState() {
    byId('watch-state').className = failure ? 'bad' : watchState;
    render(byId('watch-state'), failure ?? watchStates[watchState]);
}

function showPage() {
    showRows(page?.rows ?? [], place, left);
    render(byId('no-keys'), page ? page.rows.length === 0 && whyEmpty() : !failure && 'Loading…');
    render(byId('page-number'), page && `Page ${page.trail.length}`);
    byId('pager').hidden = !page || (page.trail.length === 1 && page.next === undefined);
    // A disabled button would drop the focus.
    byId('previous').ariaDisabled = page?.trail.length === 1;
    byId('next').ariaDisabled = page?.next === undefined;
}

function whyEmpty() {
    if (page.trail.length > 1)
        return 'No more keys.';
    return place.prefix === '' ? 'The store is empty.' : 'No key begins with this prefix.';
}
