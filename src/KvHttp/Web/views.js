// A value as editable text. Each view is `{ text, encode, fault, note }`, or null if the bytes do not fit it.
// `encode(text)` gives exactly the original bytes, so an edit changes only what was typed. `fault(text)` says why a
// text cannot be saved. A view without `encode` is read-only.

import { textOf } from './value.js';

const byteOrderMark = '\ufeff';
const jsonToken = /"[^"\\]*(?:\\.[^"\\]*)*"|\{\}|\[\]|[{}[\],:]|[^\s{}[\],:"]+/g;
const digits = Array.from({ length: 256 }, (_, byte) => byte.toString(16).padStart(2, '0'));

/** Deeper JSON is not indented further: its text would grow with the square of its size. */
const maxDepth = 16;

export const views = { text: asText, json: asJson, hex: asHex };

export function isJson(bytes) {
    const plain = asText(bytes);
    return plain !== null && !jsonFault(plain.text);
}

/** A textarea turns every line ending into LF, so the value's own ending is put back. Mixed ones could not be. */
function asText(bytes) {
    const whole = textOf(bytes);
    if (whole === null)
        return null;
    const mark = whole.startsWith(byteOrderMark) ? byteOrderMark : '';
    const text = whole.slice(mark.length).replace(/\r\n?/g, '\n');
    const [ending = '\n', another] = new Set(whole.match(/\r\n?|\n/g));
    if (another)
        return { text, note: 'Read-only, to preserve its mixed line endings. Edit it as hex.' };
    return {
        text,
        note: { '\r\n': 'Lines are saved with CRLF.', '\r': 'Lines are saved with CR.' }[ending],
        encode: typed => new TextEncoder().encode(mark + typed.replaceAll('\n', ending)),
        fault: typed => typed.isWellFormed() ? null : 'The text has half of a surrogate pair, which UTF-8 cannot hold.',
    };
}

/**
 * Indents JSON if its layout can be restored. It moves tokens, because parsing would round large numbers, reorder
 * fields and rewrite escapes.
 */
function asJson(bytes) {
    const plain = asText(bytes);
    if (plain === null || jsonFault(plain.text))
        return null;
    if (!plain.encode)
        return plain;
    const fault = typed => plain.fault(typed) ?? jsonFault(typed);
    const body = plain.text.trimEnd();
    const gap = ['', ' '].find(gap => oneLine(body, gap) === body);
    if (gap === undefined)
        return { ...plain, fault };
    const text = indented(body);
    const compact = typed => jsonFault(typed) ? unindented(typed, text, gap) : oneLine(typed, gap);
    return {
        text,
        note: 'Indented here, and saved on one line as it was.',
        encode: typed => plain.encode(compact(typed) + plain.text.slice(body.length)),
        fault,
    };
}

function jsonFault(text) {
    try {
        JSON.parse(text);
        return null;
    } catch (error) {
        return `This is not JSON: ${error.message}. To save it anyway, switch to Text.`;
    }
}

const oneLine = (json, gap) =>
    json.match(jsonToken).map(token => token === ',' || token === ':' ? token + gap : token).join('');

function indented(json) {
    let depth = 0;
    const line = step => `\n${'  '.repeat(Math.min(depth += step, maxDepth))}`;
    return json.match(jsonToken).map(token => {
        switch (token) {
            case '{': case '[': return token + line(1);
            case '}': case ']': return line(-1) + token;
            case ',': return token + line(0);
            case ':': return ': ';
            default: return token;
        }
    }).join('');
}

/**
 * Takes the layout of `indented` out of broken JSON, which the user carries to another view. It goes by lines, since a
 * missing quote makes tokens of a string's words.
 */
function unindented(typed, shown, gap) {
    const shownLines = new Set(shown.split('\n'));
    // The user has replaced the whole text, so its layout is the user's.
    if (!typed.split('\n').some(line => shownLines.has(line)))
        return typed;
    const joined = typed
        .replace(/^((?: {2})+[^ \n][^"\\\n]*(?:\\.[^"\\\n]*)*"): /gm, `$1:${gap}`)
        .replace(/(?<=\w)\n(?: {2})+(?=[\w-])/g, ' ')
        .replace(/(,?)\n(?:(?: {2})+|(?=[}\]]))/g, (_, comma) => comma && comma + gap);
    // A line break within a string is the user's, and must not vanish as if it had been no fault.
    return jsonFault(joined) ? joined : typed;
}

/** Its `encode` gives null for a text with a fault. */
function asHex(bytes, perRow) {
    const rows = [];
    for (let start = 0; start < bytes.length; start += perRow)
        rows.push(Array.from(bytes.subarray(start, start + perRow), byte => digits[byte]).join(' '));
    const pair = /[0-9a-f]{2}/gi;
    const fault = typed => {
        const stray = typed.replace(pair, '').match(/^(\s*)(\S)/u);
        return stray
            && `Line ${stray[1].split('\n').length} has a stray “${stray[2]}”: write two hex digits per byte.`;
    };
    return {
        text: rows.join('\n'),
        encode: typed => fault(typed) ? null : Uint8Array.from(typed.match(pair) ?? [], byte => parseInt(byte, 16)),
        fault,
    };
}
