// Lets a test decide when a task finishes. The task blocks until a file, its gate, exists, and the test creates that
// file.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll } from 'vitest';

/** A file that a task waits for. The test creates it with `open`. */
export interface Gate {
  readonly path: string;
  open(): void;
}

/**
 * Registers hooks for a temporary folder, and returns a function that creates a closed gate in it. Call this where
 * hooks can be registered, and call the returned function inside a test.
 */
export function gateFixture(): () => Gate {
  let folder = '';
  let count = 0;
  beforeAll(() => {
    folder = mkdtempSync(join(tmpdir(), 'arpeggio-gates-'));
  });
  afterAll(() => rmSync(folder, { recursive: true, force: true }));
  return () => {
    count += 1;
    const path = join(folder, `gate-${count}`);
    return { path, open: () => writeFileSync(path, '') };
  };
}
