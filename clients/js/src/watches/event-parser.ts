export interface ServerEvent {
  event?: string;
  data?: string;
  id?: string;
}

/** Parses server-sent events as nodes write them, with one line of data. An unfinished event is never returned. */
export class EventParser {
  readonly #decoder = new TextDecoder();
  #line = '';
  #event: ServerEvent = {};

  *push(chunk: Uint8Array): Generator<ServerEvent> {
    const pieces = this.#decoder.decode(chunk, { stream: true }).split('\n');
    const unfinished = pieces.pop() ?? '';
    for (const piece of pieces) {
      const line = (this.#line + piece).trimEnd();
      this.#line = '';
      if (line === '') {
        if (this.#event.event) yield this.#event;
        this.#event = {};
      } else {
        const [name] = line.split(':', 1);
        if (name === 'event' || name === 'data' || name === 'id') {
          this.#event[name] = line.slice(name.length + 1).trimStart();
        }
      }
    }
    this.#line += unfinished;
  }
}
