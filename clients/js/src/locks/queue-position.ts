import { randomBytes } from 'node:crypto';
import * as entity from '../entity.js';
import type { Entry } from '../entry.js';
import { KvRefusedError } from '../errors.js';
import type { Ring } from '../transport/ring.js';
import { lenientText } from './record.js';

/** How long a contender waits before it gets in line, and how often it then renews its note. */
export const NOTE_INTERVAL = 1000;
/** What a contender that dies while it is next in line costs the others. */
const NOTE_TTL = 5000;

/**
 * A contender that is passed over leaves a note beside the lock's key, as in .NET, and the others give way to it.
 * The note grants nothing, so a race for it, or its loss, costs only time.
 */
export class QueuePosition {
  readonly #ring: Ring;
  readonly #key: string;
  readonly #name: string;
  /** The first version that it saw. Versions follow ring time, so the lowest has waited longest. */
  #since?: string;
  #ahead?: string;
  #passedOver = 0;
  #writeAt = performance.now() + NOTE_INTERVAL;
  #written?: Entry;

  constructor(ring: Ring, lockKey: string, owner: string) {
    this.#ring = ring;
    this.#key = `${lockKey}~next-in-line`;
    this.#name = `${owner} ${randomBytes(8).toString('hex')}`;
  }

  /** False for one that stands by for a lasting holder. */
  get deservesNote(): boolean {
    return this.#passedOver >= 2;
  }

  /** Goes behind those who wait already. Returns how long the next waiter must have waited to keep the note. */
  win(version: string): number {
    this.#since = version;
    return this.#written ? NOTE_INTERVAL : Infinity;
  }

  /** @param ahead The entry of a holder, or of the next in line. Each turn has a value of its own. */
  saw(ahead: Entry): void {
    const value = lenientText(ahead);
    if (this.#since && value !== this.#ahead) this.#passedOver++;
    this.#since ??= ahead.version;
    this.#ahead = value;
  }

  async mustGiveWay(signal?: AbortSignal): Promise<boolean> {
    const note = await this.#read(signal);
    if (!note || !sinceOf(note) || this.#isMine(note)) return false;
    this.saw(note);
    return true;
  }

  /** Writes the note if that is due, and nobody has waited longer. */
  async keep(signal?: AbortSignal): Promise<void> {
    if (!this.#since || !this.deservesNote || performance.now() < this.#writeAt) return;
    this.#writeAt = performance.now() + NOTE_INTERVAL / 2;
    const note = await this.#read(signal);
    if (note && !this.#isMine(note) && (sinceOf(note) ?? '') <= this.#since) return;
    // Without a condition, which a distant contender would never meet while near ones take turns.
    const request = entity.put(this.#key, `${this.#name} waits since ${this.#since}`, { ttl: NOTE_TTL });
    this.#written = await this.#ring.send(request, { signal });
  }

  async leave(timeout: number): Promise<void> {
    if (!this.#written) return;
    const request = entity.remove(this.#key, { ifVersion: this.#written.version });
    await this.#ring.send(request, { deadline: performance.now() + timeout, skipsQueue: true, outlivesClient: true });
  }

  #isMine(note: Entry): boolean {
    return lenientText(note).startsWith(this.#name);
  }

  async #read(signal?: AbortSignal): Promise<Entry | undefined> {
    try {
      const note = await this.#ring.send(entity.get(this.#key), { signal });
      // An earlier waiter may have given up before the answer to its write.
      if (note && this.#isMine(note)) this.#written = note;
      return note;
    } catch (error) {
      // The note's key may be too long. Any other refusal meets the claim as well.
      if (error instanceof KvRefusedError) return undefined;
      throw error;
    }
  }
}

/** Returns `undefined` for an entry that is no note, and so is neither obeyed nor overwritten. */
function sinceOf(note: Entry): string | undefined {
  return note.expiresAt && / waits since ([0-9a-f]{16})$/.exec(lenientText(note))?.[1];
}
