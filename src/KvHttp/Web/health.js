// The ring's verdict and warnings, as the node gives them. The page judges nothing itself.

import { h } from './dom.js';
import { counted, date, time } from './format.js';
import { isLarge, shortName } from './members.js';

const meanings = {
    healthy: ({ members }) => `It has ${counted(members.length, 'node')}.`,
    degraded: () => 'Every key still has a majority.',
};

export function verdict(report) {
    const { status } = report.health;
    return [h('strong', { class: `verdict ${status}` }, `The ring is ${status}.`), ' ', meanings[status]?.(report)];
}

/** For a page that has lost its node. */
export const lastVerdict = report => [
    h('strong', { class: 'verdict unknown' }, 'The state of the ring is unknown.'),
    ` The last report, at ${time(report.time)}, said “${report.health.status}”.`,
];

export const reasons = report => reasonsIn(report).map(({ message, remedy, nodes, since }) => h('li', null,
    h('p', null, h('strong', null, sentence(message, text => withShortNames(text, nodes, report.members)))),
    h('p', null, sentence(remedy)),
    since !== undefined && h('p', null, `Since ${date(since)}.`)));

/** Names the nodes as their rows do. */
const withShortNames = (text, nodes, members) => isLarge(members)
    ? nodes.reduce((result, address) => result.replaceAll(address, shortName(address, members)), text)
    : text;

/** Without those that repeat a reason word for word. */
export const warnings = report => (report.warnings ?? [])
    .filter(text => !reasonsIn(report).some(({ message }) => text.startsWith(message)))
    .map(text => h('li', null, h('strong', null, 'Warning: '), sentence(text)));

/** The codes of a node's faults. A missing majority is none of them, but follows from them. */
export const faultsOf = (report, { address }) => [...new Set(reasonsIn(report)
    .filter(({ code, nodes }) => code !== 'no-majority' && nodes.includes(address))
    .map(({ code }) => code))];

export const faultName = code => code.replaceAll('-', ' ');

const reasonsIn = report => report.health.reasons;

/** The node's text has its commands in single quotes, and no final full stop. */
const sentence = (text, reword = words => words) => [
    text.split(/'((?:pbm|akka-kv) [^']+)'/)
        .map((part, index) => index % 2 === 1 ? h('code', null, part) : reword(part)),
    '.',
];
