// The open key. Each write names the version that the user has seen, and only the user discards edits.

import { onNewApiKey } from './access.js';
import { h, render } from './dom.js';
import * as draft from './draft.js';
import { followKey, whileVisible } from './follow.js';
import { bytes, date } from './format.js';
import { reasonOf } from './node.js';
import { remove, save, writtenAt } from './store.js';
import { keyText, readable } from './value.js';

const byId = id => document.getElementById(id);
const form = byId('editor');
const follow = whileVisible();

/** Null = closed. */
let key = null;

/** The value that the edits start from; null while loading. After a deletion it keeps its bytes, to restore them. */
let base = null;

/** A different value that has arrived while there were edits. */
let theirs = null;

let isWriting = false;
let listener = null;

/** @param callbacks `onWritten()`, and `onClosed(key)`. */
export function startEditor(callbacks) {
    listener = callbacks;
    form.addEventListener('submit', event => {
        event.preventDefault();
        saveOver(base);
    });
    form.addEventListener('input', ({ target }) => target.name === 'view' ? warn(draft.switchView()) : say(null));
    form.addEventListener('keydown', event => {
        if (event.key === 'Escape' && !event.isComposing)
            close();
        else if (event.key === 'Enter' && (event.ctrlKey || event.metaKey) && base)
            saveOver(base);
    });
    byId('overwrite').addEventListener('click', () => saveOver(theirs));
    byId('discard').addEventListener('click', discard);
    byId('delete').addEventListener('click', deleteKey);
    byId('close').addEventListener('click', close);
    onNewApiKey(() => key !== null && !isWriting && follow(watch));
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

const isEdited = () => base !== null && !draft.equals(base.bytes);

function tryChangeTo(wanted) {
    if (isWriting || (isEdited() && !confirm('Discard your unsaved edits?')))
        return false;
    [key, base, theirs] = [wanted, null, null];
    form.reset();
    render(byId('value-lost'));
    render(byId('view-note'));
    say(null);
    show();
    follow(key === null ? null : watch);
    return true;
}

const watch = signal => followKey(key, signal, {
    onValue,
    onLost: (reason, isFinal) => {
        render(byId('value-lost'), `Cannot read this key from the node: ${reason}.`, !isFinal && ' Retrying.');
        if (base === null)
            render(byId('value-facts'));
    },
});

function onValue(value) {
    render(byId('value-lost'));
    if (base === null) {
        adopt(value, 'json');
    } else if (value.tag === base.tag) {
        theirs = null;
    } else if (!isEdited()) {
        adopt(value);
        say(value.tag === null ? 'The key was deleted or has expired.' : 'Updated: someone has changed the value.');
    } else if (value.tag !== null && draft.equals(value.bytes)) {
        // Usually a write of ours whose answer was lost.
        [base, theirs] = [value, null];
        say('Saved: the stored value matches your edits.');
    } else {
        theirs = value;
    }
    show();
}

function adopt(value, view) {
    [base, theirs] = [{ bytes: base?.bytes ?? new Uint8Array(), ...value }, null];
    draft.show(base.bytes, view);
}

function discard() {
    if (isWriting)
        return;
    adopt(theirs);
    say('Your edits were discarded.');
    show();
}

async function saveOver(replaced) {
    const [fault, edited] = [draft.fault(), draft.bytes()];
    if (fault)
        return warn(fault);
    if (replaced.tag !== null && !theirs && !isEdited())
        return answer('No changes to save.');
    await write({ doing: 'Saving…', done: 'Saved.', failed: 'Not saved' }, async () => {
        const tag = await save(key, replaced.tag, edited);
        return tag && { tag, bytes: edited };
    });
}

async function deleteKey() {
    if (isWriting || base.tag === null || !confirm(`Delete the key ${JSON.stringify(key)}?`))
        return;
    await write({ doing: 'Deleting…', done: 'Deleted.', failed: 'Not deleted' },
        async () => await remove(key, base.tag) && { ...base, tag: null });
}

/** Suspends the watch, which would report this write as somebody else's. `send` gives the new value, if it applies. */
async function write({ doing, done, failed }, send) {
    if (isWriting)
        return;
    isWriting = true;
    follow(null);
    say(doing);
    try {
        const written = await send();
        if (written) {
            [base, theirs] = [written, null];
            answer(done);
        } else {
            warn(`${failed}: the key has changed since you read it.`);
        }
    } catch (error) {
        const outcome = error.mayHaveWritten ? 'Not confirmed, but it may still take effect' : failed;
        warn(`${outcome}. The request to the node failed: ${reasonOf(error)}.`);
    } finally {
        isWriting = false;
        show();
        follow(watch);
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
    form.hidden = key === null;
    byId('editor-fields').disabled = base === null;
    byId('delete').ariaDisabled = base?.tag === null;
    render(byId('open-key'), keyText(key ?? ''));
    render(byId('value-facts'), base === null ? 'Loading…' : facts(base));
    if (!theirs && byId('conflict').contains(document.activeElement))
        form.elements.content.focus();
    byId('conflict').hidden = !theirs;
    render(byId('theirs'), theirs && conflict(theirs));
}

const facts = value => value.tag === null
    ? 'This key has no value now. Saving creates it again, without an expiry.'
    : `${bytes(value.bytes.length)} · written ${date(writtenAt(value.tag))} · version\u00a0${value.tag}`;

function conflict(value) {
    const headline = what => h('p', { role: 'alert' }, h('strong', null, what), ' Your edits are kept above.');
    if (value.tag === null)
        return headline('The key was deleted or has expired.');
    const { content, isWhole } = readable(value.bytes);
    return [
        headline('Someone else has changed the value.'),
        h('pre', { tabindex: 0, 'aria-label': 'Their value' }, content, !isWhole && '…'),
        h('p', { class: 'quiet' }, facts(value)),
    ];
}
