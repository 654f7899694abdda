import * as entity from './entity.js';
import type { Entry, Value } from './entry.js';
import { KvConflictError, KvUnavailableError } from './errors.js';
import type { Expiry } from './operations.js';
import type { CallOptions } from './options.js';
import { afterConflicts } from './transport/backoff.js';
import type { Ring } from './transport/ring.js';

/** The new value, `null` to delete the key, or `undefined` to leave it as it is. */
export type Change = Value | null | undefined;

export type Updater = (current: Entry | undefined) => Change | Promise<Change>;

export async function update(
  ring: Ring,
  key: string,
  updater: Updater,
  { ttl, signal }: Expiry & CallOptions,
): Promise<Entry | undefined> {
  const deadline = ring.newDeadline();
  for (let attempts = 1; ; attempts++) {
    const current = await ring.send(entity.get(key), { signal });
    const value = await updater(current);
    if (value === undefined) return current;

    const unchanged = current ? { ifVersion: current.version } : { ifExists: false };
    try {
      if (value !== null) {
        return await ring.send(entity.put(key, value, { ...unchanged, ttl, keepExpiry: !ttl }), { signal });
      }
      if (current) await ring.send(entity.remove(key, unchanged), { signal });
      return undefined;
    } catch (error) {
      if (!(error instanceof KvConflictError)) throw error;
    }

    // Only checked between attempts: a write that the deadline cut short would have no outcome.
    if (performance.now() >= deadline) {
      throw new KvUnavailableError(`Other writers changed the key in all ${attempts} attempts. Nothing was written.`);
    }
    await ring.pause(afterConflicts(attempts), signal);
  }
}
