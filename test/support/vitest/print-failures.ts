// Vitest setup file that prints each test failure as it happens. Vitest itself prints failures only at the end, which a
// killed run never reaches.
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
