// The editor's text area and its choice of view: bytes go in, and the edited bytes come out.

import { forgetUndo, render } from './dom.js';
import { views } from './views.js';

const { content, view: choice } = document.getElementById('editor').elements;
const lockNote = 'Read-only: this API key may not write this key.';

/** The bytes that were last put into the text area, and their view. */
let shown = null;

let isLocked = false;

/** Uses the first view that fits, beginning with the preferred one. */
export function show(bytes, preferred = choice.value) {
    [preferred, 'text', 'hex'].some(name => tryShow(bytes, name));
}

/** Whether the API key may only read the value. */
export function lock(value) {
    isLocked = value;
    content.readOnly = isLocked || !shown?.view.encode;
    render(document.getElementById('view-note'), shown && (isLocked ? lockNote : shown.view.note));
}

export function clear() {
    [shown, content.value] = [null, ''];
    forgetUndo(content);
    lock(isLocked);
}

/** Clears the text area, and returns a function that puts its text back, edits included. */
export function setAside() {
    const [kept, text] = [shown, content.value];
    clear();
    return () => {
        [shown, content.value, choice.value] = [kept, text, kept.name];
        lock(isLocked);
    };
}

/** Null while the hex digits are incomplete. */
export const bytes = () => content.value === shown.view.text ? shown.bytes : shown.view.encode(content.value);

/** Why the text cannot be saved, if so. */
export const fault = () => shown.view.fault?.(content.value);

export function equals(other) {
    const own = bytes();
    return own?.length === other.length && own.every((byte, index) => byte === other[index]);
}

/** Carries the edits over to the chosen view. If that is impossible, takes the choice back and returns the reason. */
export function switchView() {
    const [wanted, edited] = [choice.value, bytes()];
    if (edited !== null && tryShow(edited, wanted))
        return null;
    choice.value = shown.name;
    return edited === null ? fault() : `The value is not ${wanted === 'json' ? 'JSON' : 'printable UTF-8 text'}.`;
}

function tryShow(bytes, name) {
    const view = views[name](bytes, content.clientWidth < 460 ? 8 : 16);
    if (view === null)
        return false;
    shown = { bytes, name, view };
    const { selectionStart, scrollTop } = content;
    content.value = view.text;
    content.setSelectionRange(selectionStart, selectionStart);
    content.scrollTop = scrollTop;
    choice.value = name;
    lock(isLocked);
    return true;
}
