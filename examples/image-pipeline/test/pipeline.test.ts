import assert from 'node:assert/strict';
import { test } from 'node:test';
import { runWorkflow } from 'arpeggio/testing';
import sharp from 'sharp';
import * as images from '../src/images.ts';

const pipeline = new URL('../workflow.yaml', import.meta.url);

await test('the pipeline makes a WebP thumbnail, even if the database is unavailable at first', async () => {
  let attempts = 0;
  // This replaces the only task that needs a database.
  const notify = async (thumbnail: Uint8Array, user: string) => {
    attempts += 1;
    if (attempts === 1) throw new Error('connection refused');
    const { format, width, height } = await sharp(thumbnail).metadata();
    return { user, format, width, height };
  };
  const run = await runWorkflow(pipeline, { tasks: { ...images, notify } });
  assert.deepEqual(run.result, { user: 'user-42', format: 'webp', width: 128, height: 96 });
});
