import { expect, onTestFinished, test, vi } from 'vitest';
import { AbortScope } from '../../src/transport/abort-scope.js';
import { AttemptTimer } from '../../src/transport/attempt-timer.js';

test.each([
  [[], 5000],
  [[1000], 6000],
  [[1000, 5500], 10_500],
  [[4000, 8000, 12_000], 15_000],
])('an attempt of 5 s in a call of 20 s that makes progress at %j ends at %i ms', (moments, end) => {
  onTestFinished(() => void vi.useRealTimers());
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] });
  using scope = new AbortScope();
  using timer = new AttemptTimer(scope, 5000, performance.now() + 20_000);
  for (const moment of moments) setTimeout(() => timer.progress(performance.now()), moment);

  vi.advanceTimersByTime(end - 1);
  expect(scope.signal.aborted).toBe(false);
  vi.advanceTimersByTime(1);
  expect(scope.signal.aborted).toBe(true);
});
