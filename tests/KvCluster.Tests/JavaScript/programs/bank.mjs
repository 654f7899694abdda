import assert from 'node:assert/strict';
import { KvError } from 'akka-kv';

/** Each transfer moves 1 from a common account to its client's, so a balance counts the transfers that applied. */
export class Bank {
  constructor(kv, clients) {
    this.kv = kv;
    this.accounts = clients.map((client) => ({ key: `bank/${client}`, confirmed: 0, unknown: 0 }));
  }

  async transfer(client) {
    const account = this.accounts[client];
    try {
      await this.kv.transact([{ op: 'add', key: account.key, by: 1 }, { op: 'add', key: 'bank/common', by: -1 }]);
      account.confirmed++;
    } catch (error) {
      if (!(error instanceof KvError)) throw error;
      if (error.outcome === 'unknown') account.unknown++;
    }
  }

  async audit() {
    const keys = [...this.accounts.map(({ key }) => key), 'bank/common'];
    const results = await this.kv.transact(keys.map((key) => ({ op: 'get', key })));
    const balances = results.map(({ entry }) => entry.bigint());
    assert.equal(balances.reduce((sum, balance) => sum + balance), 0n);
    for (const [index, { key, confirmed, unknown }] of this.accounts.entries()) {
      console.log(`${key} has ${balances[index]}, after ${confirmed} confirmed transfers and ${unknown} unknown`);
      assert(confirmed > 1 && balances[index] >= confirmed && balances[index] <= confirmed + unknown);
    }
  }
}
