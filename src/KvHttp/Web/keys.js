// The key browser's list: one page of a prefix, read again whenever the watch reports a change.

import { onNewApiKey } from './access.js';
import { h, render } from './dom.js';
import { open, openKey, startEditor } from './editor.js';
import { followPrefix, pause, retryInterval, whileVisible } from './follow.js';
import { date } from './format.js';
import { reasonOf } from './node.js';
import { list, writtenAt } from './store.js';
import { keyText } from './value.js';

const pageSize = 15;
const byId = id => document.getElementById(id);
const followPage = whileVisible();
const followChanges = whileVisible();

const watchStates = {
    connecting: 'Connecting…',
    live: 'Live: changes appear as they happen.',
    broken: 'Live updates are interrupted. Reconnecting; meanwhile the list refreshes every few seconds.',
    costly: 'This prefix is too large or busy to watch, so the list refreshes every few seconds.',
};

let prefix = '';

/** The `after` of each page up to the wanted one. */
let trail = [];

/** The page on the screen, with the trail that led to it. */
let page = null;

let watchState = 'connecting';
let failure = null;
let isOutdated = false;

/** Sends no request until the user browses. */
export function startKeyBrowser() {
    byId('browse').addEventListener('submit', event => {
        event.preventDefault();
        browse(event.target.elements.prefix.value);
    });
    byId('previous').addEventListener('click', () => page?.trail.length > 1 && turnTo(page.trail.slice(0, -1)));
    byId('next').addEventListener('click', () => page?.next !== undefined && turnTo([...page.trail, page.next]));
    byId('keys').addEventListener('keydown', moveFocus);
    byId('keys').addEventListener('click', event => {
        const row = event.target.closest('button');
        if (row) {
            open(row.value);
            showPage();
        }
    });
    onNewApiKey(() => trail.length > 0 && browse(prefix));
    startEditor({
        onWritten: () => isOutdated = true,
        onClosed: key => {
            showPage();
            focusOn(key);
        },
    });
}

function browse(typed) {
    [prefix, page, failure] = [typed, null, null];
    byId('browser').hidden = false;
    showPage();
    turnTo(['']);
    followChanges(signal => {
        onState('connecting');
        return followPrefix(prefix, signal, { onState, onChange: () => isOutdated = true });
    });
}

function onState(state) {
    // Keys that were deleted before a watch began, or during a reset, get no event.
    isOutdated ||= state !== watchState;
    watchState = state;
    showState();
}

function turnTo(wanted) {
    trail = wanted;
    followPage(keepCurrent);
}

/** Rests much longer than a read takes, so that an open tab stays a light load even if the values are large. */
async function keepCurrent(signal) {
    while (!signal.aborted) {
        const began = performance.now();
        await load(signal);
        await pause(failure ? retryInterval : Math.min(5 * (performance.now() - began), 10_000));
        do
            await pause(200);
        while (!signal.aborted && !isOutdated && !(needsPolling() && performance.now() - began > retryInterval));
    }
}

/** A watch reports an expiry only minutes later. */
const needsPolling = () => failure || watchState !== 'live' || page.entries.some(entry => entry.expiresAt);

async function load(signal) {
    isOutdated = false;
    try {
        const before = page;
        page = { ...await list(prefix, trail.at(-1), pageSize, signal), trail };
        failure = null;
        showPage();
        if (before?.trail === trail)
            highlightChangesSince(before);
    } catch (error) {
        if (signal.aborted)
            return;
        const reason = reasonOf(error);
        if ([400, 403, 414].includes(error.status)) {
            failure = `The node cannot list this prefix: ${reason}.`;
            page = null;
            showPage();
            followPage(null);
            followChanges(null);
        } else {
            failure = `${error.status ? 'The node cannot list keys' : 'Connection to the node lost'}: ${reason}. `
                + 'Retrying; the list may be out of date.';
        }
    }
    showState();
}

function showState() {
    byId('watch-state').className = failure ? 'bad' : watchState;
    render(byId('watch-state'), failure ?? watchStates[watchState]);
}

function showPage() {
    const focused = rows().find(row => row === document.activeElement)?.value;
    const entries = page?.entries ?? [];
    const tabStop = entries.find(entry => entry.key === (focused ?? openKey())) ?? entries[0];
    render(byId('keys'), entries.map(entry => row(entry, entry === tabStop)));
    render(byId('no-keys'), page?.entries.length === 0 && whyEmpty());
    render(byId('page-number'), page && `Page ${page.trail.length}`);
    byId('pager').hidden = !page || (page.trail.length === 1 && page.next === undefined);
    // A disabled button would drop the focus.
    byId('previous').ariaDisabled = page?.trail.length === 1;
    byId('next').ariaDisabled = page?.next === undefined;
    // Rows are reused by position, but the focus belongs to a key.
    if (focused !== undefined)
        focusOn(focused, { preventScroll: true });
}

const row = ({ key, version, expiresAt }, isTabStop) => h('li', null,
    h('button', { value: key, tabindex: isTabStop ? 0 : -1, 'aria-current': key === openKey() && 'true' },
        h('span', { class: 'key' }, keyText(key)),
        h('span', { class: 'quiet' }, expiresAt ? `expires ${date(expiresAt)}` : date(writtenAt(version)))));

function whyEmpty() {
    if (page.next !== undefined)
        return 'This page has only deleted keys. More may follow on the next one.';
    if (page.trail.length > 1)
        return 'No more keys.';
    return prefix === '' ? 'The store is empty.' : 'No key begins with this prefix.';
}

function highlightChangesSince(before) {
    const known = new Set(before.entries.map(entry => entry.version));
    rows().filter((_, index) => !known.has(page.entries[index].version))
        .forEach(row => row.animate([{ background: 'var(--changed)', offset: 0 }], 2000));
}

const rows = () => [...byId('keys').querySelectorAll('button')];

const focusOn = (key, options) =>
    (rows().find(row => row.value === key) ?? rows()[0] ?? byId('browse').elements.prefix).focus(options);

function moveFocus(event) {
    const all = rows();
    const at = all.indexOf(event.target);
    const wanted = { ArrowUp: at - 1, ArrowDown: at + 1, Home: 0, End: all.length - 1 }[event.key];
    if (wanted === undefined)
        return;
    event.preventDefault();
    all[wanted]?.focus();
    showPage();
}
