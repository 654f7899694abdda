// Each node's own report, and its peers' view of it.

import { bars, latencies, period } from './chart.js';
import { h } from './dom.js';
import { bytes, count, counted, listed, milliseconds, rate, span } from './format.js';
import { faultName, faultsOf } from './health.js';
import { byZone, grouped, isCrowded, isLarge, shortName, unreachable } from './members.js';
import { transfer, transferInBrief } from './moves.js';

const signs = { ready: '●', starting: '◐', 'not-ready': '◌', stopping: '◑', late: '◌', unreachable: '✕' };

/**
 * A list of nodes for each zone. All charts have the same scale.
 * @param opened The names of the rows and folds that the user has expanded.
 */
export function nodes(report, opened) {
    const samples = report.members.flatMap(member => recent(member.report));
    const top = {
        rate: Math.max(0, ...samples.map(sample => sample.requests / sample.seconds)),
        latency: Math.max(0, ...samples.map(sample => sample.p99Ms ?? 0)),
    };
    const zones = byZone(report.members);
    const hasZones = zones.some(([zone]) => zone !== null);
    const item = member => isLarge(report.members)
        ? expandable(member.address, opened, row(report, member),
            () => h('div', null, h('p', { class: 'address' }, member.address), card(report, member, top)))
        : [heading(report, member, hasZones ? 'h4' : 'h3'), card(report, member, top)];
    const list = members => h('ol', { class: isLarge(report.members) ? 'rows' : 'cards' },
        members.map(member => h('li', { class: 'node' }, item(member))));
    const folded = (zone, members) => {
        const ranks = members.map(member => urgency(report, member));
        const [calm, ...notable] = [0, 3, 2, 1].map(rank => members.filter((_, index) => ranks[index] === rank));
        const noun = calm.length < members.length ? 'other ready node' : 'ready node';
        return [
            list(notable.flat()),
            calm.length > 0 && h('details', { class: 'fold', ...stateOf(`zone ${zone}`, opened) },
                h('summary', null, counted(calm.length, noun)), list(calm)),
        ];
    };
    return zones.map(([zone, members]) => h('div', null,
        hasZones && zoneHeading(zone, members),
        isCrowded(report.members) ? folded(zone, members) : list(members)));
}

const stateOf = (name, opened) => ({ 'data-name': name, open: opened.includes(name) });

/** The content is made only while it is shown: a hundred cards would be most of the page's work. */
const expandable = (name, opened, summary, content) =>
    h('details', stateOf(name, opened), summary, opened.includes(name) && content());

/**
 * 3 = the node has a fault; 2 = its peers complain; 1 = it takes part in a move; 0 = there is nothing to see.
 * One peer's complaint does not count, since a node that is cut off complains of all others.
 */
function urgency(cluster, member) {
    const { isReachable, place, report } = member;
    if (!isReachable || faultsOf(cluster, member).length > 0 || (report.state !== 'ready' && place === 'member'))
        return 3;
    if (complaints(cluster.members, member).flatMap(([, views]) => views).length > 1)
        return 2;
    return place !== 'member' || report.transfer?.partitions > 0 ? 1 : 0;
}

function zoneHeading(zone, members) {
    const lost = unreachable(members).length;
    const total = counted(members.length, 'node');
    return h('h3', { class: 'zone' },
        zone === null ? 'No known zone' : `Zone ${zone}`,
        zone !== null && !members.some(member => member.zone) && badge('not applied'), ' ',
        h('span', { class: lost > 0 ? 'quiet bad' : 'quiet' }, lost > 0 ? `${lost} of ${total} not reachable` : total));
}

const card = ({ ring, members }, member, top) => [
    identity(member),
    reasons(members, member),
    member.report && [
        transfer(member.report),
        traffic(member.report, top),
        facts(member, firstOf(ring.owners, members.indexOf(member))),
    ],
];

function identity({ journal, report, url }) {
    const details = [journal && `journal: ${journal}`, report && `release ${report.version}`].filter(Boolean);
    return h('p', { class: 'identity' },
        url && [h('a', { href: url }, url), ' '], h('span', { class: 'quiet' }, details.join(' · ')));
}

/** A node in one line, which expands to its card. */
function row(cluster, member) {
    const { members } = cluster;
    const { address, report } = member;
    const now = report && current(report);
    const alerts = report && [
        transferInBrief(report),
        complaints(members, member).map(([state, peers]) =>
            h('span', { class: 'bad' }, ` ${state} for ${counted(peers.length, 'peer')}`)),
    ];
    return h('summary', null,
        h('span', null, h('strong', null, shortName(address, members)), ' ', standing(cluster, member), alerts),
        report && h('span', { class: 'brief quiet' },
            h('span', { title: 'Requests' }, requestRate(now)), ' ',
            h('span', { title: 'Latency' }, now?.p99Ms !== undefined && `p99 ${milliseconds(now.p99Ms)}`), ' ',
            h('span', { title: 'Data size' }, dataSize(report.storage)), ' ',
            h('span', null, report.storage.freeBytes !== undefined && `${bytes(report.storage.freeBytes)} free`)));
}

