import { onTestFinished, vi } from 'vitest';
import { problem } from './fake-node.js';

export const PATIENT = { timeout: 600_000, attemptTimeout: 600_000 };
export const conflict = problem(412, 'precondition-failed');
export const down = problem(504, 'not-enough-replicas', 'not-applied', { 'retry-after': '3600' });

/** Only for the clock, so that no timer fires. */
export function letATimeoutPass(): void {
  const now = performance.now.bind(performance);
  const spy = vi.spyOn(performance, 'now').mockImplementation(() => now() + PATIENT.timeout);
  onTestFinished(() => spy.mockRestore());
}
