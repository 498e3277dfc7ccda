import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { REPOSITORY } from '../../tools/cluster/folders.ts';
import { withDataFrames } from '../support/celery/celery.ts';
import { pythonWith } from '../support/python/venv.ts';

test('generated frames and arrays arrive equal, or are refused with an error that names the column', async () => {
  const python = await pythonWith(withDataFrames);
  const env = { ...process.env, PYTHONPATH: join(REPOSITORY, 'python') };
  const file = join(import.meta.dirname, 'generated_frames.py');
  const { status, stderr } = spawnSync(python, ['-B', file], { env, encoding: 'utf8' });
  expect(status, stderr).toBe(0);
}, 600_000);
