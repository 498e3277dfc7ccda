import { createHash } from 'node:crypto';
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, unlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { hashTree } from '../../../tools/cluster/image-archive.ts';

test("the hash of a container image's build inputs tolerates symlinks to folders and broken symlinks, and changes when a link is retargeted", () => {
  const folder = mkdtempSync(join(tmpdir(), 'arpeggio-inputs-'));
  const digest = (): string => {
    const hash = createHash('sha256');
    hashTree(hash, folder);
    return hash.digest('hex');
  };
  mkdirSync(join(folder, 'models'));
  writeFileSync(join(folder, 'models', 'a'), '1');
  symlinkSync('models', join(folder, 'latest'));
  symlinkSync('gone', join(folder, 'broken'));
  const before = digest();
  expect(digest()).toBe(before);
  unlinkSync(join(folder, 'latest'));
  symlinkSync('others', join(folder, 'latest'));
  expect(digest()).not.toBe(before);
  rmSync(folder, { recursive: true });
});
