// Progress messages on stderr for the slow steps of the developer tools.

const FIRST_MESSAGE_AFTER_MS = 2_000;
const REPEAT_INTERVAL_MS = 10_000;

/** Prints one line for the user on standard error. */
export function say(line: string): void {
  process.stderr.write(`arpeggio: ${line}\n`);
}

/**
 * Runs `work`. If that takes over two seconds, prints what is being done, repeats it with the time so far, and prints
 * the duration at the end.
 */
export async function withProgress<T>(what: string, work: () => Promise<T>): Promise<T> {
  const startedAtMs = Date.now();
  const elapsedMs = (): number => Date.now() - startedAtMs;
  const seconds = (): string => `${Math.round(elapsedMs() / 1000)} s`;
  const first = setTimeout(() => say(`${what} …`), FIRST_MESSAGE_AFTER_MS);
  const repeated = setInterval(() => say(`${what} … (${seconds()})`), REPEAT_INTERVAL_MS);
  try {
    const result = await work();
    if (elapsedMs() >= FIRST_MESSAGE_AFTER_MS) say(`${what}: done in ${seconds()}`);
    return result;
  } finally {
    clearTimeout(first);
    clearInterval(repeated);
  }
}
