import { debug } from '../log.js';
import type { Settings } from '../options.js';

/** The name of a ring whose founders have not all started. */
export const UNNAMED = 'none';

/** Too many in a row for a load balancer that still has the client's ring, and picks nodes by chance. */
const ANSWERS_BEFORE_MOVING = 48;
const BEFORE_MOVING = 1000;
/** A ring that reappears may share a load balancer with the other, and the client must not alternate. */
const BEFORE_RETURNING = 60_000;

/**
 * Keeps a client on one ring, by the name that nodes give in `Kv-Ring`. Requests carry that name, and nodes of other
 * rings refuse them. The client moves only when its URLs have led to one other ring for a while.
 */
export class RingIdentity {
  readonly #urls: readonly string[];
  /** That of a call. A shorter outage of a URL may be a restart. */
  readonly #timeout: number;
  readonly #mayMove: boolean;
  /** The ring that each URL has last named, if it has ever named one. */
  readonly #heard = new Map<string, string>();
  /** For the URLs whose last request no node has answered. */
  readonly #silentSince = new Map<string, number>();
  readonly #left = new Set<string>();
  #name?: string;
  #successor?: { name: string; since: number; answers: number };
  #stay = new AbortController();

  constructor({ urls, timeout, followNewRing }: Pick<Settings, 'urls' | 'timeout' | 'followNewRing'>) {
    this.#urls = urls;
    this.#timeout = timeout;
    this.#mayMove = followNewRing;
  }

  get name(): string | undefined {
    return this.#name;
  }

  /** Aborted when the client moves from its present ring to another. */
  get leaving(): AbortSignal {
    return this.#stay.signal;
  }

  /** Whether the URLs have last led to one other ring. */
  get hasSuccessor(): boolean {
    return this.#successor !== undefined;
  }

  /** Chooses the ring, unless one is chosen. */
  offer(name: string): void {
    if (name !== UNNAMED) this.#name ??= name;
  }

  /** Returns why an answer with this name must not be used, if it is from another ring. */
  hear(url: string, name: string, now: number): string | undefined {
    const own = this.#name ?? name;
    this.#heard.set(url, name);
    this.#silentSince.delete(url);
    if (name !== own && this.#mayMove && this.#leadsTo(name, now)) {
      if (this.#successor?.name !== name) this.#successor = { name, since: now, answers: 0 };
      const wait = this.#left.has(name) ? BEFORE_RETURNING : BEFORE_MOVING;
      const isProved = ++this.#successor.answers >= ANSWERS_BEFORE_MOVING && now - this.#successor.since >= wait;
      if (isProved) this.#move(own, name);
    } else {
      this.#successor = undefined;
    }
    if (name === own) return undefined;
    const advice = this.#mayMove
      ? 'The client changes rings only once most of its URLs lead to the new one, and the others are dead.'
      : 'Check the URL. To use that ring, restart this program, or turn on followNewRing.';
    return `${url} belongs to the ring ${name}, but this client uses the ring ${own}. ${advice}`;
  }

  /** For a request that has failed without an answer from any ring. */
  miss(url: string, now: number): void {
    if (!this.#silentSince.has(url)) this.#silentSince.set(url, now);
  }

  /** It takes a majority, or one emptied node that has founded a ring would win the client while its own is down. */
  #leadsTo(name: string, now: number): boolean {
    const agreeing = this.#urls.filter((url) => this.#heard.get(url) === name);
    const isUnopposed = this.#urls.every((url) => agreeing.includes(url) || this.#isDead(url, now));
    return isUnopposed && agreeing.length > this.#heard.size / 2;
  }

  #isDead(url: string, now: number): boolean {
    const since = this.#silentSince.get(url);
    return since !== undefined && (!this.#heard.has(url) || now - since >= this.#timeout);
  }

  #move(from: string, to: string): void {
    const message = `The client has moved from the ring ${from} to the ring ${to}, to which its URLs now lead.`;
    const stay = this.#stay;
    this.#left.add(from);
    this.#name = to === UNNAMED ? undefined : to;
    this.#successor = undefined;
    this.#stay = new AbortController();
    debug('%s', message);
    stay.abort(new DOMException(message, 'AbortError'));
  }
}
