// The progress of moves and refills: for the cluster, and for each node.

import { h } from './dom.js';
import { bytes, count, counted, span } from './format.js';

const stages = {
    refilling: 'Refilling',
    restoring: 'Restoring',
    copying: 'Copying',
    'catching-up': 'Catching up',
    shedding: 'Cleaning up',
};

const meanings = {
    refilling: 'A node has lost its data and is fetching it from the others.',
    restoring: 'The ring is being restored: each node is fetching its partitions from the backups of the others.',
    copying: 'Partitions are moving: the new owners are copying them while the old ones serve.',
    'catching-up': 'Partitions are moving: the new owners are serving, and fetching the writes made during the copy.',
    shedding: 'Nodes are deleting the partitions that they no longer own.',
};

/** What is going on. It has no figures, so that a screen reader says it once for each stage. */
export function moves({ ring, members }) {
    const present = new Set([ring.stage, ...members.map(member => member.report?.transfer?.stage)]);
    return [...present].filter(stage => stage in meanings).map(stage => ` ${meanings[stage]}`);
}

/** A node's progress in a few words. */
export function transferInBrief(report) {
    if (!report.transfer)
        return null;
    const { stage, partitionsDone, partitions, waitsFor } = report.transfer;
    return h('span', { class: 'quiet' }, ` ${stages[stage] ?? stage}`,
        partitions > 0 && ` ${partitionsDone} of ${partitions}`, waitsFor && ', waiting');
}

/** A node's progress; nothing if it has no part in a move or a refill. */
export function transfer(report) {
    if (!report.transfer)
        return null;
    const { stage, partitionsDone, partitions, bytesDone, bytes: total, timeLeftMs, waitsFor } = report.transfer;
    const name = stages[stage] ?? stage;
    const figures = [
        partitions > 0 && `${count(partitionsDone)} of ${counted(partitions, 'partition')}`,
        total > 0 && `${bytes(bytesDone)} of ${bytes(total)}`,
        timeLeftMs > 0 && `about ${span(Math.max(timeLeftMs, 1000))} left`,
    ].filter(Boolean);
    return h('div', { class: 'transfer' },
        (partitions > 0 || !waitsFor) && h('p', null, h('strong', null, name), ` ${figures.join(', ')}`),
        partitions > 0 && h('progress', { max: partitions, value: partitionsDone, 'aria-label': name }),
        waitsFor && h('p', { class: 'quiet' }, `${name}: waiting for ${waitsFor}`));
}
