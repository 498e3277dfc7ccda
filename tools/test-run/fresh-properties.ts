import { randomInt } from 'node:crypto';
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ROOT, runWithOutput } from '../../scripts/command.ts';
import { SEED_VARIABLE } from '../../test/support/property-seeds.ts';

/** Checks every property of fast-check with a new seed. Resolves to whether all of them hold. */
export async function checkPropertiesAfresh(): Promise<boolean> {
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
