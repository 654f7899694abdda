// The open key. Each write names the version that the user has seen, and only the user discards edits.

import { showConflict } from './conflict.js';
import { h, render } from './dom.js';
import * as draft from './draft.js';
import { expiryFields } from './expiry.js';
import { followKey, whileVisible } from './follow.js';
import { failureOf } from './node.js';
import { knowsRights, mayRead, mayWrite, onRights } from './rights.js';
import { onSessionEnd } from './session.js';
import { remove, save } from './store.js';
import { onTurnChange } from './turn.js';
import { factsOf, keyText } from './value.js';
import { isJson } from './views.js';

const byId = id => document.getElementById(id);
const form = byId('editor');
const expiry = expiryFields(byId('editor-expiry'), { canKeep: true });
const follow = whileVisible();

/** Null = closed. */
let key = null;

/** The value that the edits start from; null while loading. After a deletion it keeps its bytes, to restore them. */
let base = null;

/** A different value that has arrived while there were edits. */
let theirs = null;

/** `{ base, restore }`: edits from an earlier session, hidden until the present API key has read the key. */
let withheld = null;

let isWriting = false;
let listener = null;

/** @param callbacks `onWritten()`, and `onClosed(key)`. */
export function startEditor(callbacks) {
    listener = callbacks;
    form.addEventListener('submit', event => {
        event.preventDefault();
        saveEdits();
    });
    form.addEventListener('input', ({ target }) => target.name === 'view' ? warn(draft.switchView()) : onTyped());
    form.addEventListener('keydown', event => {
        if (event.key === 'Escape' && !event.isComposing)
            close();
        else if (event.key === 'Enter' && (event.ctrlKey || event.metaKey))
            saveEdits();
    });
    byId('overwrite').addEventListener('click', () => saveOver(theirs));
    byId('discard').addEventListener('click', discard);
    byId('delete').addEventListener('click', deleteKey);
    byId('close').addEventListener('click', close);
    onSessionEnd(() => {
        withhold();
        resume();
    });
    onRights(resume);
    onTurnChange(resume);
    window.addEventListener('beforeunload', event => isEdited() && event.preventDefault());
}

/** Null closes the editor. False if a write is under way, or the user keeps unsaved edits. */
export const tryOpen = wanted => wanted === key || tryChangeTo(wanted);

export function focusEditor() {
    byId('open-key').focus({ preventScroll: true });
    form.scrollIntoView({ block: 'nearest' });
}

function close() {
    const closed = key;
    if (tryChangeTo(null))
        listener.onClosed(closed);
}

const isValueEdited = () => base !== null && !draft.equals(base.bytes);
const isEdited = () => withheld !== null || isValueEdited() || expiry.ttl() !== null;

function tryChangeTo(wanted) {
    if (isWriting || (isEdited() && !confirm('Discard your unsaved edits?')))
        return false;
    [key, base, theirs, withheld] = [wanted, null, null, null];
    form.reset();
    expiry.reset();
    draft.clear();
    say(null);
    resume();
    return true;
}

/** Takes the value off the page. Edits are made of it, so they go too, but are not lost. */
function withhold() {
    if (isValueEdited())
        withheld = { base, restore: draft.setAside() };
    [base, theirs] = [null, null];
    draft.clear();
    say(withheld && 'Your unsaved edits are hidden until an API key has read this key.');
}

/** Shows the open key as far as the API key allows, and follows it unless a write is under way. */
function resume() {
    const isReadable = key !== null && mayRead(key);
    follow(isReadable && !isWriting ? watch : null);
    render(byId('value-lost'));
    if (key !== null && !isReadable && knowsRights())
        onLost('the API key may not read this key', true);
    show();
}

const watch = signal => followKey(key, signal, { onValue, onLost });

function onLost(reason, isFinal) {
    if (isFinal)
        withhold();
    render(byId('value-lost'), `Cannot read this key from the node: ${reason}.`, !isFinal && ' Retrying.');
    show();
}

