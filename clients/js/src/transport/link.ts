/** An attempt's place on the `Link`. */
export interface Place {
  sentAt: number;
  previous?: Place;
  next?: Place;
  /** The last confirmation of an upload that was sent between the previous place and this one. */
  confirmedAt: number;
}

/** The running attempts of a client, in the order of sending. Each may have to wait for the uploads ahead of it. */
export class Link {
  #last?: Place;
  #confirmedAt = -Infinity;

  enter(sentAt: number): Place {
    const place = { sentAt, previous: this.#last, confirmedAt: -Infinity };
    if (this.#last) this.#last.next = place;
    this.#last = place;
    return place;
  }

  /** @param confirmedAt For an upload that a node has served. */
  leave(place: Place, confirmedAt = -Infinity): void {
    this.#confirmedAt = Math.max(this.#confirmedAt, confirmedAt);
    const { previous, next } = place;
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
