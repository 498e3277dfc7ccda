// How real pods get the launcher: from a ConfigMap, and through an upgrade from the last release.
import { expect, test, vi } from 'vitest';
import { OPERATOR_NAMESPACE } from '../../tools/demo/install.ts';
import { unpackProgram } from '../released/program-archive.ts';
import { lastRelease } from '../released/releases.ts';
import { startBoundProcess } from '../support/processes/bound-process.ts';
import { isFullRun } from '../support/vitest/full-run.ts';
import { celeryPoolOf, createDeviceTasks } from './celery-pool-fields.ts';
import { patiently, queueOf, type EffectsLab } from './effects-lab.ts';

const OPERATOR = 'deployment/arpeggio-operator';

/** The sizes of a pool's Pod objects, including their `managedFields`. */
async function podSizes(lab: EffectsLab, pool: string): Promise<number[]> {
  return (await lab.podsOf(pool)).map((pod) => JSON.stringify(pod).length);
}

/** Needs the tasks of `createDeviceTasks`. */
export function testLauncherConfigMap(lab: EffectsLab): void {
  test('the manifest of a Celery worker pod is under 20 KB, and the ConfigMap with its startup code is recreated if deleted', async () => {
    const task = { task: 'look', args: [0], queue: 'small' };
    await lab.apply(queueOf('small'), celeryPoolOf('small', {}, { concurrency: 1 }));
    expect(await lab.run('small', task)).toMatchObject({ state: 'Succeeded' });
    expect((await podSizes(lab, 'small'))[0]).toBeLessThan(20_000);

    const configMaps = () => lab.kubectl('get', 'configmaps', '-l', 'arpeggio.dev/pool=small', '-o', 'name');
    const before = await configMaps();
    await lab.kubectl('delete', before.trim());
    // The kubelet caches an immutable ConfigMap while a pod mounts it, so the pod must go first.
    await lab.apply(celeryPoolOf('small', {}, { concurrency: 1, replicas: 0 }));
    await vi.waitFor(async () => expect(await lab.podsOf('small')).toEqual([]), patiently);
    await lab.apply(celeryPoolOf('small', {}, { concurrency: 1 }));
    expect(await lab.run('small-again', task)).toMatchObject({ state: 'Succeeded' });
    await vi.waitFor(async () => expect(await configMaps()).toBe(before), { timeout: 400_000, interval: 2_000 });
    await lab.kubectl('delete', 'workerpool', 'small');
  });
}

/** It stops the operator, so nothing may run beside it. */
export function testLauncherUpgrade(lab: EffectsLab): void {
  if (!isFullRun) return;
  const operator = (...words: string[]) => lab.stage.kubectl.run([...words, '-n', OPERATOR_NAMESPACE]);
  const poolOf = (replicas: number) => celeryPoolOf('old', {}, { concurrency: 1, replicas });
  const readyPods = () => lab.kubectl('get', 'pods', '-o', 'jsonpath={.items[*].status.containerStatuses[0].ready}');
  /** The last word of each pod's command. */
  const launcherDigests = async () => {
    const path = 'jsonpath={.items[*].spec.containers[0].command[-1]}';
    return (await lab.kubectl('get', 'pods', '-l', 'arpeggio.dev/pool=old', '-o', path)).trim().split(' ');
  };

  async function withoutOperator(work: () => Promise<void>): Promise<void> {
    const replicas = await operator('get', OPERATOR, '-o', 'jsonpath={.spec.replicas}');
    await operator('scale', OPERATOR, '--replicas=0');
    try {
      const pods = () => operator('get', 'pods', '-l', 'app.kubernetes.io/component=operator', '-o', 'name');
      await expect.poll(pods, { ...patiently, interval: 2_000 }).toBe('');
      await work();
    } finally {
      await operator('scale', OPERATOR, `--replicas=${replicas}`);
    }
  }

  /** The released operator runs outside the cluster, where the names of Services do not resolve. */
  async function startBusyPoolOnRelease(): Promise<void> {
    const { data } = JSON.parse(await lab.kubectl('get', 'secret', 'arpeggio', '-o', 'json')) as { data: object };
    const host = lab.stage.redis.options.host ?? '';
    const keys = Object.entries(data).map(([key, value]) => [key, atob(String(value)).replace(/@[^:]+:/, `@${host}:`)]);
    await lab.kubectl(
      'patch',
      'secret',
      'arpeggio',
      '-p',
      JSON.stringify({ stringData: Object.fromEntries(keys) as object }),
    );
    const program = unpackProgram(lastRelease.commit, 'operator');
    const released = startBoundProcess([process.execPath, program.main], {
      env: {
        KUBECONFIG: lab.stage.cluster.kubeconfigPath,
        ARPEGGIO_NAMESPACE: lab.namespace,
        ARPEGGIO_WATCH_NAMESPACES: lab.namespace,
        ARPEGGIO_POD_NAME: 'released',
        ARPEGGIO_WORKER_IMAGE: 'unused',
        ARPEGGIO_HEALTH_PORT: '0',
      },
    });
    try {
      await lab.apply(queueOf('old'), poolOf(1));
      await lab.applyCanvas('training', { task: 'await_file', args: ['/tmp/done'], queue: 'old' });
      await vi.waitFor(
        async () => expect(await lab.queueStatus('old'), released.output()).toMatchObject({ inFlight: 1 }),
        patiently,
      );
    } finally {
      await released.stop();
      program.remove();
    }
  }

  test(`upgrading the operator does not interrupt a busy Celery pod that Arpeggio ${lastRelease.version} created`, async () => {
    await createDeviceTasks(lab);
    await withoutOperator(startBusyPoolOnRelease);
    const name = (await lab.podsOf('old'))[0]?.metadata.name ?? '';
    const [released] = await launcherDigests();
    // The second pod shows that this operator has applied the Deployment.
    await lab.apply(poolOf(2));
    await expect.poll(launcherDigests, patiently).toEqual([released, released]);
    expect((await lab.podsOf('old')).filter(({ metadata }) => metadata.deletionTimestamp)).toEqual([]);
    await lab.kubectl('exec', name, '--', 'mkdir', '/tmp/done');
    expect(await lab.untilOver('training')).toMatchObject({ state: 'Succeeded', result: name });
    await lab.apply(poolOf(1));
    await expect
      .poll(async () => (await launcherDigests()).map((each) => each === released), patiently)
      .toEqual([false]);
  });

  test('a Celery worker pod can start while no operator is running', async () => {
    await withoutOperator(async () => {
      await lab.kubectl('scale', 'deployment/old', '--replicas=2');
      await expect.poll(readyPods, { ...patiently, interval: 2_000 }).toBe('true true');
    });
    await lab.clear();
  });
}
