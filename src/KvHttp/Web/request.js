// The form that tries a request, and its answer.

import { fetchWithKey, hasApiKey } from './access.js';
import { h, render } from './dom.js';
import { bytes, milliseconds } from './format.js';
import { lookUp, noteOnDeletion, questionFor } from './question.js';
import { mayWriteSome, onRights } from './rights.js';
import { newestOnly, onSessionEnd, untilSessionEnds } from './session.js';
import { readable } from './value.js';

const form = document.getElementById('request');
const status = document.getElementById('status');
const answer = document.getElementById('answer');
const earlier = document.getElementById('earlier');
const nextRequest = newestOnly();
const { condition, etag } = form.elements;
const invitation = status.textContent;
const notSent = 'was not sent';
const shownHeaders = ['ETag', 'Kv-Expires-At', 'Kv-Acks', 'Retry-After'];

/** Calls back with the key after each answer. */
export function onRequest(done) {
    condition.addEventListener('change', () => etag.disabled = condition.value !== 'match');
    form.addEventListener('submit', async event => {
        event.preventDefault();
        const request = read(event.submitter?.value ?? 'GET');
        const [signal, session] = [nextRequest(), untilSessionEnds()];
        clear(`${request.method}…`);
        const outcome = await confirmAndSend(request, signal);
        if (!signal.aborted && outcome !== notSent)
            done(request.key);
        // A newer request has taken the place of the response, but the fate of a write must not go unseen.
        if (signal.aborted && !session.aborted && request.method !== 'GET') {
            earlier.append(h('p', { class: 'note' },
                `The earlier ${request.method} of ${JSON.stringify(request.key)} ${outcome}.`));
        }
    });
    onSessionEnd(() => {
        etag.disabled = true;
        clear(invitation);
    });
    onRights(() => form.classList.toggle('locked', !mayWriteSome()));
}

function clear(message) {
    render(status, message);
    render(answer);
    render(earlier);
}

/** Returns what has become of the request, as the end of a sentence. */
async function confirmAndSend(request, signal) {
    const present = request.method === 'GET' ? null : await lookUp(request.key);
    if (signal.aborted)
        return notSent;
    const question = present && questionFor(request, present);
    if (question && !confirm(question)) {
        render(status, `${request.method} ${notSent}.`);
        return notSent;
    }
    return send(request, present, signal);
}

/** What the form says: options that are left empty, or mean nothing to the method, are left out. */
function read(method) {
    const textOf = name => form.elements.namedItem(name).value;
    const key = textOf('id');
    const options = new URLSearchParams({ id: key });
    for (const name of method === 'PUT' ? ['ack', 'from', 'ttl'] : ['ack', 'from']) {
        if (textOf(name) !== '')
            options.set(name, textOf(name) + (name === 'ttl' ? 'ms' : ''));
    }
    return {
        method,
        key,
        url: new URL(`v0/entity?${options}`, document.baseURI).href,
        headers: conditionHeaders(),
        expires: parseFloat(options.get('ttl')) > 0,
        body: method === 'PUT' ? textOf('value') : undefined,
    };
}

const conditionHeaders = () => ({
    absent: { 'If-None-Match': '*' },
    present: { 'If-Match': '*' },
    match: { 'If-Match': `"${etag.value.replace(/^W\/|"/g, '')}"` },
})[condition.value] ?? {};

/** Only a value that was read or written is a base for the next write: the ETag of a 412 names an unseen one. */
function rememberTag(request, response) {
    // A proxy that compresses the value marks its tag as weak, which If-Match would never accept.
    if (response.ok && request.method !== 'DELETE')
        etag.value = response.headers.get('ETag')?.replace(/^W\//, '') ?? '';
}

/** @param signal Does not abort the request, but keeps its response off the page. */
async function send(request, present, signal) {
    const began = performance.now();
    try {
        const { url, method, headers } = request;
        const response = await fetchWithKey(url, { method, headers, body: request.body });
        const body = await response.arrayBuffer();
        if (!signal.aborted) {
            const note = method === 'DELETE' && response.ok && noteOnDeletion(request.key, present);
            show(request, response, body, performance.now() - began, note);
            rememberTag(request, response);
        }
        return `got ${response.status} ${response.statusText}`;
    } catch {
        if (!signal.aborted)
            showSilence(request);
        return 'got no response, and may still take effect';
    }
}

function showSilence(request) {
    render(status, h('strong', null, 'No response'), ': the node is down, or the connection was lost.');
    render(answer,
        request.method !== 'GET' && h('p', null, 'The outcome is unknown: the write may still become visible.'),
        curl(request));
}

function show(request, response, body, took, note) {
    render(status,
        h('strong', { class: response.status < 400 ? null : 'bad' }, `${response.status} ${response.statusText}`),
        ` for ${request.method}, in ${milliseconds(took)}`);
    render(answer,
        note,
        h('dl', { class: 'facts' }, shownHeaders.map(name => response.headers.has(name)
            && h('div', null, h('dt', null, name), h('dd', null, response.headers.get(name))))),
        content(response, body),
        curl(request));
}

function content(response, body) {
    if (body.byteLength === 0)
        return response.status === 200 && h('p', null, 'The value is empty.');
    if (response.headers.get('Content-Type')?.split(';')[0] === 'application/problem+json')
        return problem(JSON.parse(new TextDecoder().decode(body)));
    const { isText, content: text, isWhole } = readable(body);
    return [
        h('pre', { tabindex: 0, role: 'group', 'aria-label': 'Value' }, text),
        h('p', { class: 'quiet' }, bytes(body.byteLength), isText ? '' : ', not text: shown in hexadecimal',
            isWhole ? '.' : '. Only the beginning is shown.'),
    ];
}

function problem({ detail, outcome }) {
    const meaning = {
        unknown: ' The outcome is unknown: the write may still become visible.',
        'not-applied': ' Nothing was written.',
    };
    return h('p', null, `${detail[0].toUpperCase()}${detail.slice(1)}.`, meaning[outcome]);
}

/** The line that does the same in a shell. */
function curl({ method, url, headers, body }) {
    const lines = Object.entries(headers).map(([name, value]) => ` -H ${quoted(`${name}: ${value}`)}`).join('');
    const access = hasApiKey() ? ' -H "Authorization: Bearer $KV_API_KEY"' : '';
    const data = body === undefined ? '' : ` --data-raw ${quoted(body)}`;
    return [
        h('p', { class: 'label', id: 'curl-label' }, 'The same request with curl'),
        h('pre', { class: 'curl', tabindex: 0, role: 'group', 'aria-labelledby': 'curl-label' },
            `curl -i${method === 'GET' ? '' : ` -X ${method}`}${access}${lines}${data} ${quoted(url)}`),
    ];
}

const quoted = text => `'${text.replaceAll('\'', '\'\\\'\'')}'`;
