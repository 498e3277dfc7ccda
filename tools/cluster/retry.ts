// Retries downloads and installations, so that a brief network failure does not fail a tool or a test run.
import { setTimeout as sleep } from 'node:timers/promises';
import { errorText } from '#core/base/error-text.ts';
import { say } from './progress.ts';

/**
 * The pauses between tries: long enough for a mirror that is being updated, and short enough for a person who is
 * waiting.
 */
const PAUSES_MS = [5_000, 20_000];

/**
 * Runs `work`, and after a failure runs it again after the next pause. Prints every failure but the last, which it
 * throws.
 */
export async function withRetries<T>(what: string, work: () => Promise<T>, pausesMs = PAUSES_MS): Promise<T> {
  for (const [index, pauseMs] of pausesMs.entries()) {
    try {
      return await work();
    } catch (error) {
      const reason = errorText(error);
      const count = `attempt ${index + 1} of ${pausesMs.length + 1}`;
      say(`${what} failed (${count}); trying again in ${pauseMs / 1_000} s: ${reason}`);
      await sleep(pauseMs);
    }
  }
  return work();
}
