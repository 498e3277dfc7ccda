// Vitest setup file for the suites whose test files share a process. After each file it ends whatever the file left
// running, and fails the file if it should have stopped that itself.
import { afterAll } from 'vitest';
import { endLeftovers } from './leftovers.ts';

// Also clean up before this file: if a hook of the previous file failed, the `afterAll` below may not have run.
await endLeftovers();

afterAll(async () => {
  const faults = await endLeftovers();
  if (faults.length > 0)
    throw new Error(`this file has not stopped ${faults.join(', ')}: call stop() on each before the file ends`);
});
