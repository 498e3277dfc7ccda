import fc from 'fast-check';
import { beforeEach } from 'vitest';
import { propertySeed, SEED_VARIABLE } from './property-seeds.ts';

/** Vitest runs this before each file of every suite. */

const seed = propertySeed(process.env[SEED_VARIABLE]);

// A file may draw samples while it loads.
fc.configureGlobal({ seed });

beforeEach(({ task }) => {
  const seeds = [seed, ...(task.meta.keptSeeds ?? [])];
  fc.configureGlobal({ seed: seeds[task.result?.repeatCount ?? 0] ?? seed });
});
