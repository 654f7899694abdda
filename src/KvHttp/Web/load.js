// The busiest clients and keys, and the slow requests. Both name keys of any prefix, so only an admin gets them.
import { h, render } from './dom.js';
import { bytes, count, milliseconds, rate, shortened, time } from './format.js';
import { reasonOf, slowReport, topReport } from './node.js';
import { isAdmin, onRights } from './rights.js';
import { newestOnly, onSessionEnd } from './session.js';

/** A sample costs every node some time for each request, so most of the time none is taken. */
const pause = 8000;
const mostRows = 5;
const mostSlowRows = 10;
const steps =
    { admissionMs: 'admission', bodyMs: 'body', busyKeyMs: 'busy key', replicasMs: 'replicas', otherMs: 'other' };
const percent = new Intl.NumberFormat('en', { style: 'percent' });
const byId = id => document.getElementById(id);
const nextRefresh = newestOnly();
let timer;

export function startLoad() {
    onRights(refresh);
    onSessionEnd(hide);
    document.addEventListener('visibilitychange', refresh);
}

function hide() {
    clearTimeout(timer);
    byId('load').hidden = true;
    render(byId('busiest'));
    render(byId('slow'));
}

async function refresh() {
    const signal = nextRefresh();
    clearTimeout(timer);
    if (!isAdmin())
        return hide();
    if (document.hidden)
        return;
    if (byId('load').hidden)
        render(byId('busiest'), h('p', { class: 'quiet' }, 'Sampling the requests…'));
    byId('load').hidden = false;
    const mayRepeat = await Promise.all(
        [show('busiest', topReport, busiest, signal), show('slow', slowReport, slow, signal)]);
    if (!signal.aborted && mayRepeat.every(Boolean))
        timer = setTimeout(refresh, pause);
}

/** @returns False if the report is forbidden. It is then not polled, since the node counts each refusal. */
async function show(id, ask, view, signal) {
    try {
        render(byId(id), view(await ask(signal)));
        return true;
    } catch (error) {
        if (!signal.aborted)
            render(byId(id), h('p', null, `This report cannot be shown: ${reasonOf(error)}.`));
        return error.status !== 403;
    }
}

function busiest({ seconds, total, clients, keys, watches, missing }) {
    const load = row => [
        percent.format(row.work / total.work), rate(row.requests / seconds),
        `${bytes(Math.round(row.bytes / seconds))}/s`,
    ];
    const columns = ['Work', 'Requests', 'Data'];
    return [
        h('p', { class: 'quiet' }, `${clients.length > 0 ? 'From' : 'No requests in'} a sample of ${seconds} s.`),
        absent(missing),
        h('div', { class: 'columns' },
            table('Busiest clients', ['Client', ...columns], clients.slice(0, mostRows).map(row =>
                [clientOf(row), ...load(row)])),
            table('Busiest keys', ['Key', ...columns], keys.slice(0, mostRows).map(row =>
                [[row.kind !== 'key' && `${row.kind} `, keyOf(row.key)], ...load(row)])),
            table('Open watches', ['Client', 'Watches'], watches.slice(0, mostRows).map(row =>
                [clientOf(row), count(row.open)]))),
    ];
}

function slow({ nodes, requests }) {
    const rows = requests.slice(0, mostSlowRows).map(request => [
        time(request.at),
        [`${request.operation} `, request.key !== undefined && keyOf(request.key), h('span', { class: 'quiet' },
            `${bytes(request.bytes)}, ${request.status ?? 'cut off'}, on ${request.node}`,
            request.traceparent && `, traceparent ${request.traceparent}`)],
        clientOf(request), milliseconds(request.tookMs), spentOn(request),
    ]);
    return [
        absent(nodes.filter(node => node.reason)),
        table('The latest first; pbm kv slow shows more', ['Ended', 'Request', 'Client', 'Took', 'Spent on'], rows)
            || h('p', null, 'The nodes have recorded no slow request.'),
    ];
}

const spentOn = request => Object.entries(steps)
    .filter(([field]) => request.steps[field] > 0)
    .sort(([one], [other]) => request.steps[other] - request.steps[one])
    .map(([field, name]) => `${name} ${milliseconds(request.steps[field])}`
        + (field === 'replicasMs' && request.awaited.length > 0 ? ` (${request.awaited.join(', ')})` : ''))
    .join(', ');

const clientOf = ({ apiKey, address }) => apiKey ? `${apiKey} (${address})` : address;

const keyOf = key => h('code', { title: key }, h('bdi', null, key === '' ? '""' : shortened(key)));

const absent = nodes => nodes.map(({ node, reason }) => h('p', { class: 'note' }, `Without ${node}: ${reason}.`));

/** A narrow window scrolls the table, which the keyboard must be able to do too. */
const table = (caption, columns, rows) => rows.length > 0
    && h('div', { class: 'table', tabindex: 0, role: 'group', 'aria-label': caption }, h('table', null,
        h('caption', null, caption),
        h('thead', null, h('tr', null, columns.map(name => h('th', { scope: 'col' }, name)))),
        h('tbody', null, rows.map(cells => h('tr', null, cells.map(cell => h('td', null, cell)))))));
