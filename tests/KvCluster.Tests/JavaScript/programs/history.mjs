import { KvConflictError, KvError } from 'akka-kv';

const ticks = () => Math.round(performance.now() * 10_000);

/** Reads and writes a few keys, and records each call for the checker of linearizability. */
export class History {
  calls = [];

  constructor(kv, keys = 2) {
    this.kv = kv;
    this.keys = keys;
  }

  /** Returns the result of its write. */
  async step(client, round) {
    const key = `register/${round % this.keys}`;
    const { version: ifVersion } = await this.#record({ client, key, kind: 'Get' }, async () => {
      const entry = await this.kv.get(key);
      return { value: entry?.text(), version: entry?.version };
    });
    if (round % 7 === 6) return this.#record({ client, key, kind: 'Delete' }, () => this.kv.delete(key));
    const value = `${client}-${round}`;
    const condition = ifVersion && round % 3 > 0 ? { ifVersion } : {};
    const put = async () => ({ version: await this.kv.put(key, value, condition) });
    return this.#record({ client, key, kind: 'Put', value, ...condition }, put);
  }

  async #record(call, run) {
    const start = ticks();
    const result = await run().then((answer) => ({ ...answer, outcome: 'Acknowledged' }), describe);
    this.calls.push({ ...call, ...result, start, end: ticks() });
    return result;
  }
}

function describe(error) {
  if (!(error instanceof KvError)) throw error;
  if (error instanceof KvConflictError) return { outcome: 'Refused', status: 412, version: error.version };
  return { outcome: error.outcome === 'unknown' ? 'Unknown' : 'Refused' };
}
