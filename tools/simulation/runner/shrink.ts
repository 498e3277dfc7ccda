// Shrinks a failing simulation seed to a minimal set of faults that still breaks an invariant, so that its trace is
// easier to debug.
import type { InjectedFault } from '../kernel/faults.ts';
import { runSeed, type SeedOptions } from './run-seed.ts';

/**
 * Removes halves of the faults, then smaller parts, and finally single ones, as long as the seed still fails. Returns
 * the keys of the remaining faults: none if the seed fails without any.
 */
export async function shrinkFaults(
  seed: number,
  injected: readonly InjectedFault[],
  options: SeedOptions = {},
): Promise<readonly string[]> {
  const fails = async (keys: readonly string[]): Promise<boolean> =>
    (await runSeed(seed, { ...options, only: new Set(keys) })).violation !== undefined;
  let script: readonly string[] = [...new Set(injected.map(({ key }) => key))];
  if (!(await fails(script))) return script;
  for (let size = Math.ceil(script.length / 2); size >= 1; size = size === 1 ? 0 : Math.ceil(size / 2)) {
    script = await without(script, size, fails);
  }
  return script;
}

/** Removes consecutive groups of `size` faults as long as the seed still fails. */
async function without(
  script: readonly string[],
  size: number,
  fails: (keys: readonly string[]) => Promise<boolean>,
): Promise<readonly string[]> {
  let remaining = script;
  for (let at = 0; at < remaining.length;) {
    const fewer = [...remaining.slice(0, at), ...remaining.slice(at + size)];
    if (await fails(fewer)) remaining = fewer;
    else at += size;
  }
  return remaining;
}
