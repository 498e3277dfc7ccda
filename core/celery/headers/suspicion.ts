// Encodes and reads the header that marks a task as a suspect. When a worker dies while running several tasks, any of
// them may be the cause. Each is then run again alone, or with few others, until it ends or another task is found to be
// the cause.
import { stringifyJson, type JsonText } from '../../base/json-text.ts';

/** The worker death that a task is suspected of having caused. */
export interface Suspicion {
  /** The worker that died, `<podUID>.<n>`. */
  readonly death: string;
  /** Maximum number of tasks that a worker may run concurrently while it runs this one, including this one. */
  readonly atOnce: number;
}

/**
 * The suspects of one death are divided into about this many groups, and the tasks of a group run together. With many
 * suspects, running them one by one would take too long.
 */
export const suspectGroups = 32;

/**
 * Whether a suspect has really ended, given the messages that were published at its end. A suspect that is requeued
 * stays a suspect.
 */
export function isSuspicionCleared(sent: readonly { readonly text: string }[]): boolean {
  return sent.every(({ text }) => suspicionIn(text) === undefined);
}

/** The suspicion against each of the tasks that a worker ran when it died. */
export function suspicionOf(death: string, tasks: number): Suspicion {
  return { death, atOnce: Math.max(1, Math.floor(tasks / suspectGroups)) };
}

export function encodeSuspicion(retries: number, { death, atOnce }: Suspicion): JsonText {
  return `[${retries},${stringifyJson(death)},${atOnce}]` as JsonText;
}

const suspectHeaderPattern = /"arpeggio_suspect":\s*\[\d+,\s*"([^"]*)",\s*(\d+)\]/;

/**
 * Finds the suspicion in the text of a message without decoding it. The pattern cannot match in the body, which is
 * base64 and has no quotes.
 */
export function suspicionIn(raw: string): Suspicion | undefined {
  const [, death, atOnce] = suspectHeaderPattern.exec(raw) ?? [];
  return death === undefined ? undefined : { death, atOnce: Number(atOnce) };
}
