// Tracks the processes, servers and clients that a test file has started. Test files share a process, so
// `test/support/vitest/check-leftovers.ts` ends whatever is still registered after each file.
import { errorText } from '#core/base/error-text.ts';

/** Something that a test has started and not yet stopped. */
export interface Leftover {
  readonly end: () => unknown;
  /** If set, leaving it running fails the test file, and the error names it with this text. */
  readonly fault?: string;
}

const running = new Set<Leftover>();

/** Registers something to be ended after the current test file. Returns a function that unregisters it. */
export function endWithFile(leftover: Leftover): () => void {
  running.add(leftover);
  return () => void running.delete(leftover);
}

/**
 * Ends everything that is still registered, newest first. Resolves to descriptions of those that must fail the file.
 */
export async function endLeftovers(): Promise<readonly string[]> {
  const leftovers = [...running].toReversed();
  running.clear();
  const faults = leftovers.flatMap(({ fault }) => fault ?? []);
  for (const { end } of leftovers) {
    try {
      await end();
    } catch (error) {
      faults.push(`something that cannot be stopped (${errorText(error)})`);
    }
  }
  return faults;
}
