import { defineConfig } from 'vitest/config';

// One worker and long limits, since the tests share their cores with a ring.
export default defineConfig({
  test: {
    maxWorkers: 1,
    isolate: false,
    testTimeout: 60_000,
    hookTimeout: 60_000,
    expect: { poll: { timeout: 30_000 } },
  },
});
