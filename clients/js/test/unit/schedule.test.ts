import { expect, test } from 'vitest';
import { KvUnavailableError } from '../../src/errors.js';
import { resolveOptions } from '../../src/options.js';
import { Endpoint } from '../../src/transport/endpoint.js';
import { Node } from '../../src/transport/node.js';
import { Schedule } from '../../src/transport/schedule.js';
import { UploadWindow } from '../../src/transport/upload-window.js';

const nodeAt = (host: string) =>
  new Node(new Endpoint(`http://${host}`, resolveOptions({})), () => new UploadWindow(1, 5000));

test('one refusal sends a call to the next node at once, and a second one makes it pause', () => {
  const [a, b, c] = [nodeAt('a'), nodeAt('b'), nodeAt('c')];
  const schedule = new Schedule([a, b, c]);
  schedule.refused(a, 1000, 0);
  expect(schedule.next(0)).toEqual({ node: b, wait: 0 });
  schedule.refused(b, 1000, 0);
  expect(schedule.next(0).node).toBe(c);
  expect(schedule.next(0).wait).toBeGreaterThanOrEqual(50);
});

test('a refused call also pauses for a node that has refused another call', () => {
  const [a, b] = [nodeAt('a'), nodeAt('b')];
  new Schedule([a, b]).refused(b, 1000, 0);
  const schedule = new Schedule([a, b]);
  schedule.refused(a, 1000, 0);
  expect(schedule.next(0).wait).toBeGreaterThan(1000);
});

test('a node whose certificate is not trusted is not tried again', () => {
  const node = nodeAt('a');
  const schedule = new Schedule([node]);
  schedule.failed(node, new KvUnavailableError('', { code: 'UNABLE_TO_VERIFY_LEAF_SIGNATURE' }), 0);
  expect(schedule.next(0).wait).toBe(Infinity);
});
