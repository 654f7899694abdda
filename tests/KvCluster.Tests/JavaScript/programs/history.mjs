import { KvConflictError, KvError } from 'akka-kv';

const ticks = () => Math.round(performance.now() * 10_000);

/** Reads and writes two keys, and records each call for the checker of linearizability. */
export class History {
  calls = [];

  constructor(kv) {
    this.kv = kv;
  }

  async step(client, round) {
    const key = `register/${round % 2}`;
    const { version: ifVersion } = await this.#record({ client, key, kind: 'Get' }, async () => {
      const entry = await this.kv.get(key);
      return { value: entry?.text(), version: entry?.version };
    });
    if (round % 7 === 6) {
      await this.#record({ client, key, kind: 'Delete' }, () => this.kv.delete(key));
    } else {
      const value = `${client}-${round}`;
      const condition = ifVersion && round % 3 > 0 ? { ifVersion } : {};
      const put = async () => ({ version: await this.kv.put(key, value, condition) });
      await this.#record({ client, key, kind: 'Put', value, ...condition }, put);
    }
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
