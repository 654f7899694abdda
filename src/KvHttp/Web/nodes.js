// Each node's own report, and its peers' view of it.

import { bars, latencies, period } from './chart.js';
import { h } from './dom.js';
import { bytes, count, counted, milliseconds, rate, span } from './format.js';
import { transfer } from './moves.js';

const signs = { ready: '●', starting: '◐', 'not-ready': '◌', stopping: '◑', unreachable: '✕' };

/** A list item for each node. All charts have the same scale. */
export function nodes(report) {
    const samples = report.members.flatMap(member => recent(member.report));
    const top = {
        rate: Math.max(0, ...samples.map(sample => sample.requests / sample.seconds)),
        latency: Math.max(0, ...samples.map(sample => sample.p99Ms ?? 0)),
    };
    return report.members.map((member, index) => h('li', null,
        heading(member, index, report.node),
        reasons(report.members, member),
        member.report && transfer(member.report),
        member.report && traffic(member.report, top),
        member.report && facts(member, firstOf(report.ring.owners, index))));
}

/** How many partitions have this node as their first replica. */
const firstOf = (owners, node) => owners.filter(list => list[0] === node).length;

const recent = report => report?.traffic.recent.filter(sample => report.time - sample.at <= period) ?? [];

function heading({ address, isReachable, place, report }, index, here) {
    const state = isReachable ? report.state : 'unreachable';
    return h('h3', null,
        h('span', { class: 'number', 'aria-hidden': 'true' }, index + 1), ' ',
        address, ' ',
        h('span', { class: `state ${state}` }, h('span', { 'aria-hidden': 'true' }, `${signs[state]} `), state),
        place !== 'member' && [' ', h('span', { class: 'place' }, place)],
        address === here && h('span', { class: 'quiet' }, ' (this page)'));
}

/** Why a node is not reachable, and which other nodes do not reach it either, or only slowly. */
function reasons(members, member) {
    const lines = [member.reason ?? member.report?.reason].filter(Boolean);
    for (const { address, report } of members) {
        const peer = report?.peers.find(other => other.address === member.address);
        if (peer && peer.state !== 'up')
            lines.push(`${address} reports this node as ${peer.state}: ${peer.reason ?? 'no reason given'}`);
    }
    return lines.length > 0 && h('ul', { class: 'reasons' }, lines.map(line => h('li', null, line)));
}

function traffic(report, top) {
    const samples = recent(report);
    const last = samples.at(-1);
    const now = last && report.time - last.at < 3000 * last.seconds ? last : null;
    const perSecond = rate(now ? now.requests / now.seconds : 0);
    const latency = now?.p50Ms === undefined
        ? 'no requests'
        : `${milliseconds(now.p50Ms)} (${milliseconds(now.p99Ms)})`;
    return h('div', { class: 'traffic' },
        h('p', null, h('span', { class: 'quiet' }, 'Requests'), h('br'), perSecond),
        h('p', null, h('span', { class: 'quiet' }, 'Latency (p99)'), h('br'), latency),
        bars(samples, report.time, top.rate, `Requests per second in the last 10 minutes, now ${perSecond}`),
        latencies(samples, report.time, top.latency, `Median latency (99th percentile) in the last 10 minutes, now ${latency}`),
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
        // Until the next flush, new entries are in the journal and the memtable, not in the table.
        ['Data size', bytes(storage.tableBytes + storage.memtableBytes)],
        ['Memory', bytes(storage.memoryBytes)],
        ['Clock', clockSkewMs === undefined ? 'not compared' : skew(clockSkewMs)],
        ['Uptime', span(report.time - report.startedAt)],
    ];
    if (antiEntropy)
        list.push(['Fully repaired', ago(report.time, antiEntropy.repairedAt)]);
    if (storage.damagedRows > 0)
        list.push(['Damaged rows', count(storage.damagedRows)]);
    return [
        h('dl', { class: 'facts' }, list.map(([name, value]) => h('div', null, h('dt', null, name), h('dd', null, value)))),
        report.url && h('p', null, h('a', { href: report.url }, report.url), ` `,
            h('span', { class: 'quiet' }, `release ${report.version}`)),
    ];
}

const ago = (now, then) => then === undefined ? 'not yet' : `${span(now - then)} ago`;

const skew = ms => Math.abs(ms) < 1 ? 'in sync' : `${milliseconds(Math.abs(ms))} ${ms > 0 ? 'ahead' : 'behind'}`;
