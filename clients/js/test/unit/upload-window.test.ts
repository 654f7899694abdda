import { expect, test } from 'vitest';
import { type Delivery, UploadWindow } from '../../src/transport/upload-window.js';
import { range } from '../support/helpers.js';

const FLOOR = 128 * 1024;

test.each<[string, [bytes: number, sentAt: number, inFlight: number][], number]>([
  ['nothing without a delivery', [], 0],
  ['the bytes of a delivery', [[1000, 9000, 5000]], 1000],
  ['the sum of the deliveries', [[1000, 9000, 5000], [2000, 9100, 7000]], 3000],
  ['at most what was in flight at once', [[1000, 9000, 1000], [2000, 9100, 2000], [1000, 9200, 1000]], 2000],
  ['a delivery of 0.4 attempt timeouts ago', [[1000, 8000, 1000]], 1000],
  ['nothing for an older or slower one', [[1000, 7999, 1000]], 0],
  ['nothing for a slow one that was confirmed last', [[1000, 9000, 1000], [9000, 7000, 9000]], 1000],
])('the credit is %s', (_, deliveries, credit) => {
  const window = new UploadWindow(4, 5000);
  for (const [bytes, sentAt, inFlight] of deliveries) window.delivered({ bytes, sentAt, inFlight });
  expect(window.sizeAt(10_000)).toBe(FLOOR / 4 + 1.5 * credit);
});

test('deliveries in any order give the credit of the definition', () => {
  const window = new UploadWindow(1, 5000);
  const all: Delivery[] = [];
  for (const step of range(2000)) {
    const [now, bytes] = [step * 50, 1 + ((step * 7919) % 1000)];
    const delivery = { bytes, sentAt: now - ((step * 104_729) % 2500), inFlight: bytes + ((step ** 2 * 31) % 9000) };
    all.push(delivery);
    window.delivered(delivery);

    const recent = all.filter(({ sentAt }) => now - sentAt <= 2000);
    const sum = recent.reduce((total, each) => total + each.bytes, 0);
    expect(window.sizeAt(now)).toBe(FLOOR + 1.5 * Math.min(sum, Math.max(0, ...recent.map((each) => each.inFlight))));
  }
});

interface Link {
  bytesPerMs: (now: number) => number;
  latency: (now: number) => number;
}

/** Sends a burst to three nodes in virtual time, through a link that carries one upload after the other. */
function simulate(count: number, bytes: number, attemptTimeout: number, link: Link) {
  const nodes = range(3).map(() => ({ window: new UploadWindow(3, attemptTimeout), load: 0 }));
  const flying: (Delivery & { node: (typeof nodes)[number]; endsAt: number })[] = [];
  const run = { now: 0, longest: 0 };
  let linkFreeAt = 0;
  for (let waiting = count; ; ) {
    for (const node of nodes) {
      for (; waiting > 0 && node.load < node.window.sizeAt(run.now); waiting--) {
        linkFreeAt = Math.max(linkFreeAt, run.now);
        linkFreeAt += bytes / link.bytesPerMs(linkFreeAt);
        node.load += bytes;
        flying.push({ node, bytes, sentAt: run.now, inFlight: node.load, endsAt: linkFreeAt + link.latency(run.now) });
      }
    }
    const upload = flying.shift();
    if (!upload) return run;
    run.now = upload.endsAt;
    run.longest = Math.max(run.longest, run.now - upload.sentAt);
    upload.node.window.delivered(upload);
    upload.node.load -= bytes;
  }
}

test.each<[string, number, number, number, Link, number]>([
  ['a link of 1 Mbit/s', 60, 100_000, 5000, { bytesPerMs: () => 125, latency: () => 5 }, 49_000],
  ['a link of 20 Mbit/s', 300, 100_000, 5000, { bytesPerMs: () => 2500, latency: () => 5 }, 12_500],
  ['a round trip of 260 ms', 60, 4000, 500, { bytesPerMs: () => 1e5, latency: () => 260 }, 600],
  ['a round trip of 1.3 s', 30, 100_000, 5000, { bytesPerMs: () => 1e5, latency: () => 1300 }, 6000],
  ['syncs that turn slow', 3000, 4000, 5000, { bytesPerMs: () => 1e4, latency: (now) => (now < 99 ? 5 : 600) }, 4000],
])('with %s, a burst ends soon and no upload times out', (_, count, bytes, attemptTimeout, link, within) => {
  const { now, longest } = simulate(count, bytes, attemptTimeout, link);
  expect(longest).toBeLessThan(attemptTimeout);
  expect(now).toBeLessThan(within);
});
