// Ordinary changes around a pool, with the real controllers and quotas of Kubernetes and simulated nodes.
import { setTimeout as wait } from 'node:timers/promises';
import type { V1Secret } from '@kubernetes/client-node';
import { afterAll, beforeAll, describe, test, type TestContext } from 'vitest';
import { findTroubles } from '#core/reports/why/doctor/troubles.ts';
import { whyPool } from '#core/reports/why/pools/why-pool.ts';
import { connectionDigestAnnotation } from '#operator/desired/deployment.ts';
import type { RunningOperator } from '#operator/operator.ts';
import { unpackProgram } from '../../released/program-archive.ts';
import { lastRelease } from '../../released/releases.ts';
import { outOfClusterEnvironment, startTestOperator } from '../../support/operator.ts';
import { startBoundProcess } from '../../support/processes/bound-process.ts';
import { type RunningRedis, startRedis } from '../../support/redis.ts';
import { borrowCluster, type BorrowedCluster } from '../../support/shared-clusters/borrow-cluster.ts';
import { openPoolLab, patiently } from './pool-lab.ts';

/** The simulated nodes cannot pull the image of a pod with this label. */
const pullLabel = 'test.arpeggio.dev/image-pull';
const unpullable = { podLabels: { [pullLabel]: 'fails' } };
const cpu = (amount: string) => ({ resources: { requests: { cpu: amount } } });

let cluster: BorrowedCluster;
let server: RunningRedis;
let operator: RunningOperator;

async function startOperator(): Promise<void> {
  operator = await startTestOperator(cluster.chart, { environment: { ARPEGGIO_ALLOWED_POD_LABELS: pullLabel } });
}

beforeAll(async () => {
  [cluster, server] = await Promise.all([borrowCluster(), startRedis()]);
  await startOperator();
});
afterAll(async () => {
  await operator.stop();
  await Promise.all([cluster.stop(), server.stop()]);
});

/** Runs `prepare` while the operator of the last release leads, and then upgrades to today's. */
async function underReleasedOperator<Result>(prepare: () => Promise<Result>): Promise<Result> {
  await operator.stop();
  const program = unpackProgram(lastRelease.commit, 'operator');
  const env = {
    ...outOfClusterEnvironment(cluster.chart),
    KUBECONFIG: cluster.chart.kubeconfigPath,
    ARPEGGIO_ALLOWED_POD_LABELS: pullLabel,
  };
  const released = startBoundProcess([process.execPath, program.main], { cwd: program.folder, env });
  try {
    return await prepare();
  } finally {
    await released.stop(90_000);
    program.remove();
    await startOperator();
  }
}

function openPool(context: Pick<TestContext, 'expect' | 'onTestFinished'>, spec: object, quota?: string) {
  return openPoolLab({ cluster, server }, context, spec, quota);
}

