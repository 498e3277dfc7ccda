import { describe, expect, test } from 'vitest';
import { parseConnection } from '#core/connection/connection.ts';
import { valueVolumePath } from '#core/connection/value-volume.ts';
import type { WorkerPool, WorkerPoolSpec } from '#core/resources/worker-pool/worker-pool.ts';
import { mountsIn, mountsOf, extraKeysIn, extraKeysOf } from '#operator/desired/connection-volume.ts';
import { findForbiddenAnnotation } from '#operator/desired/pod-annotations.ts';
import { buildDeployment } from '#operator/desired/deployment.ts';
import { findDroppedFields } from '#operator/desired/dropped-fields.ts';
import type { Deployment } from '#operator/observed/observed-objects.ts';

function aPool(spec: Partial<WorkerPoolSpec> = {}): WorkerPool {
  return {
    apiVersion: 'arpeggio.dev/v1alpha1',
    kind: 'WorkerPool',
    metadata: {
      name: 'train',
      namespace: 'ml',
      uid: 'pool-uid',
      resourceVersion: '1',
      generation: 1,
      creationTimestamp: '2026-01-01T00:00:00Z',
    },
    spec: { queues: ['gpu'], runtime: 'TypeScript', image: 'img:1', concurrency: 2, drainTimeout: '1h', ...spec },
  };
}

const inputs = { replicas: 3, queueNames: ['gpu', 'gpu.fast'], connection: 'arpeggio', defaultImage: 'worker:0' };

function podOf(spec: Partial<WorkerPoolSpec> = {}, more: object = {}) {
  return buildDeployment(aPool(spec), { ...inputs, ...more }).spec.template.spec!;
}
function containerOf(spec: Partial<WorkerPoolSpec> = {}) {
  return podOf(spec).containers[0]!;
}

