// Which nodes hold a key, and which version each of them has.

import { h } from './dom.js';
import { bytes, count, date, shortened } from './format.js';

const states = {
    value: 'has a value',
    tombstone: 'has a tombstone (deleted)',
    expired: 'has an expired value',
    none: 'has no entry',
    unknown: 'did not answer',
};

export function replicas({ key, partition, replicas: list }) {
    const hasVersion = list.some(replica => replica.version);
    return [
        h('p', null, 'Key ', h('code', null, shortened(key)), `, partition ${partition}. `, verdict(list)),
        h('ol', { class: 'replicas' }, list.map(replica => h('li', null,
            h('strong', null, replica.node), ' ', states[replica.state] ?? replica.state,
            hasVersion && replica.state !== 'unknown' && h('span', { class: replica.isNewest ? 'mark' : 'mark old' },
                replica.isNewest ? '✓ newest' : '✕ behind'),
            h('span', { class: 'quiet' }, details(replica))))),
    ];
}

function verdict(list) {
    const answered = list.filter(replica => replica.state !== 'unknown');
    const behind = answered.filter(replica => !replica.isNewest).length;
    if (answered.length === 0)
        return 'No replica answered.';
    const silent = list.length - answered.length;
    return (behind === 0 ? 'All replicas that answered agree' : `Behind: ${count(behind)} of ${count(list.length)}`)
        + (silent === 0 ? '.' : `; no answer: ${count(silent)} of ${count(list.length)}.`);
}

function details({ zone, reason, version, tag, writtenAt, expiresAt, size }) {
    return [
        zone && `zone ${zone}`,
        reason,
        version && `version ${version}`,
        tag && `ETag ${tag}`,
        writtenAt !== undefined && `written ${date(writtenAt)}`,
        size !== undefined && bytes(size),
        expiresAt !== undefined && `expires ${date(expiresAt)}`,
    ].filter(Boolean).join(', ');
}
