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
  for (const { end } of left) await end();
  return left.flatMap(({ fault }) => fault ?? []);
}
