// Sets the Linux timer slack of new processes, so that the kernel can serve several timers with one wakeup. Wakeups are
// most of what an idle test server costs. Network events are not delayed.
import { readFileSync, writeFileSync } from 'node:fs';

/**
 * The environment variable with the slack for a control plane, in milliseconds. The tests set it, and `npm run bench`
 * does not.
 */
export const CONTROL_PLANE_SLACK = 'ARPEGGIO_TEST_CONTROL_PLANE_SLACK_MS';

const OWN_SLACK = '/proc/self/timerslack_ns';

/** Processes that `start` spawns before it returns get this slack, and pass it on. With 0, they inherit ours. */
export function withTimerSlack<Result>(slackMs: number, start: () => Result): Result {
  const before = slackMs > 0 ? replaceOwnSlack(String(slackMs * 1e6)) : undefined;
  try {
    return start();
  } finally {
    if (before !== undefined) replaceOwnSlack(before);
  }
}

/** Returns the previous value, or undefined on a system that has no such setting. */
function replaceOwnSlack(nanoseconds: string): string | undefined {
  try {
    const before = readFileSync(OWN_SLACK, 'utf8');
    writeFileSync(OWN_SLACK, nanoseconds);
    return before;
  } catch {
    return undefined;
  }
}
