import { SMALL_BODY, type UploadQueue } from './upload-window.js';

/** A body that has entered a node's upload window. */
export class Upload {
  #hasLeft = false;

  constructor(readonly queue: UploadQueue, readonly bytes: number) {}

  /** An upload that was overtaken leaves again when it ends, since its delivery may have made room for others. */
  leave(): void {
    const held = this.#hasLeft ? 0 : this.bytes;
    this.#hasLeft = true;
    this.queue.leave(held);
  }
}

/** An attempt's place on the `Link`. */
export interface Place {
  sentAt: number;
  upload?: Upload;
  previous?: Place;
  next?: Place;
  /** The last confirmation of an upload that was sent between the previous place and this one. */
  confirmedAt: number;
}

/** The running attempts of a client, in the order of sending. Each may have to wait for the uploads ahead of it. */
export class Link {
  #last?: Place;
  #confirmedAt = -Infinity;

  enter(sentAt: number, upload?: Upload): Place {
    const place = { sentAt, upload, previous: this.#last, confirmedAt: -Infinity };
    if (this.#last) this.#last.next = place;
    this.#last = place;
    return place;
  }

  /** @param confirmedAt For an upload that a node has served. */
  leave(place: Place, confirmedAt = -Infinity): void {
    this.#confirmedAt = Math.max(this.#confirmedAt, confirmedAt);
    const { previous, next, upload } = place;
    // A small body is overtaken whenever a full link drops one of its packets.
    if (upload && upload.bytes > SMALL_BODY && confirmedAt > -Infinity) {
      for (let one = previous; one; one = one.previous) {
        // The link is not what delays an upload that a later one of its size has overtaken.
        if (one.upload?.queue === upload.queue && one.upload.bytes <= upload.bytes) one.upload.leave();
      }
    }
    if (previous) previous.next = next;
    if (next) {
      next.previous = previous;
      next.confirmedAt = Math.max(next.confirmedAt, place.confirmedAt, confirmedAt);
    } else {
      this.#last = previous;
    }
  }

  /** The time from the sending to the last confirmation of an upload ahead; zero without one. */
  waitOf(place: Place): number {
    let latest = place.sentAt;
    // Answers come nearly in order, so the search ends within a few places.
    for (let one: Place | undefined = place; one && latest < this.#confirmedAt; one = one.previous) {
      latest = Math.max(latest, one.confirmedAt);
    }
    return latest - place.sentAt;
  }
}