describe.concurrent('a WorkerPool', { timeout: 600_000 }, () => {
  test('whose queues are all deleted shrinks to minReplicas, and spares its busy pods', async ({
    expect,
    onTestFinished,
  }) => {
    const lab = await openPool(
      { expect, onTestFinished },
      { autoscaling: { minReplicas: 1, maxReplicas: 4, scaleDownDelay: '1s' } },
    );
    await lab.redis.lpush('work', '{}', '{}', '{}', '{}');
    await expect.poll(lab.running, patiently).toEqual(Array(4).fill('shop:1'));
    const busy = (await lab.uids()).slice(0, 2);
    for (const uid of busy) await lab.hold(uid);
    await lab.kubectl('delete taskqueue work');
    await expect.poll(lab.uids, patiently).toEqual(busy);
    await expect.poll(lab.pool, patiently).toMatchObject({ status: { lastDecision: { reason: 'BusyPods' } } });
    await lab.redis.del('unacked');
    await expect.poll(lab.uids, patiently).toHaveLength(1);
    await lab.until('QueueNotFound');
    await lab.space.create('TaskQueue', 'work', {});
    await expect.poll(lab.uids, patiently).toHaveLength(4);
  });

  test('at a full quota removes its idle pod to make room for a rollout', async ({ expect, onTestFinished }) => {
    const lab = await openPool({ expect, onTestFinished }, { replicas: 3, ...cpu('100m') }, '300m');
    await expect.poll(lab.running, patiently).toEqual(Array(3).fill('shop:1'));
    const [idle, ...busy] = await lab.uids();
    for (const uid of busy) await lab.hold(uid);
    // The idle pod was busy a moment ago.
    const { metadata } = (await lab.pods()).find((pod) => pod.metadata?.uid === idle)!;
    await lab.kubectl(`annotate pod ${metadata!.name!} controller.kubernetes.io/pod-deletion-cost=1`);
    await lab.change({ image: 'shop:2', ...unpullable });
    await expect.poll(lab.running, patiently).toEqual(['none', 'shop:1', 'shop:1']);
    expect(await lab.uids()).toEqual(expect.arrayContaining(busy));

    await lab.change({ podLabels: null });
    await expect.poll(lab.running, patiently).toEqual(Array(3).fill('shop:2'));
    await lab.until('Ready');
    const strategy = async () => (await lab.deployment()).spec?.strategy?.rollingUpdate;
    await expect.poll(strategy, patiently).toEqual({ maxSurge: '25%', maxUnavailable: '25%' });
  });

  test('that wants more pods than its quota allows completes a rollout', async ({ expect, onTestFinished }) => {
    const lab = await openPool({ expect, onTestFinished }, { replicas: 10, ...cpu('100m') }, '200m');
    await expect.poll(lab.running, patiently).toEqual(['shop:1', 'shop:1']);
    await lab.change({ image: 'shop:2' });
    await expect.poll(lab.running, patiently).toEqual(['shop:2', 'shop:2']);
  });

  test('at a full ResourceQuota brings back its old pod if the replacement pod cannot start', async ({
    expect,
    onTestFinished,
  }) => {
    const lab = await openPool({ expect, onTestFinished }, { replicas: 1, ...cpu('100m') }, '100m');
    await lab.until('Ready');
    await lab.change({ image: 'shop:2', ...unpullable });
    await expect.poll(lab.message, patiently).toMatch(/ImagePullFailed.*shop:2.* were restored.*rollout restart/);
    expect(await lab.running()).toEqual(['shop:1']);
    expect((await lab.pool()).status).toMatchObject({ template: { state: 'Failed' }, rolledOutGeneration: 1 });
    const restored = await lab.uids();
    // A second attempt would have removed the pod by then.
    await wait(10_000);
    expect(await lab.uids()).toEqual(restored);

    await lab.change({ image: 'shop:3', podLabels: null });
    await expect.poll(lab.running, patiently).toEqual(['shop:3']);
    await lab.until('Ready');
  });

  test('restores its old pod if the new pod still exceeds the ResourceQuota, and tries again after `kubectl rollout restart`', async ({
    expect,
    onTestFinished,
  }) => {
    const lab = await openPool({ expect, onTestFinished }, { replicas: 2, ...cpu('100m') }, '200m');
    await expect.poll(lab.running, patiently).toEqual(['shop:1', 'shop:1']);
    await lab.change({ image: 'shop:2', ...cpu('150m') });
    await expect.poll(lab.message, patiently).toMatch(/exceeded quota: team.* were restored/);
    expect(await lab.running()).toEqual(['shop:1', 'shop:1']);
    await lab.merge(lab.path('resourcequotas/team'), { spec: { hard: { cpu: '300m' } } });
    await lab.kubectl('rollout restart deployment/cpu');
    await expect.poll(lab.running, patiently).toEqual(['shop:2', 'shop:2']);
    await lab.until('Ready');
  });

  test('at a full ResourceQuota restores its old pods a second time if `kubectl rollout restart` repeats a failed rollout', async ({
    expect,
    onTestFinished,
  }) => {
    const lab = await openPool({ expect, onTestFinished }, { replicas: 2, ...cpu('100m') }, '200m');
    await expect.poll(lab.running, patiently).toEqual(['shop:1', 'shop:1']);
    await lab.change({ image: 'shop:2', ...unpullable });
    await expect.poll(lab.message, patiently).toContain('were restored');
    await lab.kubectl('rollout restart deployment/cpu');
    await expect.poll(lab.running, patiently).toEqual(['none', 'shop:1']);
    const kept = (await lab.pods()).find(({ status }) => status?.phase === 'Running')!.metadata!.uid;
    await expect.poll(lab.message, patiently).toContain('were restored');
    expect(await lab.running()).toEqual(['shop:1', 'shop:1']);
    expect(await lab.uids()).toContain(kept);
    await expect.poll(async () => JSON.stringify((await lab.deployment()).spec), patiently).toContain('restartedAt');
  });

  test('at a full ResourceQuota completes a rollout once the missing ServiceAccount of its new pods is created', async ({
    expect,
    onTestFinished,
  }) => {
    const lab = await openPool({ expect, onTestFinished }, { replicas: 1, ...cpu('100m') }, '100m');
    await lab.until('Ready');
    await lab.change({ image: 'shop:2', serviceAccountName: 'late' });
    await expect.poll(lab.message, patiently).toContain('"late" not found');
    await lab.kubectl('create serviceaccount late');
    await expect.poll(lab.running, patiently).toEqual(['shop:2']);
  });

  test('loses its ServiceAccount when serviceAccountName is removed', async (context) => {
    const lab = await openPool(context, { replicas: 0, serviceAccountName: 'admin' });
    const podSpec = async () => (await lab.deployment()).spec?.template.spec;
    await context.expect.poll(podSpec, patiently).toMatchObject({ serviceAccountName: 'admin' });
    await lab.change({ image: 'shop:2', serviceAccountName: null });
    await context.expect.poll(podSpec, patiently).toMatchObject({ containers: [{ image: 'shop:2' }] });
    context.expect(await podSpec()).not.toHaveProperty('serviceAccountName');
  });

  test('with a GPU restores its only pod after a failed rollout, and scales with the old template until the spec is corrected', async ({
    expect,
    onTestFinished,
  }) => {
    const lab = await openPool({ expect, onTestFinished }, { replicas: 1, accelerator: {} });
    const images = async () => (await lab.pods()).map(({ spec }) => spec?.containers[0]?.image);
    const untilRestored = async () => {
      // A restart first replaces the restored pod by an equal one, until the operator tries the release again.
      await expect.poll(images, patiently).toEqual(['shop:2']);
      expect(await lab.running()).not.toContain('shop:2');
      await expect.poll(lab.running, patiently).toEqual(['shop:1']);
      await expect.poll(lab.message, patiently).toMatch(/previous pod template.*ImagePullFailed.* were restored/);
    };
    await lab.until('Ready');
    await lab.change({ image: 'shop:2', ...unpullable });
    await untilRestored();
    await lab.kubectl('rollout restart deployment/cpu');
    await untilRestored();
    await lab.change({ replicas: 0 });
    await expect.poll(lab.running, patiently).toEqual([]);
    await lab.change({ replicas: 2 });
    await expect.poll(lab.running, patiently).toEqual(['shop:1', 'shop:1']);
    expect((await lab.pool()).status).toMatchObject({ template: { state: 'Failed' }, why: 'TemplateFailed' });
    expect((await lab.deployment()).spec?.strategy?.rollingUpdate).toEqual({ maxSurge: 0, maxUnavailable: 1 });
    await lab.change({ image: 'shop:3', podLabels: null });
    await expect.poll(lab.running, patiently).toEqual(['shop:3', 'shop:3']);
    await lab.until('Ready');
    await lab.change({ volumes: [{ name: 'models', mountPath: '/m', persistentVolumeClaim: { claimName: 'typo' } }] });
    await expect.poll(lab.message, patiently).toMatch(/persistentvolumeclaim "typo" not found.* were restored/);
  });

  test('whose Deployment is paused keeps scaling, and says why its rollout waits', async ({
    expect,
    onTestFinished,
  }) => {
    const lab = await openPool({ expect, onTestFinished }, { replicas: 1 });
    await lab.until('Ready');
    await lab.kubectl('rollout pause deployment/cpu');
    await lab.change({ image: 'shop:2', replicas: 2 });
    await lab.until('RolloutPaused');
    await expect.poll(lab.running, patiently).toEqual(['shop:1', 'shop:1']);
    expect(whyPool(await lab.pool()).sentence).toMatch(/previous pod template.*kubectl rollout resume deployment\/cpu/);
    await lab.kubectl('rollout resume deployment/cpu');
    await expect.poll(lab.running, patiently).toEqual(['shop:2', 'shop:2']);
    await lab.until('Ready');
  });

  test.for([
    ['refused', { podLabels: { team: 'shop' } }],
    ['taken back', unpullable],
  ] as const)(
    'reports that no pod serves a newly added queue if the rollout that adds the queue is %s',
    async ([, change], { expect, onTestFinished }) => {
      const lab = await openPool({ expect, onTestFinished }, { replicas: 1, accelerator: {} });
      await lab.space.create('TaskQueue', 'more', {});
      await lab.until('Ready');
      await lab.change({ queues: ['work', 'more'], ...change });
      await expect.poll(lab.message, patiently).toContain('does not serve the queue more, because');
      // Other tests need the GPU.
      await lab.change({ replicas: 0 });
    },
  );

  test('with adaptive scaling reports that a full quota stops its growth', async ({ expect, onTestFinished }) => {
    const autoscaling = { policy: 'Adaptive', maxReplicas: 3 };
    const lab = await openPool({ expect, onTestFinished }, { autoscaling, ...cpu('100m') }, '100m');
    await lab.redis.lpush('work', '{}', '{}', '{}', '{}');
    const obstacle = async () => (await lab.pool()).status?.adaptive?.obstacle;
    await expect.poll(obstacle, patiently).toContain('ResourceQuota');
  });

  test('reports only the error of its current pod template', async ({ expect, onTestFinished }) => {
    const celery = { runtime: 'Celery', celery: { app: 'shop', beat: { resources: {} } } };
    const lab = await openPool({ expect, onTestFinished }, { replicas: 1, ...celery, ...unpullable }, '1');
    const messages = async () => JSON.stringify((await lab.pool()).status?.conditions);
    await expect.poll(messages, patiently).toMatch(/must specify.* spec\.resources.*must specify.* spec\.celery\.beat/);
    await lab.change({ ...cpu('2'), celery: { beat: cpu('10m') } });
    await expect.poll(lab.message, patiently).toContain('exceeded quota');
    await lab.change(cpu('50m'));
    await lab.until('ImagePullFailed');
    await expect
      .poll(lab.pool, patiently)
      .toMatchObject({ status: { template: { failure: { reason: 'ImagePullFailed' } } } });
    await expect.poll(messages, patiently).not.toContain('quota');

    await lab.change({ podLabels: null, nodeSelector: { no: 'node' } });
    await expect.poll(messages, patiently).toMatch(/1 of 1 pods cannot be scheduled/);
    await expect.poll(messages, patiently).not.toContain('cannot be pulled');
    expect((await lab.pods()).filter(({ metadata }) => metadata?.labels?.[pullLabel])).toHaveLength(2);
  });
});

