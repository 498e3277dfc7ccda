import { fileURLToPath } from 'node:url';
import { defineConfig } from 'vitest/config';
import { LongestFirst } from './test/support/vitest/longest-first.ts';
import { NEWEST_PYTHON } from './test/support/python/interpreters.ts';
import type { SuiteName } from './tools/test-run/request.mjs';
import { patternsOf } from './tools/test-run/test-files.ts';

// Every test, and every process that it starts, is 5:45 hours from UTC, so that a local time taken for UTC shows.
process.env['TZ'] = 'Asia/Kathmandu';

/** What is polled for comes at once or not at all, and a machine that has much to do may need a minute for it. */
const expect = { poll: { timeout: 90_000 } };

/** Each poll of an API server costs both sides some milliseconds, and most of these polls go on for seconds. */
const slowPolling = { expect: { poll: { ...expect.poll, interval: 200 } } };

/** Node loads the sources itself, as it does outside tests, and keeps what it has compiled. */
const experimental = { viteModuleRunner: false, nodeLoader: false };

const setupFiles = [
  'test/support/vitest/record-file-time.ts',
  'test/support/vitest/seed-properties.ts',
  'test/support/vitest/print-failures.ts',
  'test/support/vitest/concurrent-polls.ts',
];

function suite(name: SuiteName, settings: object = {}) {
  // How long a test may take says nothing of the product: a machine may be ten times as slow as this one.
  const limits = { testTimeout: 180_000, hookTimeout: 300_000 };
  const files = { include: patternsOf(name), setupFiles };
  return { test: { name, ...files, expect, experimental, ...limits, ...settings } };
}

/** Files of these suites leave nothing running, so they can share a process, which loads and compiles the sources once. */
const inOneProcess = { isolate: false };

/** Its `sitecustomize.py` makes Python start sooner. */
const pythonStart = fileURLToPath(new URL('test/support/python-start', import.meta.url));

/** Files of these suites start workers and operators. What a file leaves running is ended, and fails it. */
const withPrograms = {
  ...inOneProcess,
  setupFiles: [...setupFiles, 'test/support/vitest/check-leftovers.ts'],
  env: { PYTHONPATH: pythonStart },
  // Whenever a test waits, V8 would collect the whole heap to give memory back.
  execArgv: ['--no-memory-reducer'],
};

/** The suites with servers have micromamba, so their result need not depend on the machine's Python. */
const pinnedPython = { ARPEGGIO_TEST_PYTHON: process.env['ARPEGGIO_TEST_PYTHON'] ?? NEWEST_PYTHON };

export default defineConfig({
  test: {
    experimental,
    sequence: { sequencer: LongestFirst },
    globalSetup: ['test/support/shared-clusters/lender.ts', 'test/support/vitest/shared-temp-folder.ts'],
    projects: [
      suite('unit', inOneProcess),
      suite('golden', inOneProcess),
      suite('scenarios', inOneProcess),
      suite('conformance', inOneProcess),
      suite('end-to-end', withPrograms),
      suite('cli', inOneProcess),
      suite('simulation', { ...inOneProcess, testTimeout: 300_000 }),
      suite('servers', { env: pinnedPython }),
      suite('gpu', withPrograms),
      suite('integration', { ...withPrograms, ...slowPolling, env: { ...withPrograms.env, ...pinnedPython } }),
      suite('cluster', { testTimeout: 900_000, hookTimeout: 1_800_000, fileParallelism: false, env: pinnedPython }),
    ],
  },
});
