import { mkdtempSync, rmSync, truncateSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, expect, test } from 'vitest';
import { readSource } from '#cli/manifest/read-source.ts';
import { runWorkflow } from '#cli/testing/testing-api.ts';

const folder = mkdtempSync(join(tmpdir(), 'arpeggio-source-'));
afterAll(() => rmSync(folder, { recursive: true }));

function fileOf(bytes: number): string {
  const path = join(folder, `${bytes}.yaml`);
  writeFileSync(path, '');
  truncateSync(path, bytes);
  return path;
}

test('a workflow file of 8 MiB is read, and a file one byte larger is rejected', async () => {
  const most = 8 * 1024 * 1024;
  expect((await readSource(fileOf(most))).text.length).toBe(most);
  const large = fileOf(most + 1);
  await expect(readSource(large)).rejects.toThrow(`${large} is larger than 8 MiB, and a cluster rejects Workflows`);
  await expect(runWorkflow(pathToFileURL(large), { tasks: {} })).rejects.toThrow('is larger than 8 MiB');
  await expect(runWorkflow('#'.repeat(most + 1), { tasks: {} })).rejects.toThrow('is larger than 8 MiB');
});

test('the CLI rejects an endless input file such as /dev/zero at the size limit', async () => {
  await expect(readSource('/dev/zero')).rejects.toThrow('/dev/zero is larger than 8 MiB');
});
