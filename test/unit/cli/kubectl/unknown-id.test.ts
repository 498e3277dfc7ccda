import { expect, test } from 'vitest';
import { showTrees } from '#cli/kubectl/runs/get-runs.ts';
import { showWhy } from '#cli/kubectl/runs/why-command.ts';
import type { KubeRequest } from '#io/kube/client.ts';
import { KubeError } from '#io/kube/kube-error.ts';
import { listOf, performed } from './fake-call.ts';

const uuid = '5b0e7c1a-91c2-4d3e-8f40-0123456789ab';

function answer({ path }: KubeRequest): object | undefined {
  if (path.includes('data.arpeggio.dev')) throw new KubeError('ServerFailed', 'Redis does not answer', { status: 503 });
  return path.endsWith('s') ? listOf([]) : undefined;
}

test.each([
  ['why', uuid],
  ['why', 'order-7'],
  ['tree', uuid],
  ['tree', 'order-7'],
])(
  'while Redis does not answer, `kubectl arpeggio %s %s` reports the outage, because it cannot rule out that the id belongs to a task',
  async (command, id) => {
    const { code, err } = await performed(command === 'why' ? showWhy : showTrees, { words: [id], answer });
    const message = err.trim().split('\n').at(-1);
    expect([code, message]).toEqual([2, expect.stringContaining('Redis does not answer')]);
    if (id === uuid) expect(message).not.toContain('there is no Workflow');
  },
);

test('`kubectl arpeggio why` rejects a kind without a name, such as `pool/`', async () => {
  const { code, err } = await performed(showWhy, { words: ['pool/'], answer: () => listOf([]) });
  expect([code, err]).toEqual([2, expect.stringContaining('the name of the WorkerPool is missing')]);
});
