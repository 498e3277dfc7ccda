// Runs the manual's recipe for loading a model, as it is written, with a `torch` that records who loads.
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Client } from 'arpeggio/client';
import { expect, test } from 'vitest';
import { withGreenPools } from '../../support/celery/celery.ts';
import { startLaunched } from '../../support/launched-celery.ts';
import { redisFixture } from '../../support/redis/fixture.ts';
import { sharedTempFolder } from '../../support/vitest/shared-temp-folder.ts';

const redis = redisFixture();
const page = readFileSync(join(import.meta.dirname, '../../../docs/operate/gpus-and-nodes.md'), 'utf8');
const recipe = /## Loading a model.*?```python\n(.*?)```/s.exec(page)?.[1];
const source = `
import functools, os, types
from celery import Celery
from celery.signals import worker_init, worker_process_init

app = Celery()
loaded_by = []
torch = types.SimpleNamespace(load=lambda path: loaded_by.append(os.getpid()) or types.SimpleNamespace(to=str))

${recipe}

@app.task(name='predict')
def predict():
    return {'isLoadedOnceByThisProcess': loaded_by == [os.getpid()], 'device': model()}
`;

test.concurrent.for(['prefork', 'threads', 'solo', 'gevent', 'asyncio'] as const)(
  "the manual's recipe loads a model once, before the first task and in the process that runs it: %s",
  async (pool, { onTestFinished }) => {
    const folder = join(sharedTempFolder(), `model-recipe-${pool}`);
    mkdirSync(folder, { recursive: true });
    const app = join(folder, 'ranker.py');
    writeFileSync(app, source);
    const connection = redis.connection();
    const packages = pool === 'gevent' || pool === 'asyncio' ? { requirements: withGreenPools } : {};
    const worker = await startLaunched({ ...packages, app, connection, pool, podUid: pool, queues: [pool] });
    const client = new Client(connection);
    onTestFinished(async () => {
      await Promise.all([client.close(), worker.stop(0)]);
    });
    const result = await client.task('predict', { queue: pool }).delay();
    expect(await result.get()).toEqual({ isLoadedOnceByThisProcess: true, device: 'cuda' });
  },
);
