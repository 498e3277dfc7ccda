import { join } from 'node:path';
import { test } from 'vitest';
import { REPOSITORY } from '../../tools/cluster/folders.ts';
import { killPodProcesses } from '../../tools/cluster/pod-process.ts';
import { OPERATOR_NAMESPACE } from '../../tools/demo/install.ts';
import { leaderOf } from '../../tools/demo/leader-of.ts';
import { patiently, type EffectsLab } from './effects-lab.ts';
import { openPlugin } from './plugin-user.ts';
import { expectNoBadFinding } from './doctor-findings.ts';

const example = join(REPOSITORY, 'examples/model-release');

/** Kills the leader of this namespace twice, which its other namespaces notice too. */
export function testModelRelease(lab: EffectsLab): void {
  test('the model-release example succeeds although the operator is killed during the training loop and again while waiting for approval', async ({
    expect,
  }) => {
    const { cluster, kubectl } = lab.stage;
    const patch = (kind: string, spec: object) =>
      lab.kubectl('patch', kind, 'releases', '--type=merge', '-p', JSON.stringify({ spec }));
    const kill = async (pod: string): Promise<void> => {
      expect(killPodProcesses(pod)).toBeGreaterThan(0);
      await kubectl.run(['delete', 'pod', pod, '-n', OPERATOR_NAMESPACE, '--grace-period=0', '--force']);
    };
    const status = () => lab.statusOf('model-release');
    const pass = async () => (await status()).steps?.find(({ name }) => name === 'model')?.pass ?? 0;
    const plugin = await openPlugin(cluster, kubectl, lab.namespace);

    await lab.kubectl('apply', '-f', join(example, 'pools.yaml'));
    await patch('workerpool', { autoscaling: { scaleDownDelay: '5s' } });
    // The six passes would otherwise be over before the test sees one.
    await patch('taskqueue', { rateLimit: '20/m' });
    const first = await leaderOf(kubectl, lab.namespace);
    expect(await lab.podsOf('releases')).toEqual([]);
    await lab.kubectl('apply', '-f', join(example, 'workflow.yaml'));
    await expect.poll(pass, patiently).toBeGreaterThanOrEqual(2);
    await kill(first);
    expect(await status()).not.toHaveProperty('waitingFor');
    await patch('taskqueue', { rateLimit: null });
    await lab.applyCanvas('next', { template: { name: 'model-release', parameters: { tenant: 'acme' } } });

    await expect.poll(status, patiently).toMatchObject({ state: 'WaitingForSignal' });
    await expect.poll(() => lab.statusOf('next'), patiently).toMatchObject({ state: 'WaitingForLimit' });
    await expect.poll(() => lab.podsOf('releases'), patiently).toEqual([]);
    await kill(await leaderOf(kubectl, lab.namespace));
    await plugin.run('signal', 'model-release', 'sign-off', 'true', '--note', 'metrics fine');

    expect(await lab.untilOver('model-release')).toMatchObject({
      state: 'Succeeded',
      result: { released: 'acme', epochs: 6 },
      signals: [{ signal: 'sign-off', verified: true, note: 'metrics fine' }],
    });
    await expect.poll(() => lab.statusOf('next'), patiently).toMatchObject({ state: 'WaitingForSignal' });
    await expectNoBadFinding(cluster, lab.namespace);
  });
}
