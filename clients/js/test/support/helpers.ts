import { randomUUID } from 'node:crypto';
import { Kv } from '../../src/index.js';

/** A client of the ring at `KV_URL`, with enough time for a busy machine. */
export function connect(): Kv {
  if (!process.env.KV_URL) throw new Error('These tests need a ring. Start one with ./build.sh run, and set KV_URL.');
  return new Kv({ timeout: 60_000, attemptTimeout: 30_000 });
}

/** A key or prefix that no other test or run has. */
export function unique(): string {
  return `js-test/${randomUUID()}/`;
}

/** Leaves the iterator open. */
export async function take<T>(items: AsyncIterator<T, void>, count = Infinity): Promise<T[]> {
  const taken: T[] = [];
  while (taken.length < count) {
    const next = await items.next();
    if (next.done) break;
    taken.push(next.value);
  }
  return taken;
}

export function range(length: number): number[] {
  return Array.from({ length }, (_, index) => index);
}

export async function aborted(signal: AbortSignal): Promise<unknown> {
  if (!signal.aborted) await new Promise((resolve) => signal.addEventListener('abort', resolve));
  return signal.reason;
}