describe('the Deployment of a worker pool', () => {
  test('is owned by the pool, has its name, and has the number of replicas that scaling decided', () => {
    const { metadata, spec } = buildDeployment(aPool(), inputs);
    expect(metadata).toMatchObject({
      name: 'train',
      namespace: 'ml',
      ownerReferences: [{ uid: 'pool-uid', controller: true }],
    });
    expect(spec.replicas).toBe(3);
  });

  test('selects its pods by labels that all of them carry', () => {
    const { spec } = buildDeployment(aPool(), inputs);
    expect(spec.template.metadata?.labels).toMatchObject(spec.selector.matchLabels!);
  });

  test('meets the Pod Security level "restricted"', () => {
    const pod = podOf();
    expect(pod.securityContext).toMatchObject({
      runAsNonRoot: true,
      runAsUser: 65_532,
      seccompProfile: { type: 'RuntimeDefault' },
    });
    expect(pod.containers[0]?.securityContext).toEqual({
      allowPrivilegeEscalation: false,
      readOnlyRootFilesystem: true,
      runAsNonRoot: true,
      capabilities: { drop: ['ALL'] },
    });
    expect(pod.volumes?.every((volume) => 'emptyDir' in volume || 'projected' in volume)).toBe(true);
  });

  test.each([{}, { runtime: 'Celery', celery: { app: 'shop', pool: 'prefork', command: ['python'] } }] as const)(
    "passes `keepLogs` to the worker only if the pool's spec sets it: %j",
    (spec) => {
      const keepingOf = (more: object) =>
        containerOf({ ...spec, ...more } as Partial<WorkerPoolSpec>).env?.find(
          ({ name }) => name === 'ARPEGGIO_KEEP_LOGS',
        )?.value;
      const given = [{}, { keepLogs: 'All' }, { keepLogs: 'None' }];
      expect(given.map(keepingOf)).toEqual([undefined, 'All', 'None']);
    },
  );

  test("sets the worker's own environment variables first, and then those of the spec", () => {
    const env = containerOf({ env: [{ name: 'MODEL', value: 'x' }] }).env!;
    const values = Object.fromEntries(
      env.map(({ name, value, valueFrom }) => [name, value ?? valueFrom?.fieldRef?.fieldPath]),
    );
    expect(values).toEqual({
      ARPEGGIO_QUEUES: 'gpu,gpu.fast',
      ARPEGGIO_CONCURRENCY: '2',
      ARPEGGIO_POOL: 'train',
      ARPEGGIO_DRAIN_SECONDS: '3600',
      ARPEGGIO_CONNECTION_DIR: '/etc/arpeggio/connection',
      ARPEGGIO_POD_NAME: 'metadata.name',
      ARPEGGIO_POD_UID: 'metadata.uid',
      ARPEGGIO_POD_NAMESPACE: 'metadata.namespace',
      MODEL: 'x',
    });
  });

  test("mounts only those keys of the connection Secret that workers need, and not the operator's credentials", () => {
    const volume = podOf().volumes?.find(({ name }) => name === 'connection');
    const files = volume?.projected?.sources?.flatMap(({ secret }) => secret?.items?.map(({ key }) => key) ?? []);
    expect(files).toEqual([
      'broker',
      'results',
      'keyPrefix',
      'resultKeyPrefix',
      'prioritySeparator',
      'prioritySteps',
      'ca.crt',
    ]);
  });

  test('mounts optional keys of the connection Secret, such as S3 credentials, only if the Secret has them', () => {
    const data = {
      broker: 'sentinel://s:26379/0',
      results: 'sentinel://s:26379/0',
      masterName: 'mymaster',
      values: 's3://bucket',
      valuesAccessKey: 'me',
      valuesSecretKey: 'secret',
    };
    const parsed = parseConnection(data);
    const connectionKeys = parsed.ok ? extraKeysOf(parsed.value) : [];
    expect(connectionKeys).toEqual(expect.arrayContaining(['masterName', 'values', 'valuesSecretKey']));
    const { metadata, spec } = buildDeployment(aPool(), { ...inputs, connectionKeys });
    expect(extraKeysIn({ metadata, spec })).toEqual(connectionKeys);
    expect(extraKeysIn(buildDeployment(aPool(), inputs) as unknown as Deployment)).toEqual([]);
  });

  test('mounts the PersistentVolumeClaim that the connection Secret names for large arguments and results', () => {
    const parsed = parseConnection({ broker: 'redis://r', results: 'redis://r', values: 'volume://large/a' });
    if (!parsed.ok) throw new Error(parsed.error.message);
    const { metadata, spec } = buildDeployment(aPool(), { ...inputs, ...mountsOf(parsed.value) });
    const pod = spec.template.spec;
    const mounted = pod?.containers[0]?.volumeMounts?.find(({ mountPath }) => mountPath === valueVolumePath);
    const volume = pod?.volumes?.find(({ name }) => name === mounted?.name);
    expect(volume?.persistentVolumeClaim).toEqual({ claimName: 'large' });
    // Kubernetes would otherwise look at every value at each start of a pod.
    expect(pod?.securityContext).toMatchObject({ fsGroupChangePolicy: 'OnRootMismatch' });
    expect(mountsIn({ metadata, spec })).toEqual(mountsOf(parsed.value));
    expect(mountsIn(buildDeployment(aPool(), inputs) as unknown as Deployment)).toEqual({ connectionKeys: [] });
  });

  test.each([
    { why: 'the image that the pool names', spec: { image: 'img:1' }, want: 'img:1' },
    {
      why: "the chart's image when the pool names none",
      spec: { image: undefined as unknown as string },
      want: 'worker:0',
    },
  ])('uses the right worker image: $why', ({ spec, want }) => {
    expect(containerOf(spec).image).toBe(want);
  });

  test('gives pods a grace period to drain, and a little more to requeue unfinished tasks', () => {
    expect(podOf({ drainTimeout: '90s' }).terminationGracePeriodSeconds).toBe(105);
  });

  test('shares the process namespace, so that SIGTERM stops a worker that has no handler yet', () => {
    expect(podOf().shareProcessNamespace).toBe(true);
  });

  test.each([
    { why: 'none by default', spec: {}, want: false },
    { why: 'that of the account named', spec: { serviceAccountName: 'trainer' }, want: true },
  ])('mounts a ServiceAccount token only if the pool names an account: $why', ({ spec, want }) => {
    expect(podOf(spec).automountServiceAccountToken).toBe(want);
  });

  test('replaces its pods when the contents of the connection Secret change', () => {
    const templates = ['uid/1', 'uid/2'].map(
      (connectionVersion) => buildDeployment(aPool(), { ...inputs, connectionVersion }).spec.template,
    );
    expect(templates[0]).not.toEqual(templates[1]);
  });
});

