// The ring's headline figures. Each is a sum over the nodes, and says what it lacks.

import { period } from './chart.js';
import { h } from './dom.js';
import { count, counted, rate } from './format.js';
import { pendingHints } from './hints.js';

const sum = (list, value) => list.reduce((total, item) => total + value(item), 0);

export function figures(members) {
    const reports = members.map(member => member.report).filter(Boolean);
    const last = reports.map(report => report.traffic.recent.at(-1)).filter(Boolean);
    const failed = sum(reports.flatMap(report => report.traffic.recent), sample => sample.errors);
    const silent = members.length - reports.length;
    const young = reports.filter(report => report.time - report.startedAt < period).length;
    const lacksNodes = silent > 0 && `without ${counted(silent, 'unreachable node')}`;
    const lacksTime = young > 0
        && `${counted(young, 'node')} counted only since ${young === 1 ? 'its' : 'their'} start`;
    return [
        ['Requests', rate(sum(last, sample => sample.requests / sample.seconds)), lacksNodes],
        ['Refused or failed, 10 min', count(failed), lacksNodes, lacksTime],
        ['Pending hints', count(pendingHints(members)), lacksNodes],
    ].map(([name, value, ...notes]) => h('div', null,
        h('dt', null, name), h('dd', null, value), notes.map(note => note && h('dd', { class: 'quiet' }, note))));
}
