// Keeps the page up to date, and says when it cannot.

import { needsApiKey, startAccess } from './access.js';
import { h, render } from './dom.js';
import { figures } from './figures.js';
import { time } from './format.js';
import { lastVerdict, reasons, verdict, warnings } from './health.js';
import { hints } from './hints.js';
import { keepFocusInView } from './keylist.js';
import { startKeyBrowser } from './keys.js';
import { startLoad } from './load.js';
import { byZone } from './members.js';
import { moves } from './moves.js';
import { clusterReport, keyReport, reasonOf } from './node.js';
import { nodes } from './nodes.js';
import { replicas } from './replicas.js';
import { onRequest } from './request.js';
import { mayMonitor, refreshRights } from './rights.js';
import { ring } from './ring.js';
import { newestOnly, onSessionEnd } from './session.js';
import { startTurns } from './turn.js';

const interval = 2000;
const linksPerZone = 3;
const byId = id => document.getElementById(id);
const replicasInvitation = byId('replicas').textContent;
const [nextRefresh, nextReplicas] = [newestOnly(), newestOnly()];

let report = null;
let key = null;
let partition = null;
let lostAt = null;

/** Refused reports are not polled, since the node counts each refusal. */
const forbidden = new Set();

async function refresh() {
    const signal = nextRefresh();
    try {
        await refreshRights(signal);
        if (signal.aborted)
            return;
        await showCluster(signal);
        found();
    } catch (error) {
        const reason = reasonOf(error);
        if (!needsApiKey() && !signal.aborted)
            lost(reason);
        return;
    }
    if (key !== null && !forbidden.has('replicas'))
        await showReplicas();
}

function refreshAll() {
    forbidden.clear();
    return refresh();
}

function forget() {
    [key, partition] = [null, null];
    render(byId('replicas'), h('p', { class: 'quiet' }, replicasInvitation));
    hideCluster(null);
    found();
}

async function showCluster(signal) {
    if (!mayMonitor())
        return hideCluster('The state of the ring needs an API key with the role monitor.');
    if (forbidden.has('cluster'))
        return;
    const isFirst = report === null;
    try {
        report = await clusterReport(signal);
    } catch (error) {
        if (error.status !== 403)
            throw error;
        forbidden.add('cluster');
        return hideCluster(`The node refused the ring's report: ${reasonOf(error)}.`);
    }
    show();
    if (isFirst)
        keepFocusInView();
}

function hideCluster(why) {
    report = null;
    document.body.classList.add('unmonitored');
    for (const id of ['place', 'reasons', 'warnings', 'figures', 'ring', 'nodes', 'hints'])
        render(byId(id));
    render(byId('summary'), why);
}

async function showReplicas() {
    const signal = nextReplicas();
    let known = null;
    let shown;
    try {
        known = await keyReport(key, signal);
        shown = replicas(known);
    } catch (error) {
        if (error.status === 403 && !signal.aborted)
            forbidden.add('replicas');
        shown = h('p', null, `The replicas cannot be shown: ${reasonOf(error)}.`);
    }
    if (signal.aborted)
        return;
    render(byId('replicas'), shown);
    partition = known?.partition ?? null;
    if (report)
        render(byId('ring'), ring(report, partition));
}

function show() {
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

function found() {
    lostAt = null;
    render(byId('notice'));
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
    if (report)
        render(byId('summary'), lastVerdict(report));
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
startTurns();
onSessionEnd(() => {
    forget();
    refreshAll();
});
startKeyBrowser();
startLoad();
onRequest(sent => {
    key = sent;
    forbidden.delete('replicas');
    return showReplicas();
});
// An expanded row gets its card now. The event does not bubble, so it is captured.
byId('nodes').addEventListener('toggle', () => report && showNodes(), { capture: true });
document.addEventListener('visibilitychange', () => document.hidden || refreshAll());
await run();