function onValue(value) {
    render(byId('value-lost'));
    if (withheld) {
        withheld.restore();
        [base, withheld] = [withheld.base, null];
        onTyped();
    }
    if (base === null) {
        adopt(value, 'json');
    } else if (value.tag === base.tag) {
        theirs = null;
    } else if (!isValueEdited()) {
        adopt(value);
        sayOfChange(
            value.tag === null ? 'The key was deleted or has expired.' : 'Updated: someone has changed the value.');
    } else if (value.tag !== null && draft.equals(value.bytes)) {
        // A write of ours whose answer was lost, or somebody else's with another expiry: the page cannot tell.
        [base, theirs] = [value, null];
        sayOfChange('The stored value now matches your edits.');
    } else {
        theirs = value;
    }
    show();
}

const sayOfChange = change => say([change, expiry.ttl() !== null && ' Save to set the expiry that you have chosen.']);

function adopt(value, view) {
    [base, theirs] = [{ bytes: base?.bytes ?? new Uint8Array(), ...value }, null];
    draft.show(base.bytes, view);
}

const onTyped = () => isWriting || say(isEdited() && 'You have unsaved edits.');

function discard() {
    if (isWriting)
        return;
    adopt(theirs);
    expiry.reset();
    say('Your edits were discarded.');
    show();
}

/** Creating a deleted key again overwrites nothing, so it needs no "Save mine anyway". */
const saveEdits = () => saveOver(theirs?.tag === null ? theirs : base);

async function saveOver(replaced) {
    if (isWriting || base === null || !mayWrite(key) || !form.reportValidity())
        return;
    const [fault, edited, ttl] = [draft.fault(), draft.bytes(), expiry.ttl()];
    const hadExpiry = base.expiresAt !== undefined;
    if (fault)
        return warn(fault);
    if (replaced.tag !== null && !theirs && !isEdited())
        return answer('No changes to save.');
    if (isJson(base.bytes) && !isJson(edited) && !confirm('The value was JSON, and now it is not. Save it anyway?'))
        return warn('Not saved: the value is no longer JSON.');
    await write({ doing: 'Saving…', failed: 'Not saved' }, () => save(key, replaced.tag, edited, ttl), written => {
        if (expiry.ttl() === ttl)
            expiry.reset();
        return [
            isEdited() ? 'Saved, but not what you have typed since. You have unsaved edits.' : 'Saved.',
            hadExpiry && written.expiresAt === undefined && ' The key will no longer expire.',
        ];
    });
}

async function deleteKey() {
    if (isWriting || base.tag === null || !confirm(`Delete the key ${JSON.stringify(key)}?`))
        return;
    const { tag, bytes } = base;
    await write({ doing: 'Deleting…', failed: 'Not deleted' },
        async () => await remove(key, tag) && { tag: null, bytes }, () => 'Deleted.');
}

/**
 * Suspends the watch, which would report this write as somebody else's.
 * @param send Gives the new value, if the write applies.
 * @param conclude Gets that value, and returns what to tell the user.
 */
async function write({ doing, failed }, send, conclude) {
    isWriting = true;
    follow(null);
    say(doing);
    try {
        const written = await send();
        if (!written) {
            warn(`${failed}: the key has changed since you read it.`);
        } else if (base !== null) {
            // Otherwise the session has ended meanwhile, and the next one must read the value itself.
            [base, theirs] = [written, null];
            answer(conclude(written));
        }
    } catch (error) {
        warn(failureOf(error, failed));
    } finally {
        isWriting = false;
        resume();
        listener.onWritten();
    }
}

const say = message => render(byId('editor-status'), message);
const warn = message => answer(message && h('span', { class: 'bad' }, message));

/** The result of the user's own action must not be below the edge of a small screen. */
function answer(message) {
    say(message);
    if (message)
        byId('editor-status').scrollIntoView({ block: 'nearest' });
}

function show() {
    const isLocked = key === null || !mayWrite(key);
    form.hidden = key === null;
    form.classList.toggle('locked', isLocked);
    draft.lock(isLocked);
    byId('editor-fields').disabled = base === null;
    byId('delete').ariaDisabled = base?.tag === null;
    render(byId('open-key'), keyText(key ?? ''));
    render(byId('value-facts'), base ? facts(isLocked) : !byId('value-lost').hasChildNodes() && 'Loading…');
    if (!theirs && byId('conflict').contains(document.activeElement))
        form.elements.content.focus();
    showConflict(base, theirs);
}

function facts(isLocked) {
    if (base.tag !== null)
        return factsOf(base);
    if (theirs)
        return 'This key had no value when you began to edit it.';
    return ['This key has no value now.', !isLocked && ' Saving creates it, without an expiry unless you choose one.'];
}