describe('a pool', { timeout: 600_000 }, () => {
  const autoscaling = { maxReplicas: 2, scaleDownDelay: '1s' };

  test.concurrent.for([
    { reason: 'DeploymentRefused', change: { resources: { requests: { memmory: '1Gi' } }, verifyTemplate: true } },
    { reason: 'LabelNotAllowed', change: { podLabels: { team: 'shop' } } },
  ])(
    'keeps scaling with its previous pod template after a change fails with $reason',
    async ({ reason, change }, { expect, onTestFinished }) => {
      const lab = await openPool({ expect, onTestFinished }, { autoscaling });
      await lab.until('ScaledToZero');
      await lab.change({ image: 'shop:2', ...change });
      await lab.until(reason);
      await lab.redis.lpush('work', '{}', '{}');
      await expect.poll(lab.running, patiently).toEqual(['shop:1', 'shop:1']);
      await lab.redis.del('work');
      await expect.poll(lab.running, patiently).toEqual([]);
      expect(whyPool(await lab.pool()).sentence).toMatch(
        /^WorkerPool cpu keeps scaling with its previous pod template/,
      );
    },
  );

  test.concurrent('keeps scaling if an admission policy forbids updates of its Deployment', async ({
    expect,
    onTestFinished,
  }) => {
    const lab = await openPool({ expect, onTestFinished }, { autoscaling });
    await lab.until('ScaledToZero');
    const { name } = lab.space;
    const matchConstraints = {
      namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': name } },
      resourceRules: [{ apiGroups: ['apps'], apiVersions: ['v1'], operations: ['UPDATE'], resources: ['deployments'] }],
    };
    const specs = {
      policies: { matchConstraints, validations: [{ expression: "'team' in object.metadata.labels" }] },
      policybindings: { policyName: name, validationActions: ['Deny'] },
    };
    for (const [plural, spec] of Object.entries(specs)) {
      const path = `/apis/admissionregistration.k8s.io/v1/validatingadmission${plural}`;
      await cluster.api.expect('POST', path, { metadata: { name }, spec });
      onTestFinished(() => cluster.api.expect('DELETE', `${path}/${name}`).then(() => undefined));
    }
    const update = () => lab.kubectl('label deployment cpu a=b --dry-run=server').catch(String);
    await expect.poll(update, patiently).toContain('denied');
    await lab.redis.lpush('work', '{}', '{}');
    await expect.poll(lab.message, patiently).toMatch(/keeps scaling/);
    await expect.poll(lab.running, patiently).toEqual(['shop:1', 'shop:1']);
    await lab.redis.del('work');
    await expect.poll(lab.running, patiently).toEqual([]);
  });

  test.concurrent('reports a HorizontalPodAutoscaler that also scales its Deployment, and does not override that autoscaler', async ({
    expect,
    onTestFinished,
  }) => {
    const lab = await openPool({ expect, onTestFinished }, { replicas: 2 });
    const replicas = async () => (await lab.deployment()).spec?.replicas;
    const findings = async () => findTroubles({ pools: [await lab.pool()] }).map(({ why }) => why.command);
    await lab.until('Ready');
    await lab.kubectl('scale deployment cpu --replicas=1');
    await expect.poll(replicas, patiently).toBe(2);
    await lab.kubectl('autoscale deployment cpu --name=leftover --max=1');
    const command = 'delete horizontalpodautoscaler leftover';
    await expect.poll(findings, patiently).toEqual([`kubectl ${command} -n ${lab.space.name}`]);
    expect([await replicas(), (await lab.pool()).status?.why]).toEqual([1, 'OtherScaler']);
    await lab.kubectl(command);
    await expect.poll(replicas, patiently).toBe(2);
    await expect.poll(findings, patiently).toEqual([]);
  });
});