test('a worker pod sets no `runAsUser` if its namespace assigns the user, and keeps its other security restrictions', () => {
  const { securityContext, containers } = podOf({}, { namespaceChoosesUser: true });
  expect(securityContext).toEqual({ runAsNonRoot: true, seccompProfile: { type: 'RuntimeDefault' } });
  expect(containers[0]?.securityContext).toEqual(containerOf().securityContext);
});

describe('the pod annotations of a pool', () => {
  const allowed = ['prometheus.io/*', 'karpenter.sh/do-not-disrupt'];

  test.each([
    { name: 'prometheus.io/scrape', says: undefined },
    { name: 'karpenter.sh/do-not-disrupt', says: undefined },
    { name: 'karpenter.sh/do-not-disrupt-me', says: /allowedPodAnnotations/ },
    { name: 'iam.amazonaws.com/role', says: /iam\.amazonaws\.com\/role: .*allowedPodAnnotations/ },
    { name: 'arpeggio.dev/connection-version', says: /it is reserved for the operator/ },
  ])('are rejected unless `allowedPodAnnotations` permits them: $name gives the error $says', ({ name, says }) => {
    const refused = findForbiddenAnnotation({ [name]: 'x' }, [...allowed, 'arpeggio.dev/*']);
    if (says === undefined) expect(refused).toBeUndefined();
    else expect(refused?.message).toMatch(says);
  });

  test("are added beside the operator's own annotations", () => {
    const pool = aPool({ podAnnotations: { 'prometheus.io/scrape': 'true' } });
    const { metadata } = buildDeployment(pool, { ...inputs, connectionVersion: '7' }).spec.template;
    expect(metadata?.annotations).toEqual({ 'prometheus.io/scrape': 'true', 'arpeggio.dev/connection-version': '7' });
  });
});

test('a pool passes maxTasksPerChild and maxMemoryPerChild to its worker', () => {
  const variables = containerOf({ maxTasksPerChild: 100, maxMemoryPerChild: '1Gi' }).env;
  expect(variables).toContainEqual({ name: 'ARPEGGIO_MAX_TASKS_PER_CHILD', value: '100' });
  expect(variables).toContainEqual({ name: 'ARPEGGIO_MAX_KIB_PER_CHILD', value: '1048576' });
});

test.each([
  { spec: { ownProcess: true }, value: 'true' },
  { spec: { ownProcess: false }, value: undefined },
])("a pool's `ownProcess` setting reaches the worker: $spec sets ARPEGGIO_OWN_PROCESS to $value", ({ spec, value }) => {
  expect(containerOf(spec).env?.find(({ name }) => name === 'ARPEGGIO_OWN_PROCESS')?.value).toBe(value);
});