/** How many partitions have this node as their first replica. */
const firstOf = (owners, node) => owners.filter(list => list[0] === node).length;

const recent = report => report?.traffic.recent.filter(sample => report.time - sample.at <= period) ?? [];

/** The last sample, unless it is out of date. */
function current(report) {
    const last = recent(report).at(-1);
    return last && report.time - last.at < 3000 * last.seconds ? last : null;
}

const requestRate = sample => rate(sample ? sample.requests / sample.seconds : 0);

/** Until the next flush, new entries are in the journal and the memtable, not in the table. */
const dataSize = storage => bytes(storage.tableBytes + storage.memtableBytes);

const badge = text => [' ', h('span', { class: 'place' }, text)];

const heading = (cluster, member, tag) => h(tag, null,
    h('span', { class: 'number', 'aria-hidden': 'true' }, cluster.members.indexOf(member) + 1), ' ',
    member.address, ' ', standing(cluster, member));

function standing(cluster, member) {
    const { address, isReachable, place, zone, nextZone, report } = member;
    const isBlamed = place !== 'member' || faultsOf(cluster, member).length > 0;
    const state = isReachable ? report.state : isBlamed ? 'unreachable' : 'late';
    return [
        h('span', { class: `state ${state}` }, h('span', { 'aria-hidden': 'true' }, `${signs[state]} `), state),
        faultsOf(cluster, member).filter(code => code !== state && code !== place)
            .map(code => [' ', h('span', { class: 'fault' }, faultName(code))]),
        place !== 'member' && badge(place),
        zone && nextZone && badge(`moving to zone ${nextZone}`),
        address === cluster.node && h('span', { class: 'quiet' }, ' (this page)'),
    ];
}

/** The nodes that do not reach this one, or only slowly, grouped by the state that they report. */
function complaints(members, member) {
    const views = members.flatMap(({ address, report }) => (report?.peers ?? [])
        .filter(peer => peer.address === member.address && peer.state !== 'up')
        .map(peer => ({ ...peer, from: shortName(address, members) })));
    return grouped(views, view => view.state);
}

/** Why a node is not reachable or not ready, what fails in its storage, and what its peers make of it. */
function reasons(members, member) {
    const lines = [member.reason ?? member.report?.reason].filter(Boolean);
    for (const { code, detail } of member.report?.storage.faults ?? []) {
        if (!lines.some(line => line.includes(detail)))
            lines.push(`${faultName(code)}: ${detail}`);
    }
    for (const [state, views] of complaints(members, member)) {
        const causes = [...new Set(views.map(view => view.reason ?? 'no reason given'))];
        lines.push(`Reported as ${state} by ${listed(views.map(view => view.from))}: ${listed(causes)}`);
    }
    return lines.length > 0 && h('ul', { class: 'reasons' }, lines.map(line => h('li', null, line)));
}

function traffic(report, top) {
    const samples = recent(report);
    const now = current(report);
    const perSecond = requestRate(now);
    const latency = now?.p50Ms === undefined
        ? 'no requests'
        : `${milliseconds(now.p50Ms)} / ${milliseconds(now.p99Ms)}`;
    return h('div', { class: 'traffic' },
        h('p', null, h('span', { class: 'quiet' }, 'Requests'), h('br'), perSecond),
        h('p', null, h('span', { class: 'quiet' }, 'Median / p99 latency'), h('br'), latency),
        bars(samples, report.time, top.rate, `Requests per second in the last 10 minutes, now ${perSecond}`),
        latencies(samples, report.time, top.latency,
            `Median and 99th percentile of the latency in the last 10 minutes, now ${latency}`),
        h('p', { class: 'quiet' }, scale(top.rate, rate)),
        h('p', { class: 'quiet' }, scale(top.latency, milliseconds)));
}

/** What the charts show, which is the same for all nodes. */
const scale = (top, format) => top > 0 ? `10 min, up to ${format(top)}` : 'no requests in 10 min';

function facts({ clockSkewMs, report }, first) {
    const { storage, antiEntropy } = report;
    const list = [
        ['First replica of', counted(first, 'partition')],
        ['Entries (estimate)', count(storage.entries)],
        ['Data size', dataSize(storage)],
        ...storage.freeBytes === undefined ? [] : [['Free space', bytes(storage.freeBytes)]],
        ['Memory', bytes(storage.memoryBytes)],
        ['Clock', clockSkewMs === undefined ? 'not compared' : skew(clockSkewMs)],
        ['Uptime', span(report.time - report.startedAt)],
    ];
    if (antiEntropy)
        list.push(['Fully repaired', ago(report.time, antiEntropy.repairedAt)]);
    if (storage.damagedRows > 0)
        list.push(['Damaged rows', count(storage.damagedRows)]);
    return h('dl', { class: 'facts' },
        list.map(([name, value]) => h('div', null, h('dt', null, name), h('dd', null, value))));
}

const ago = (now, then) => then === undefined ? 'not yet' : `${span(now - then)} ago`;

const skew = ms => Math.abs(ms) < 1 ? 'in sync' : `${milliseconds(Math.abs(ms))} ${ms > 0 ? 'ahead' : 'behind'}`;
