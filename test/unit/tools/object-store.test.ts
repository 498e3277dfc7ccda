// The clean-up of `startObjectStore`. A script that never listens stands in for MinIO.
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { startObjectStore } from '../../support/servers/object-store.ts';

test('an object store for tests that does not start in time leaves no process and no folder behind', async ({
  onTestFinished,
}) => {
  const folder = mkdtempSync(join(tmpdir(), 'arpeggio-store-'));
  onTestFinished(() => {
    vi.useRealTimers();
    vi.unstubAllEnvs();
    rmSync(folder, { recursive: true });
  });
  writeFileSync(join(folder, 'minio'), `#!/bin/sh\necho $$ > ${folder}/pid\nexec sleep 600\n`, { mode: 0o755 });
  vi.stubEnv('ARPEGGIO_TEST_MINIO', join(folder, 'minio'));
  vi.stubEnv('TMPDIR', folder);
  vi.useFakeTimers({ toFake: ['Date'] });
  const failure = startObjectStore().catch(String);
  const readPid = (): number => Number(readFileSync(join(folder, 'pid'), 'utf8'));
  await expect.poll(readPid, { timeout: 10_000 }).toBeGreaterThan(0);
  vi.setSystemTime(Date.now() + 60_000);
  expect(await failure).toContain('not within 60 s');
  expect(() => process.kill(readPid(), 0)).toThrow('ESRCH');
  expect(readdirSync(folder).filter((name) => name.startsWith('arpeggio-minio'))).toEqual([]);
});
