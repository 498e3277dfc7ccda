/** Prints each failure when it happens. Vitest prints failures at the end, which a run that is killed never reaches. */
import { beforeEach } from 'vitest';

const MAX_CHARACTERS = 4_000;

beforeEach(({ onTestFailed }) => {
  onTestFailed(({ task }) => {
    for (const { stack, message, diff = '' } of task.result?.errors ?? []) {
      const parts = [stack ?? message, diff].map((text) => text.slice(0, MAX_CHARACTERS));
      console.error([`FAILED: ${task.name}`, ...parts].join('\n'));
    }
  });
});