describe("a worker pool's `accelerator` (GPU) setting", () => {
  const accelerator = { resource: 'nvidia.com/gpu', count: 2, products: ['NVIDIA-L4', 'NVIDIA-A10'] };

  test('becomes a resource limit of the container, beside the other limits', () => {
    const { resources } = containerOf({ accelerator, resources: { limits: { memory: '1Gi' }, requests: { cpu: 1 } } });
    expect(resources).toEqual({ limits: { memory: '1Gi', 'nvidia.com/gpu': '2' }, requests: { cpu: '1' } });
  });

  test('schedules pods only on nodes that have one of the listed GPU models', () => {
    const terms = podOf({ accelerator }).affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution;
    expect(terms?.nodeSelectorTerms).toEqual([
      { matchExpressions: [{ key: 'nvidia.com/gpu.product', operator: 'In', values: ['NVIDIA-L4', 'NVIDIA-A10'] }] },
    ]);
  });

  test.each([
    {
      why: 'is added automatically',
      tolerations: undefined,
      want: [{ key: 'nvidia.com/gpu', operator: 'Exists' }],
    },
    {
      why: 'is not added twice',
      tolerations: [{ key: 'nvidia.com/gpu', operator: 'Exists' as const }],
      want: [{ key: 'nvidia.com/gpu', operator: 'Exists' }],
    },
    {
      why: "is added beside the pool's other tolerations",
      tolerations: [{ key: 'spot', operator: 'Exists' as const }],
      want: [
        { key: 'spot', operator: 'Exists' },
        { key: 'nvidia.com/gpu', operator: 'Exists' },
      ],
    },
  ])('gives pods a toleration for the taint of GPU nodes, which $why', ({ tolerations, want }) => {
    const borne = podOf({ accelerator, ...(tolerations && { tolerations }) }).tolerations;
    expect(borne?.filter(({ key }) => key !== 'node.kubernetes.io/unreachable')).toEqual(want);
  });

  test('also tolerates the taint `nvidia.com/gpu` if it requests a MIG partition', () => {
    const borne = podOf({ accelerator: { resource: 'nvidia.com/mig-1g.5gb', count: 1 } }).tolerations;
    expect(borne?.map(({ key }) => key).slice(0, 2)).toEqual(['nvidia.com/mig-1g.5gb', 'nvidia.com/gpu']);
  });

  test('may be omitted, and pods still tolerate an unreachable node for 60 s unless the pool sets its own toleration', () => {
    const toleration = { key: 'node.kubernetes.io/unreachable', operator: 'Exists' as const };
    expect(podOf({}).tolerations).toEqual([{ ...toleration, effect: 'NoExecute', tolerationSeconds: 60 }]);
    expect(podOf({ tolerations: [toleration] }).tolerations).toEqual([toleration]);
    const anywhere = { operator: 'Exists' as const, effect: 'NoSchedule' as const };
    expect(podOf({ tolerations: [anywhere] }).tolerations).toHaveLength(2);
  });

  test.each([
    { resource: 'amd.com/gpu', labels: ['amd.com/gpu.product-name', 'amd.com/gpu.product'] },
    { resource: 'amd.com/cpx_nps4', labels: ['amd.com/gpu.product-name', 'amd.com/cpx_nps4.product'] },
    { resource: 'nvidia.com/mig-1g.5gb', labels: ['nvidia.com/mig-1g.5gb.product'] },
    { resource: 'nvidia.com/gpu.shared', labels: ['nvidia.com/gpu.product'] },
    { resource: 'gpu.intel.com/i915', labels: ['gpu.intel.com/product', 'gpu.intel.com/i915.product'] },
    { resource: 'example.com/npu', labels: ['example.com/npu.product'] },
  ])('selects the GPU model by the node label that the vendor of $resource uses', ({ resource, labels }) => {
    const { affinity } = podOf({ accelerator: { resource, count: 1, products: ['M'] } });
    const terms = affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution?.nodeSelectorTerms;
    expect(terms).toEqual(labels.map((key) => ({ matchExpressions: [{ key, operator: 'In', values: ['M'] }] })));
  });

  test.each([
    {
      why: 'is freed before a new pod needs it',
      spec: { accelerator },
      want: { maxSurge: 0, maxUnavailable: 1 },
    },
    {
      why: "is treated like a pod's quota in Kueue",
      spec: { podLabels: { 'kueue.x-k8s.io/queue-name': 'team' } },
      want: { maxSurge: 0, maxUnavailable: 1 },
    },
    { why: 'does not change that of other pools', spec: {}, want: { maxSurge: '25%', maxUnavailable: '25%' } },
  ])(
    'makes a rollout remove an old pod before it adds a new one, so that no spare GPU is needed: a GPU $why',
    ({ spec, want }) => {
      expect(buildDeployment(aPool(spec), inputs).spec.strategy?.rollingUpdate).toEqual(want);
    },
  );
});

test.each<[string, Partial<WorkerPoolSpec>]>([
  ['DynamicResourceAllocation', { resourceClaims: [{ name: 'gpu', resourceClaimName: 'gpu' }] }],
  ['ImageVolume', { volumes: [{ name: 'models', mountPath: '/models', image: { reference: 'models:3' } }] }],
  ['SidecarContainers', { sidecars: [{ name: 'proxy', image: 'proxy' }] }],
])('the operator reports pod fields that the API server dropped because the feature gate %s is off', (gate, spec) => {
  const desired = buildDeployment(aPool(spec), inputs);
  const without = buildDeployment(aPool({ initContainers: [{ name: 'proxy', image: 'proxy' }] }), inputs);
  expect(findDroppedFields(desired, without)?.message).toContain(`the feature gate ${gate},`);
  expect([findDroppedFields(desired, desired), findDroppedFields(without, desired)]).toEqual([undefined, undefined]);
});
