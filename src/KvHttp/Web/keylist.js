// The key browser's list: one page of a prefix, read again whenever the watch reports a change.

import { h, render } from './dom.js';
import { followPrefix, pause, retryInterval, whileVisible } from './follow.js';
import { readPage, trailToKey } from './listing.js';
import { reasonOf } from './node.js';
import { knowsRights, mayRead, mayWrite } from './rights.js';
import { highlightChanges, scrollToRow, showCrumbs, showRows } from './rows.js';
import { onTurnChange } from './turn.js';

const byId = id => document.getElementById(id);
const followPage = whileVisible();
const followChanges = whileVisible();

const watchStates = {
    connecting: 'Connecting…',
    live: 'Live: changes appear as they happen.',
    broken: 'Live updates are interrupted. Reconnecting; meanwhile the list refreshes every few seconds.',
    shared: 'Another window is live, so this list refreshes every few seconds.',
    costly: 'This prefix is too large or busy to watch, so the list refreshes every few seconds.',
};

let place = null;

/** The prefix that was shown before. */
let left = '';

/** The page on the screen, with the trail that led to it: the cursor of each page up to this one. */
let page = null;

/** Whether the node lists the place. Otherwise the rows are the API key's prefixes, or there are none. */
let isListed = false;

/** A list that is out of sight is not kept current: a tab that only shows the ring should not load the store. */
let isInSight = false;

let watchState = 'connecting';
let failure = null;
let isOutdated = false;

export const shownPage = () => page;
export const outdate = () => isOutdated = true;

new IntersectionObserver(entries => {
    isInSight = entries.at(-1).isIntersecting;
    watch();
}).observe(byId('browse-keys'));
onTurnChange(watch);

/**
 * Begins anew. Requests for the earlier place are aborted, so their answers never arrive.
 * @param trail Null for the page with the open key.
 */
export function browse(wanted, trail) {
    [left, page, failure, isListed] = [place?.prefix ?? '', null, null, mayRead(wanted.prefix)];
    byId('browser').hidden = byId('position').hidden = false;
    showPlace(wanted);
    turnTo(trail);
    watch();
    showState();
}

/** For a place with the same prefix. */
export function showPlace(wanted) {
    place = wanted;
    showCrumbs(place);
    showPage();
}

export const turnTo = trail => followPage(knowsRights() ? signal => keepCurrent(trail, signal) : null);

/** @param fault Why there is no list. */
export function hideList(fault) {
    stop(fault);
    byId('browser').hidden = byId('position').hidden = true;
}

/** What arrives above must push neither a link's heading off the screen, nor the form that is in use. */
export function keepFocusInView() {
    if (document.activeElement?.matches('#browse-title, #open-key'))
        document.activeElement.scrollIntoView();
    else if (document.activeElement?.matches('#browse *'))
        document.activeElement.scrollIntoView({ block: 'nearest' });
}

function stop(reason) {
    [page, failure, isListed] = [null, reason, false];
    followPage(null);
    watch();
    showPage();
    showState();
}

function watch() {
    followChanges(isListed && isInSight ? signal => {
        onState('connecting');
        return followPrefix(place.prefix, signal, { onState, onChange: outdate });
    } : null);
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
        trail = await load(trail, signal);
        const took = performance.now() - began;
        const isDue = () => isOutdated || (needsPolling() && performance.now() - began > retryInterval);
        await pause(failure ? retryInterval : Math.min(5 * took, took + 10_000));
        do
            await pause(200);
        while (!signal.aborted && !(isInSight && isDue()));
    }
}

const needsPolling = () => failure || (isListed && watchState !== 'live');

/** Returns the trail, once it is known. */
async function load(trail, signal) {
    isOutdated = false;
    try {
        trail ??= await trailToKey(place, signal);
        const read = await readPage(place, trail.at(-1), signal);
        if (!signal.aborted)
            showLoaded({ ...read, trail });
    } catch (error) {
        if (!signal.aborted)
            showFailure(error);
    }
    return trail;
}

function showLoaded(loaded) {
    const before = page;
    [page, failure] = [loaded, null];
    showPage();
    showState();
    if (before?.trail === page.trail)
        return highlightChanges(before.rows, page.rows);
    scrollToRow(place.key, left);
    if (before === null)
        keepFocusInView();
}

function showFailure(error) {
    const reason = reasonOf(error);
    if ([400, 403, 414].includes(error.status))
        return stop(`The node cannot list this prefix: ${reason}.`);
    failure = `${error.status ? 'The node cannot list keys' : 'Connection to the node lost'}: ${reason}. `
        + 'Retrying; the list may be out of date.';
    showPage();
    showState();
}

function showState() {
    const isLimited = page?.rows.length > 0 && 'This API key may read only the keys with these prefixes.';
    byId('watch-state').className = failure ? 'bad' : isListed ? watchState : '';
    render(byId('watch-state'), failure ?? (isListed ? watchStates[watchState] : isLimited));
}

function showPage() {
    showRows(page?.rows ?? [], place, left);
    render(byId('no-keys'), page ? page.rows.length === 0 && whyEmpty() : !failure && 'Loading…');
    render(byId('page-number'),
        page && (page.trail.some(cursor => cursor.isJump) ? 'A later page' : `Page ${page.trail.length}`));
    byId('pager').hidden = !page || (page.trail.length === 1 && page.next === undefined);
    // A disabled button would drop the focus.
    byId('previous').ariaDisabled = page?.trail.length === 1;
    byId('next').ariaDisabled = page?.next === undefined;
}

function whyEmpty() {
    if (page.next !== undefined)
        return 'No name has matched the filter so far. Choose Next to search on.';
    if (page.trail.length > 1)
        return 'No more keys.';
    if (place.filter !== '')
        return 'No name in this folder matches the filter.';
    if (!isListed)
        return `This API key may not read any key${place.prefix === '' ? '' : ' with this prefix'}.`;
    if (place.prefix !== '')
        return 'No key begins with this prefix.';
    return ['The store is empty.', mayWrite('') && [
        ' Choose ', h('strong', null, 'New key'), ' to create the first key, or load many with ',
        h('code', null, 'akka-kv import'), '. Slashes in a name, as in ', h('code', null, 'config/db/host'),
        ', make folders.',
    ]];
}
