// Keeps the page up to date, and says when it cannot.

import { needsApiKey, onNewApiKey, startAccess } from './access.js';
import { h, render } from './dom.js';
import { count, rate, time } from './format.js';
import { reasons, verdict, warnings } from './health.js';
import { hints, pendingHints } from './hints.js';
import { keepHeadingInView } from './keylist.js';
import { startKeyBrowser } from './keys.js';
import { byZone } from './members.js';
import { moves } from './moves.js';
import { clusterReport, keyReport, reasonOf } from './node.js';
import { nodes } from './nodes.js';
import { replicas } from './replicas.js';
import { onRequest } from './request.js';
import { ring } from './ring.js';

const interval = 2000;
const linksPerZone = 3;
const byId = id => document.getElementById(id);

let report = null;
let key = null;
let partition = null;
let lostAt = null;

/** Refused reports are not polled, since the node counts each refusal. */
const forbidden = new Set();

async function refresh() {
    if (!forbidden.has('cluster'))
        await showCluster();
    if (key !== null && lostAt === null && !forbidden.has('replicas'))
        await showReplicas(key);
}

function refreshAll() {
    forbidden.clear();
    return refresh();
}

async function showCluster() {
    const isFirst = report === null;
    try {
        report = await clusterReport();
    } catch (error) {
        if (error.status === 403)
            hideCluster(reasonOf(error));
        else if (!needsApiKey())
            lost(reasonOf(error));
        return;
    }
    found();
    show();
    if (isFirst)
        keepHeadingInView();
}

function hideCluster(reason) {
    report = null;
    forbidden.add('cluster');
    found();
    document.body.classList.add('unmonitored');
    render(byId('place'));
    render(byId('summary'), `The node refused the ring's report: ${reason}.`);
}

async function showReplicas(asked) {
    let known = null;
    let shown;
    try {
        known = await keyReport(asked);
        shown = replicas(known);
    } catch (error) {
        if (error.status === 403 && asked === key)
            forbidden.add('replicas');
        shown = h('p', null, `The replicas cannot be shown: ${reasonOf(error)}.`);
    }
    if (asked !== key)
        return;
    render(byId('replicas'), shown);
    partition = known?.partition ?? null;
    if (report)
        render(byId('ring'), ring(report, partition));
}

function show() {
    forbidden.delete('cluster');
    document.body.classList.remove('unmonitored');
    render(byId('place'), `Seen from ${report.node} at ${time(report.time)}`);
    render(byId('summary'), verdict(report), moves(report));
    render(byId('reasons'), reasons(report));
    render(byId('warnings'), warnings(report));
    render(byId('figures'), figures(report.members));
    render(byId('ring'), ring(report, partition));
    showNodes();
    render(byId('hints'), hints(report));
}

function showNodes() {
    const opened = [...byId('nodes').querySelectorAll('details[open]')].map(details => details.dataset.name);
    render(byId('nodes'), nodes(report, opened));
}

function figures(members) {
    const last = members.map(member => member.report?.traffic.recent.at(-1)).filter(Boolean);
    const sum = (list, value) => list.reduce((total, item) => total + value(item), 0);
    const failed = sum(members.flatMap(member => member.report?.traffic.recent ?? []), sample => sample.errors);
    return [
        ['Requests', rate(sum(last, sample => sample.requests / sample.seconds))],
        ['Refused or failed, 10 min', count(failed)],
        ['Pending hints', count(pendingHints(members))],
    ].map(([name, value]) => h('div', null, h('dt', null, name), h('dd', null, value)));
}

function found() {
    lostAt = null;
    byId('notice').hidden = true;
    document.body.classList.remove('stale');
}

/** The text stays the same from try to try, so that a screen reader says it once. */
function lost(reason) {
    lostAt ??= Date.now();
    const others = byZone(report?.members ?? []).flatMap(([, members]) =>
        members.filter(member => member.report?.url && member.address !== report.node).slice(0, linksPerZone));
    render(byId('notice'),
        h('strong', null, 'This page has lost the connection to its node'), ` (${time(lostAt)}): ${reason}. `,
        report ? 'Showing the last known state. ' : '', 'Retrying every 2 seconds.',
        others.length > 0 && [' Other nodes: ', others.map((member, index) =>
            [index > 0 && ', ', h('a', { href: member.report.url }, member.report.url)]), '.']);
    byId('notice').hidden = false;
    document.body.classList.add('stale');
}

async function run() {
    for (;;) {
        if (!document.hidden)
            await refresh();
        await new Promise(resume => setTimeout(resume, interval));
    }
}

startAccess();
onNewApiKey(refreshAll);
startKeyBrowser();
onRequest(async sent => {
    key = sent;
    forbidden.delete('replicas');
    await showReplicas(key);
});
// An expanded row gets its card now. The event does not bubble, so it is captured.
byId('nodes').addEventListener('toggle', () => report && showNodes(), { capture: true });
document.addEventListener('visibilitychange', () => document.hidden || refreshAll());
await run();
