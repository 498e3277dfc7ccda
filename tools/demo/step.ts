import { durationText } from '../../scripts/command.ts';

/**
 * Runs one step of a command such as `npm run demo` or `npm run deploy`. Prints its title when it starts, and its
 * duration when it has succeeded.
 */
export async function step<T>(what: string, work: () => Promise<T>): Promise<T> {
  const started = performance.now();
  console.log(`▸ ${what}`);
  const result = await work();
  console.log(`✔ ${what} (${durationText(performance.now() - started)})`);
  return result;
}
