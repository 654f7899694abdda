import type { Readable } from 'node:stream';
import { finished } from 'node:stream/promises';
import type { WireResult } from '../operations.js';
import type { Answer } from '../transport/request.js';

export const JSON_LINES = 'application/x-ndjson';

/**
 * Passes on the lines that each part of a stream completes, which may be none. Rejects if the stream breaks or `take`
 * throws. An iterator would drop the lines that have arrived just before a break.
 */
export function readLines(stream: Readable, take: (lines: string[]) => void): Promise<void> {
  let unfinished = '';
  stream.setEncoding('utf8').on('data', (text: string) => {
    const lines = text.split('\n');
    lines[0] = unfinished + (lines[0] ?? '');
    unfinished = lines.pop() ?? '';
    try {
      take(lines);
    } catch (error) {
      stream.destroy(error as Error);
    }
  });
  return finished(stream);
}

/** What the operation's own request would have been answered, so that the same code reads both. */
export function answerOf({ status, version, expiresAt, value = '' }: WireResult): Answer {
  const headers = { etag: version && `"${version}"`, 'kv-expires-at': expiresAt?.toString() };
  return { status, headers, body: Buffer.from(value, 'base64') };
}