describe("a WorkerPool's broker connection Secret", { timeout: 600_000 }, () => {
  type Lab = Awaited<ReturnType<typeof openPool>>;

  /** Proves that the pool was reconciled after the operator had read the Secret, which it does every five seconds. */
  async function untilSeen(lab: Lab, reason = 'Ready'): Promise<void> {
    await wait(8_000);
    const { metadata } = await lab.pool();
    await lab.change({ preference: metadata.generation });
    await lab.kubectl(
      `wait workerpool/cpu --timeout=2m --for=jsonpath={.status.observedGeneration}=${metadata.generation + 1}`,
    );
    await lab.until(reason);
  }

  test("causes the worker and beat pods to be replaced only when the Secret's data changes", async ({
    expect,
    onTestFinished,
  }) => {
    const lab = await openPool(
      { expect, onTestFinished },
      { replicas: 1, runtime: 'Celery', celery: { app: 'shop', beat: {} } },
    );
    await expect.poll(lab.running, patiently).toEqual(['shop:1', 'shop:1']);
    await lab.until('Ready');
    const before = await lab.uids();
    expect((await lab.deployment('cpu-beat')).spec?.template.metadata?.annotations).toMatchObject({
      'cluster-autoscaler.kubernetes.io/safe-to-evict': 'true',
    });
    await lab.kubectl('label secret arpeggio team=media');
    await untilSeen(lab);
    expect(await lab.uids()).toEqual(before);

    await operator.stop();
    const { type, data } = (await cluster.api.expect('GET', lab.path('secrets/arpeggio'))) as V1Secret;
    await lab.kubectl('delete secret arpeggio');
    await startOperator();
    await lab.until('ConnectionNotReady');
    await cluster.api.expect('POST', lab.path('secrets'), { metadata: { name: 'arpeggio' }, type, data });
    await untilSeen(lab);
    expect(await lab.uids()).toEqual(before);

    await operator.stop();
    await lab.merge(lab.path('secrets/arpeggio'), { stringData: { prioritySeparator: ':' } });
    await startOperator();
    await expect.poll(async () => (await lab.uids()).filter((uid) => before.includes(uid)), patiently).toEqual([]);
  });

  test("does not appear changed after an upgrade from the last release, so the pool's pod is not replaced", async ({
    expect,
    onTestFinished,
  }) => {
    const stateOf = async ({ deployment, uids }: Lab) => {
      const annotations = (await deployment()).metadata!.annotations!;
      return [annotations[connectionDigestAnnotation], annotations['arpeggio.dev/quota-rollout'], await uids()];
    };
    const [lab, before] = await underReleasedOperator(async () => {
      const opened = await openPool({ expect, onTestFinished }, { replicas: 1, ...cpu('100m') }, '100m');
      await opened.until('Ready');
      await opened.kubectl('annotate secret arpeggio stamped=now');
      await opened.change({ image: 'shop:2', ...unpullable });
      await expect.poll(opened.message, patiently).toContain('were restored');
      return [opened, await stateOf(opened)] as const;
    });
    expect(before).not.toContain(undefined);
    await untilSeen(lab, 'TemplateFailed');
    expect(await stateOf(lab)).toEqual(before);
  });

  test('can be annotated after an upgrade from the last release without causing a busy pod to be replaced', async ({
    expect,
    onTestFinished,
  }) => {
    const lab = await underReleasedOperator(async () => {
      const opened = await openPool({ expect, onTestFinished }, { replicas: 1 });
      await opened.until('Ready');
      await opened.hold((await opened.uids())[0]!);
      return opened;
    });
    const before = await lab.uids();
    // Until the digest is recorded, any write to the Secret counts as a change. `Ready` may be the old operator's.
    const annotations = async () => (await lab.deployment()).metadata?.annotations;
    await expect.poll(annotations, patiently).toHaveProperty([connectionDigestAnnotation]);
    await untilSeen(lab);
    await lab.kubectl('annotate secret arpeggio stamped=now');
    await untilSeen(lab);
    expect(await lab.uids()).toEqual(before);
    await lab.merge(lab.path('secrets/arpeggio'), { stringData: { prioritySeparator: ':' } });
    await expect.poll(lab.uids, patiently).not.toContain(before[0]);
  });
});
