import { test } from 'vitest';
import { patiently, poolOf, queueOf, type EffectsLab } from './effects-lab.ts';

/** Other lanes have a queue `default` too, so each operator serves a namespace with that name. */
export function testSameNames(labs: readonly EffectsLab[]): void {
  test('namespaces that use the same names each take their own tasks along when their queue is renamed', async ({
    expect,
  }) => {
    const run = 'renamed';
    for (const lab of labs) await lab.apply(queueOf('default'));
    for (const lab of labs) {
      await lab.send('default', 3, { task: 'mark', kwargs: { run, step: lab.namespace } });
      await expect.poll(() => lab.queueStatus('default'), patiently).toMatchObject({ waiting: 3 });
    }
    for (const lab of labs) {
      await lab.apply(queueOf('default', { queueName: 'orders' }), poolOf('cpu', 'default', { replicas: 1 }));
      expect(await lab.untilMarks(run, 3)).toEqual([lab.namespace, lab.namespace, lab.namespace]);
      await lab.clear();
    }
  });
}
