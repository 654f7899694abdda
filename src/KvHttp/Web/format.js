// Numbers, sizes and times for people.

const whole = new Intl.NumberFormat('en');
const brief = new Intl.NumberFormat('en', { maximumSignificantDigits: 2 });
const short = new Intl.NumberFormat('en', { maximumSignificantDigits: 3 });
const timeOfDay = new Intl.DateTimeFormat('en-GB', { timeStyle: 'medium' });
const dayAndTime = new Intl.DateTimeFormat('en-GB', { dateStyle: 'medium', timeStyle: 'medium' });

const sizes = ['KiB', 'MiB', 'GiB', 'TiB'];

export const count = number => whole.format(number);

/** `1 node`, `2 nodes`. */
export const counted = (number, noun) => `${count(number)} ${noun}${number === 1 ? '' : 's'}`;

/** `a, b, c`, or `a, b and 5 others`. */
export const listed = names =>
    names.length > 3 ? `${names.slice(0, 2).join(', ')} and ${names.length - 2} others` : names.join(', ');

/** A key may have a thousand characters. */
export const shortened = key => key.length > 60 ? `${key.slice(0, 60)}…` : key;

export const rate = perSecond => `${perSecond < 100 ? short.format(perSecond) : count(Math.round(perSecond))}/s`;

export function bytes(number) {
    if (number < 1024)
        return counted(number, 'byte');
    const power = Math.min(Math.floor(Math.log2(number) / 10), sizes.length);
    return `${short.format(number / 1024 ** power)} ${sizes[power - 1]}`;
}

export function milliseconds(ms) {
    if (ms >= 1000)
        return `${short.format(ms / 1000)} s`;
    return `${ms < 10 ? brief.format(ms) : Math.round(ms)} ms`;
}

/** A span of time in its greatest unit, as `3 min`. */
export function span(ms) {
    const seconds = Math.max(0, ms) / 1000;
    if (seconds < 60)
        return `${Math.floor(seconds)} s`;
    if (seconds < 3600)
        return `${Math.floor(seconds / 60)} min`;
    return seconds < 48 * 3600 ? `${Math.floor(seconds / 3600)} h` : `${Math.floor(seconds / 86400)} days`;
}

export const time = ms => timeOfDay.format(ms);

/** An expiry may be beyond the last date that JavaScript has. */
export const date = ms => dayAndTime.format(Math.min(ms, 8.64e15));
