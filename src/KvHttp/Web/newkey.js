// The dialog that creates a key. It never replaces a value, and keeps the name and text until the key is created.

import { clearForm, holdOpen, render } from './dom.js';
import { expiryFields } from './expiry.js';
import { failureOf } from './node.js';
import { newestOnly, onSessionEnd } from './session.js';
import { fitsKey, save } from './store.js';
import { keyText } from './value.js';

const byId = id => document.getElementById(id);
const dialog = byId('creation');
const form = dialog.querySelector('form');
const { keyName, keyValue } = form.elements;
const expiry = expiryFields(byId('creation-expiry'), { canKeep: false });
const nextCreation = newestOnly();

let folder = '';
let isWriting = false;

/** @param onCreated Gets the key. */
export function startNewKey(onCreated) {
    form.addEventListener('submit', async event => {
        event.preventDefault();
        if (isWriting)
            return;
        const [key, signal] = [wholeKey(), nextCreation()];
        setWriting(true);
        const fault = await create(key);
        if (signal.aborted)
            return;
        setWriting(false);
        if (fault)
            return show(fault);
        dialog.close();
        clearForm(form);
        onCreated(key);
    });
    form.addEventListener('input', () => show(null));
    form.addEventListener('keydown', event => {
        if (event.key === 'Enter' && (event.ctrlKey || event.metaKey))
            form.requestSubmit();
    });
    byId('cancel-creation').addEventListener('click', () => isWriting || dialog.close());
    holdOpen(dialog, () => isWriting);
    onSessionEnd(() => {
        folder = '';
        setWriting(false);
        show(null);
    });
    window.addEventListener('beforeunload', event => dialog.open && keyValue.value !== '' && event.preventDefault());
}

export function askForNewKey(within) {
    folder = within;
    // An expiry that was meant for another key would delete this one unnoticed.
    expiry.reset();
    show(null);
    dialog.showModal();
}

const wholeKey = () => folder + keyName.value;

/** Returns why the key was not created, or null. */
async function create(key) {
    if (!(key + keyValue.value).isWellFormed())
        return 'Not created: the text has half of a surrogate pair, which UTF-8 cannot hold.';
    if (!fitsKey(key))
        return 'Not created: a key has at most 1,024 bytes, including its folder. Choose a shorter name.';
    try {
        const created = await save(key, null, new TextEncoder().encode(keyValue.value), expiry.ttl());
        return created ? null : 'Not created: this key exists already, and keeps its value. Choose another name.';
    } catch (error) {
        return failureOf(error, 'Not created');
    }
}

/** Whatever were typed meanwhile would be lost with the dialog. */
function setWriting(value) {
    isWriting = keyName.readOnly = keyValue.readOnly = byId('create').ariaDisabled = value;
}

function show(fault) {
    render(byId('creation-folder'), keyText(folder));
    byId('creation-place').hidden = folder === '';
    render(byId('creation-key'), keyText(wholeKey()));
    render(byId('creation-fault'), fault);
}
