import { Entry } from '../entry.js';
import { KvUnavailableError } from '../errors.js';
import { AbortScope } from './abort-scope.js';

/** The state that the key had at some moment after `askedAt`. */
interface Sighting {
  readonly entry: Entry | undefined;
  readonly askedAt: number;
}

interface Line {
  readonly places: Set<Place>;
  /** The one whose turn it is. */
  first?: Place;
  /** Whether the ring has answered one of its calls. */
  hasReachedRing: boolean;
  standing?: unknown;
  sighting?: Sighting;
  /** When one of its calls last succeeded. */
  advancedAt?: number;
  /** When one of its calls last found that no other client goes first. */
  lookedAt?: number;
}

/**
 * Lets a client's calls for one key take turns, in order of arrival. Racing, n of them need about n² requests. A key
 * has a queue only while calls are in it. A turn grants nothing: the ring still judges each write.
 */
export class KeyQueues {
  readonly #lines = new Map<string, Line>();

  /** @param call What the calls are, for the error. */
  constructor(readonly call: string) {}

  has(key: string): boolean {
    return this.#lines.has(key);
  }

  join(key: string): Place {
    const line = this.#lines.get(key) ?? { places: new Set(), hasReachedRing: false };
    this.#lines.set(key, line);
    return new Place(line, this.call, () => this.#lines.delete(key));
  }
}

/** A call's place in a queue. Disposing of it passes the turn on, and may be repeated. */
export class Place implements Disposable {
  /** Resolves when the turn has come, or with the error of an earlier call. */
  readonly #turn = Promise.withResolvers<KvUnavailableError | undefined>();
  readonly #joinedAt = performance.now();
  readonly #call: string;
  readonly #onEmpty: () => void;

  constructor(readonly line: Line, call: string, onEmpty: () => void) {
    this.#call = call;
    this.#onEmpty = onEmpty;
    if (line.places.add(this).size === 1) this.#beginTurn();
  }

  /** Rejects with the reason of a signal, or after an earlier call's `failOthers`. */
  async wait(...signals: (AbortSignal | undefined)[]): Promise<void> {
    using scope = new AbortScope(...signals);
    const cause = await Promise.race([this.#turn.promise, scope.aborted()]);
    scope.throwIfParentAborted();
    if (!cause) return;
    const { message, status, code, retryAfter } = cause;
    throw new KvUnavailableError(`An earlier ${this.#call} failed. ${message}`, { status, code, retryAfter, cause });
  }

  /** The time from joining to the last success of another call. A queue that advances is long, but not stuck. */
  get fruitfulWait(): number {
    return Math.max(0, (this.line.advancedAt ?? 0) - this.#joinedAt);
  }

  noteSuccess(): void {
    this.line.advancedAt = performance.now();
  }

  /** The queue's last one, if it was asked for after this call joined, and so is as good as a read of its own. */
  get sighting(): Sighting | undefined {
    const { sighting } = this.line;
    return sighting && sighting.askedAt > this.#joinedAt ? copyOf(sighting) : undefined;
  }

  share(sighting: Sighting | undefined): void {
    this.line.sighting = sighting && copyOf(sighting);
  }

  /** Returns the standing that an earlier call has left behind, or else makes `own` that of the queue. */
  inherit<T>(own: T): T {
    return (this.line.standing ??= own) as T;
  }

  /** If the ring is unavailable, ends the waits that have lasted a whole timeout, since timeouts would add up. */
  failOthers(error: unknown, timeout: number): void {
    if (!(error instanceof KvUnavailableError) || !this.line.places.has(this)) return;
    for (const place of this.line.places) {
      if (performance.now() - place.#joinedAt >= timeout) place.#turn.resolve(error);
    }
  }

  /**
   * Leaves, and returns the queue's standing if that ends here. It ends with the last call, and with one that has won,
   * unless the next has waited for `heirWait`. If the oldest gives up, its turn passes to the newest, since the next
   * may have no time left to use it. From there it returns to the oldest, which would otherwise starve.
   */
  leave(hasWon: boolean, heirWait = Infinity): unknown {
    const [oldest] = this.line.places;
    const heir = oldest === this && this.line.first === this && !hasWon && [...this.line.places].at(-1);
    if (heir) heir.#beginTurn();
    this[Symbol.dispose]();
    const [next] = this.line.places;
    if (next && (!hasWon || performance.now() - next.#joinedAt >= heirWait)) return undefined;
    const { standing } = this.line;
    this.line.standing = undefined;
    return standing;
  }

  [Symbol.dispose](): void {
    if (!this.line.places.delete(this)) return;
    const [oldest] = this.line.places;
    if (!oldest) this.#onEmpty();
    else if (this.line.first === this) oldest.#beginTurn();
  }

  #beginTurn(): void {
    this.line.first = this;
    this.#turn.resolve(undefined);
  }
}

/** Whoever gets an entry may change its bytes. */
function copyOf({ entry, askedAt }: Sighting): Sighting {
  return { entry: entry && new Entry(entry.key, new Uint8Array(entry.value), entry.version, entry.expiresAt), askedAt };
}
