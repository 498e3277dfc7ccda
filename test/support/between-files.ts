import { afterAll } from 'vitest';
import { endLeftovers } from './leftovers.ts';

/** Vitest runs this before each file of the integration suite, whose files share processes. */

// If a hook of the file before has failed, the hook below may not have run.
await endLeftovers();

afterAll(async () => {
  const faults = await endLeftovers();
  if (faults.length > 0)
    throw new Error(`this file has not stopped ${faults.join(', ')}: call stop() on each before the file ends`);
});
