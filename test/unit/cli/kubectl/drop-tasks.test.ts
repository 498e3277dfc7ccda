import { expect, test } from 'vitest';
import { dropTasks } from '#cli/kubectl/tasks/drop-tasks.ts';
import type { KubeRequest } from '#io/kube/client.ts';
import { KubeError } from '#io/kube/kube-error.ts';
import { listOf, performed } from './fake-call.ts';

/** Drops a task of the queue `mail`. `served` has the queues of the only pool, or is absent if pools cannot be listed. */
function drop(served: readonly string[] | undefined, options: object = {}) {
  const metadata = { name: 'a', namespace: 'ml' };
  const answer = ({ path }: KubeRequest): object => {
    if (path.endsWith('/queuedtasks')) return listOf([{ metadata, task: 'send', taskId: 'a', queue: 'mail' }]);
    if (!path.endsWith('/workerpools')) return listOf([]);
    if (served === undefined) throw new KubeError('Forbidden', 'you may not');
    return listOf([{ metadata, spec: { queues: served } }]);
  };
  return performed((call) => dropTasks(call, ['a']), { answer, options });
}

test('`kubectl arpeggio tasks drop` on a queue without a WorkerPool warns that callers on rpc:// are not notified', async () => {
  const { code, err } = await drop(['other']);
  expect(code).toBe(0);
  expect(err).toMatch(/^no WorkerPool serves TaskQueue mail, .*rpc:\/\/, is not told\n$/);
});

test.each([
  ['a pool serves the queue', ['mail'], {}],
  ['the pools cannot be listed', undefined, {}],
  ['it is a dry run', ['other'], { dryRun: true }],
])(
  '`kubectl arpeggio tasks drop` gives no warning about unnotified rpc:// callers if %s',
  async (_when, served, options) => {
    expect(await drop(served, options)).toMatchObject({ code: 0, err: '' });
  },
);
