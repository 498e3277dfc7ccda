import { errorText } from '#core/base/error-text.ts';

/** Something that a test has started. */
export interface Leftover {
  readonly end: () => unknown;
  /** Names it, if it is a fault to leave it running. */
  readonly fault?: string;
}

const running = new Set<Leftover>();

/** Notes something that must not go on into the next file of this process. Returns a function that forgets it. */
export function endWithFile(leftover: Leftover): () => void {
  running.add(leftover);
  return () => void running.delete(leftover);
}

/** Ends what is still running, the latest first. Resolves to the faults among it. */
export async function endLeftovers(): Promise<readonly string[]> {
  const left = [...running].toReversed();
  running.clear();
  const faults = left.flatMap(({ fault }) => fault ?? []);
  for (const { end } of left) {
    try {
      await end();
    } catch (error) {
      faults.push(`something that cannot be stopped (${errorText(error)})`);
    }
  }
  return faults;
}
