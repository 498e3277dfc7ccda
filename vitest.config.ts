import { fileURLToPath } from 'node:url';
import { defineConfig } from 'vitest/config';
import { SlowFirst } from './test/support/slow-first.ts';

/** What is polled for comes at once or not at all, and a machine that has much to do may need a minute for it. */
const expect = { poll: { timeout: 90_000 } };

/** Node loads the sources itself, as it does outside tests, and keeps what it has compiled. */
const experimental = { viteModuleRunner: false, nodeLoader: false };

const seededProperties = 'test/support/seed-properties.ts';

function suite(name: string, settings: object = {}) {
  // How long a test may take says nothing of the product: a machine may be ten times as slow as this one.
  const limits = { testTimeout: 180_000, hookTimeout: 300_000 };
  const files = { include: [`test/${name}/**/*.test.ts`], setupFiles: [seededProperties] };
  return { test: { name, ...files, expect, experimental, ...limits, ...settings } };
}

/** Files of these suites leave nothing running, so they can share a process, which loads and compiles the sources once. */
const inOneProcess = { isolate: false };

/** Its `sitecustomize.py` makes Python start sooner. */
const pythonStart = fileURLToPath(new URL('test/support/python-start', import.meta.url));

export default defineConfig({
  test: {
    experimental,
    sequence: { sequencer: SlowFirst },
    globalSetup: ['test/support/shared-clusters/lender.ts'],
    projects: [
      suite('unit', {
        include: ['test/unit/**/*.test.ts', 'test/architecture.test.ts', 'examples/**/*.test.ts'],
        ...inOneProcess,
      }),
      suite('conformance'),
      suite('golden', inOneProcess),
      suite('scenarios', inOneProcess),
      suite('simulation', inOneProcess),
      suite('integration', {
        ...inOneProcess,
        globalSetup: ['test/support/bundled-worker.ts'],
        setupFiles: [seededProperties, 'test/support/between-files.ts'],
        env: { PYTHONPATH: pythonStart },
      }),
      suite('cluster', { testTimeout: 900_000, hookTimeout: 1_800_000, fileParallelism: false }),
    ],
  },
});
