// How the members are grouped and named.

/** Beyond this many nodes, a card and a track for each no longer give an overview. */
const mostInFull = 6;

/** Beyond this many, a node in trouble is lost among the rows, so those without trouble are folded away. */
const mostUnfolded = 24;

const natural = new Intl.Collator('en', { numeric: true }).compare;

export const isLarge = members => members.length > mostInFull;

export const isCrowded = members => members.length > mostUnfolded;

export const unreachable = members => members.filter(member => !member.isReachable);

/** `[key, items]` for each key, in the order of first occurrence. */
export const grouped = (items, keyOf) =>
    [...new Set(items.map(keyOf))].map(key => [key, items.filter(item => keyOf(item) === key)]);

/** `[zone, members]`, by the applied, coming or configured zone. Those without any come last, under null. */
export function byZone(members) {
    const sorted = isLarge(members) ? [...members].sort((one, other) => natural(one.address, other.address)) : members;
    return grouped(sorted, member => member.zone ?? member.nextZone ?? member.report?.zone ?? null)
        .sort(([one], [other]) => (one === null) - (other === null) || natural(one, other));
}

/** An address without its domain and port, if all members share them, as the pods of a StatefulSet do. */
export function shortName(address, members) {
    const [, host, rest] = /^([a-z][^.]*)(\..+)$/i.exec(address) ?? [];
    return rest && members.every(member => member.address.endsWith(rest)) ? host : address;
}
