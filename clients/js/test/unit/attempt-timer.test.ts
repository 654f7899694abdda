import { expect, onTestFinished, test, vi } from 'vitest';
import { AbortScope } from '../../src/transport/abort-scope.js';
import { AttemptTimer } from '../../src/transport/attempt-timer.js';

interface Story {
  /** When parts of the answer arrive. */
  heard?: number[];
  /** When uploads ahead are confirmed. */
  ahead?: number[];
  isDeadlineFixed?: boolean;
}

test.each<[Story, number, number]>([
  [{}, 5000, 20_000],
  [{ heard: [1000] }, 6000, 20_000],
  [{ heard: [1000, 5500] }, 10_500, 20_000],
  [{ heard: [4000, 8000, 12_000] }, 15_000, 20_000],
  [{ ahead: [4000, 8000, 12_000, 16_000, 20_000] }, 25_000, 40_000],
  [{ ahead: [4000, 8000, 12_000], isDeadlineFixed: true }, 15_000, 20_000],
  [{ ahead: [4000], heard: [8000, 12_000, 16_000] }, 19_000, 24_000],
])('with %o, an attempt of 5 s in a call of 20 s ends at %i ms, and the call at %i', (story, end, deadline) => {
  onTestFinished(() => void vi.useRealTimers());
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] });
  const { heard = [], ahead = [], isDeadlineFixed = false } = story;
  const start = performance.now();
  const elapsed = () => performance.now() - start;
  using scope = new AbortScope();
  using timer = new AttemptTimer(scope, {
    timeout: 5000,
    deadline: start + 20_000,
    isDeadlineFixed,
    waited: () => ahead.findLast((moment) => moment <= elapsed()) ?? 0,
  });
  for (const moment of heard) setTimeout(() => timer.progress(performance.now()), moment);

  vi.advanceTimersByTime(end - 1);
  expect(scope.signal.aborted).toBe(false);
  vi.advanceTimersByTime(1);
  expect(scope.signal.aborted).toBe(true);
  expect(timer.deadline - start).toBe(deadline);
});
