// The steps in a batch of a `BatchTask` skip Celery's tracer. Each must store what the tracer stores for it alone.
import { mkdtempDisposable } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { ROOT } from '../../../scripts/command.ts';
import { runPython, withGreenPools } from '../../support/celery/celery.ts';
import { startLaunched } from '../../support/launched-celery.ts';
import { redisFixture } from '../../support/redis/fixture.ts';

const app = new URL('../celery/batch_tasks.py', import.meta.url).pathname;
const redis = redisFixture();

/** Prints the stored results by case: first those of one batch, then those of steps that may share none. */
const source = `
import json
from batch_tasks import *
arrays = {'arpeggio_arrays': {'isList': False, 'most': 1000, 'mayStore': True}, 'arpeggio_values_above': 1000}
cases = {
    'number': (1, {}),
    'cached': (1, {'arpeggio_name_worker': True}),
    'client id': (1, {'arpeggio_follows': {'chain': 1, 'children_by_chain': '[[["next", null], null]]'}}),
    'array': ('array', {}),
    'unread': ('set', {'arpeggio_follows': {'chain': 1, 'is_read': False}, 'x-arpeggio-ignore-result': True}),
    'large text': ('large text', {}),
    'large array': ('large array', {}),
    'unencodable': ('set', {}),
}
def stored(run, more):
    ids = {name: f'{run:08x}-0000-8000-8000-{at:011x}0' for at, name in enumerate(cases)}
    for name, (item, own) in cases.items():
        task_id = f'client-{run}' if name == 'client id' else ids[name]
        step = {'arpeggio_step_id': [ids[name], task_id]} if name == 'client id' else {}
        headers = {'arpeggio_key': f'run/1/{name}', 'arpeggio_follows': {'chain': 1}, **arrays, **step, **own, **more}
        values.apply_async([item], task_id=task_id, headers=headers)
    ids['under the client id'] = f'client-{run}'
    def read(task_id):
        while not (text := app.backend.client.get(app.backend.get_key_for_task(task_id))): time.sleep(0.02)
        return {name: value for name, value in json.loads(text).items() if name not in ('task_id', 'date_done', 'traceback')}
    return {name: read(each) for name, each in ids.items()}
print(json.dumps([stored(1, {}), stored(2, {'arpeggio_on_lost': 'Fail'})]))
`;

test('the steps of a batch store their small results together, and each the same result as alone', async () => {
  await using volume = await mkdtempDisposable(join(tmpdir(), 'arpeggio-batched-steps-'));
  const connection = { ...redis.connection(), values: 'volume://values' };
  const env = { PYTHONPATH: `${ROOT}/python`, ARPEGGIO_VALUES_PATH: volume.path };
  const options = { app, connection, env, requirements: withGreenPools };
  const pod = await startLaunched({ ...options, podUid: 'pod' });
  onTestFinished(() => pod.stop(0).then(() => undefined));
  let log = '';
  for (const stream of [pod.child.stdout, pod.child.stderr]) stream?.on('data', (text) => (log += String(text)));

  const [together, alone] = JSON.parse(await runPython(options, source)) as Record<string, unknown>[];
  expect(together).toEqual(alone);
  expect(together).toMatchObject({
    cached: { worker: 'celery@pod' },
    'under the client id': { result: 1, children: [[['next', null], null]] },
    array: { result: { 'arpeggio.dev/inline': expect.any(String) as unknown } },
    unread: { status: 'SUCCESS', result: null },
    'large text': { arpeggio_value: 'reference' },
    unencodable: { status: 'FAILURE' },
  });
  const ids = /Task values\[(.*)\] succeeded in \S+, in one batch/.exec(log)?.[1]?.split(', ');
  expect(ids?.map((id) => id.slice(-2))).toEqual(['00', '10', '-1', '30', '40']);
});
