// A node's server-sent events, read with fetch: EventSource cannot send an Authorization header.

import { fetchWithKey } from './access.js';

/** Yields `{ event, id }` until the stream is refused, ends, breaks or is aborted. A node ends its lines with LF. */
export async function* serverEvents(url, signal) {
    try {
        const response = await fetchWithKey(url, { signal, headers: { Accept: 'text/event-stream' } });
        if (!response.ok)
            return;
        const reader = response.body.pipeThrough(new TextDecoderStream()).getReader();
        let rest = '';
        for (let chunk = await reader.read(); !chunk.done; chunk = await reader.read()) {
            const blocks = (rest + chunk.value).split('\n\n');
            rest = blocks.pop();
            yield* blocks.map(block => ({ event: field(block, 'event: '), id: field(block, 'id: ') }));
        }
    } catch {
        // The caller reconnects, however the stream has ended.
    }
}

const field = (block, start) => block.split('\n').find(line => line.startsWith(start))?.slice(start.length);
