import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { makeSingleFile } from '../../scripts/single-file.ts';
import { tryCommand } from '../../tools/cluster/command.ts';

const folder = mkdtempSync(join(tmpdir(), 'arpeggio-single-file-'));
let file: string;

beforeAll(async () => {
  file = await makeSingleFile(folder, '1.2.3');
});
afterAll(() => rmSync(folder, { recursive: true }));

test('the single file runs where no Node is', async () => {
  const env = { PATH: '/nowhere', KUBECONFIG: join(folder, 'none') };
  expect(await tryCommand(file, ['--version'], { env })).toMatchObject({ code: 0, stdout: '1.2.3\n' });
  // This loads the code of a command, and the client for Kubernetes.
  const { code, stderr } = await tryCommand(file, ['get'], { env });
  expect([code, stderr]).toEqual([2, expect.stringContaining('error: no cluster is configured') as string]);
});
