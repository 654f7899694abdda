// The API key of a secured node. It lives in this tab's sessionStorage, and leaves it only as an Authorization header.

import { render } from './dom.js';
import { endSession } from './session.js';

const byId = id => document.getElementById(id);
const input = byId('api-key');

/** A proxy may serve several rings from one origin, and none should be sent another's key. */
const slot = `api-key ${location.pathname}`;

/** Far above a generated key, and below any limit on headers: a 431 would not bring the prompt back. */
const maxLength = 512;

const storedKey = () => inStorage(storage => storage.getItem(slot));

let apiKey = storedKey();

/** The node wants a key, and the page has none that it takes. */
let isLocked = false;

export const hasApiKey = () => apiKey !== null;
export const needsApiKey = () => isLocked;

export function startAccess() {
    byId('unencrypted').hidden = isSecureContext;
    byId('sign-in').addEventListener('submit', event => {
        event.preventDefault();
        use(withoutWrapping(input.value));
    });
    byId('change-api-key').addEventListener('click', () => showPrompt(null));
    byId('keep-api-key').addEventListener('click', keepApiKey);
    byId('sign-in').addEventListener('keydown', event => {
        if (event.key === 'Escape' && !event.isComposing && !isLocked)
            keepApiKey();
    });
    byId('forget-api-key').addEventListener('click', forget);
    window.addEventListener('pagehide', () => hasApiKey() && suspend());
    hidePrompt();
}

function forget() {
    lock(null);
    // Also drops the editor's hidden edits.
    location.reload();
}

/**
 * The back/forward cache keeps a page whole, while a later page of the tab may forget or change the API key. So the
 * page goes there without a key, and takes the tab's present one when it returns.
 */
function suspend() {
    changeKey(null);
    window.addEventListener('pageshow', () => {
        const key = storedKey();
        if (key === null)
            forget();
        else
            changeKey(key);
    }, { once: true });
}

/** `fetch` with the key. A 401 brings up the prompt, unless it is a proxy's own login or concerns an earlier key. */
export async function fetchWithKey(url, request) {
    const sent = apiKey;
    const headers = { ...request.headers, ...(sent && { Authorization: `Bearer ${sent}` }) };
    const response = await fetch(url, { ...request, headers, cache: 'no-store' });
    const wantsKey = response.status === 401 && /^Bearer\b/i.test(response.headers.get('WWW-Authenticate'));
    if (wantsKey && sent === apiKey && !isLocked)
        lock(sent && 'The node does not accept this API key. It may be mistyped, expired or revoked.');
    return response;
}

/** Drops what comes along from a terminal or a chat: spaces, invisible characters, quotes and the header's name. */
const withoutWrapping = pasted => pasted.replace(/\p{Cf}/gu, '').trim()
    .replace(/^["'`“‘](.*)["'`”’]$/, '$1').replace(/^(Authorization:\s*)?Bearer\s/i, '').replace(/\s/g, '');

function faultOf(key) {
    const [odd] = key.match(/[^!-~]/u) ?? [];
    if (odd)
        return `An API key cannot contain ${JSON.stringify(odd)}. Copy it again.`;
    if (key.length > maxLength)
        return `The input has ${key.length} characters, too many for an API key. Copy it again.`;
    return key === '' ? 'Paste an API key first.' : null;
}

function use(key) {
    const fault = faultOf(key);
    if (fault)
        return showPrompt(fault);
    inStorage(storage => storage.setItem(slot, key));
    changeKey(key);
    hidePrompt();
    byId('change-api-key').focus();
}

function keepApiKey() {
    hidePrompt();
    byId('change-api-key').focus();
}

function lock(fault) {
    inStorage(storage => storage.removeItem(slot));
    changeKey(null);
    showPrompt(fault);
}

function changeKey(key) {
    [apiKey, isLocked] = [key, key === null];
    endSession();
}

/** The rest of the page is only hidden, so unsaved edits survive a change of the key. */
function showPrompt(fault) {
    document.body.classList.add('prompting');
    byId('keep-api-key').hidden = isLocked;
    render(byId('api-key-fault'), fault);
    input.focus();
    input.select();
}

function hidePrompt() {
    document.body.classList.remove('prompting');
    byId('access').hidden = !hasApiKey();
    input.value = '';
}

function inStorage(action) {
    try {
        return action(sessionStorage);
    } catch {
        // The browser blocks site data, so the key lasts only until the page is reloaded.
        return null;
    }
}
