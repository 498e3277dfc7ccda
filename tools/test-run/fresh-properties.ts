// Runs all property-based tests (fast-check) with a new random seed. Ordinary test runs use a fixed seed, so only this
// explores new cases.
import { randomInt } from 'node:crypto';
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ROOT, runWithOutput } from '../../scripts/command.ts';
import { SEED_VARIABLE } from '../../test/support/vitest/property-seeds.ts';

/** Resolves to whether all properties hold. */
export async function checkPropertiesWithNewSeed(): Promise<boolean> {
  const seed = String(randomInt(2, 2 ** 31));
  const files = globSync('test/**/*.test.ts', { cwd: ROOT }).filter((file) =>
    readFileSync(join(ROOT, file), 'utf8').includes('fc.assert('),
  );
  console.log(`\nchecking the properties of ${files.length} test files with ${SEED_VARIABLE}=${seed}`);
  const { code } = await runWithOutput({
    name: 'vitest',
    env: { [SEED_VARIABLE]: seed },
    argv: ['node', join(ROOT, 'node_modules', '.bin', 'vitest'), 'run', ...files],
  });
  if (code !== 0) console.log(`if a property failed, keep its seed: test('…', alsoWithSeeds(${seed}), …)`);
  return code === 0;
}
