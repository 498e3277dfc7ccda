import { describe, expect, test } from 'vitest';
import { beatEntriesOf, beatStatusOf, beatStatusSchema } from '#core/resources/worker-pool/beat-status.ts';
import { attachContainer } from '#core/celery/launcher-protocol.ts';
import { poolLabel } from '#core/resources/worker-pool/worker-labels.ts';
import { workerPoolSpecSchema, type WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import { judgeBeatSending, type BeatFacts } from '#operator/conditions/beat-sending.ts';
import { withAttachedBeat, type Labels } from '#operator/desired/attached-beat.ts';
import { withoutGpuContainers } from '#operator/desired/servers.ts';
import { buildBeatDeployment } from '#operator/desired/beat-deployment.ts';
import { built, commandOf, objectsOf, type Given } from './followed-pod.ts';

function templateOf(spec: object, beat: object = {}) {
  const whole = { queues: ['gpu'], runtime: 'Celery', image: 'shop:1', celery: { app: 'shop', beat }, ...spec };
  const pool = { metadata: { name: 'gpu', namespace: 'ml', uid: 'u' }, spec: workerPoolSpecSchema.parse(whole) };
  const inputs = { replicas: 1, queueNames: ['gpu'], connection: 'arpeggio', defaultImage: '' };
  return buildBeatDeployment(pool as WorkerPool, inputs).spec.template;
}

describe('the Celery beat pod of a worker pool', () => {
  const placed = { nodeSelector: { 'nvidia.com/gpu': 'yes' }, tolerations: [{ key: 'nvidia.com/gpu' }] };

  test.each([
    { accelerator: { count: 1, products: ['A100'] }, runtimeClassName: 'nvidia' },
    { resourceClaims: [{ name: 'gpu', resourceClaimTemplateName: 'nvidia' }] },
  ])("requests none of the GPUs that the pool's workers request: %j", (devices) => {
    const template = templateOf({ ...devices, ...placed, resources: { limits: { memory: '32Gi' } } });
    const [container] = template.spec?.containers ?? [];
    expect(JSON.stringify({ ...template.spec, containers: container?.env })).not.toContain('nvidia');
    expect(container?.resources).toEqual({ requests: { cpu: '10m', memory: '64Mi' }, limits: { memory: '32Gi' } });
    expect(template.metadata?.labels).not.toHaveProperty([poolLabel]);
  });

  test('has neither the ports nor the probe of the workers', () => {
    const own = { ports: [{ name: 'metrics', containerPort: 9091 }], livenessProbe: { httpGet: { port: 'metrics' } } };
    expect(templateOf(own)).toEqual(templateOf({}));
  });

  test("inherits the workers' environment and, in a pool without GPUs, their node selector, unless the beat's spec sets its own", () => {
    const envFrom = [{ secretRef: { name: 'shop' } }];
    const own = { scheduler: 'django', nodeSelector: { size: 'small' }, resources: { requests: { cpu: '1' } } };
    expect(templateOf(placed).spec).toMatchObject({ nodeSelector: placed.nodeSelector });
    const { nodeSelector, containers } = templateOf({ ...placed, envFrom }, own).spec ?? {};
    expect(nodeSelector).toEqual(own.nodeSelector);
    const args = ['-A', 'shop', 'beat', '--loglevel', 'INFO', '--scheduler', 'django'];
    expect(containers).toMatchObject([{ name: 'beat', args, envFrom, resources: own.resources }]);
  });
});

describe("the beat pod of a pool that runs its Deployment's own command", () => {
  const labels = { name: 'shop', component: 'worker', instance: 'prod' };
  function attached(given: Given, selectors: readonly Labels[] = []) {
    const all = { metadata: { labels }, ...given, spec: { celery: { beat: {} } } };
    const { desired } = built(all, buildBeatDeployment);
    const { pool } = objectsOf(all);
    return withAttachedBeat(withoutGpuContainers(desired, pool.spec), pool, { selectors, isStandby: false }).spec
      .template;
  }

  test('keeps the command, CELERY_WORKER_BEAT and CELERY_WORKER_AUTOSCALE, and has no GPU in any container', () => {
    const resources = { limits: { 'nvidia.com/gpu': 1 } };
    const env = ['CELERY_WORKER_BEAT', 'CELERY_WORKER_AUTOSCALE'].map((name) => ({ name, value: '1' }));
    const others = [{ name: 'model', resources }, { name: 'proxy' }];
    const { spec } = attached({ container: { resources, env }, others });
    expect(spec?.containers).toMatchObject([
      { ...commandOf('celery -A shop worker -Q cpu -c 4'), env: expect.arrayContaining(env) as unknown },
    ]);
    expect(spec?.initContainers?.map(({ name }) => name)).toEqual(['proxy', attachContainer]);
    expect(JSON.stringify(spec)).not.toContain('nvidia.com');
  });

  test.each<[readonly Labels[], readonly string[]]>([
    [[], []],
    [[labels], ['component']],
    [[{ name: 'shop' }, labels], ['name']],
    [
      [{ name: 'shop' }, { instance: 'prod' }],
      ['name', 'instance'],
    ],
    [[{ name: 'shop', 'app.kubernetes.io/managed-by': 'arpeggio' }], ['name']],
    [[{ name: 'shop', 'arpeggio.dev/beat': 'pool' }], []],
  ])('for Services with the selectors %j, lacks the labels %j', (selectors, lost) => {
    const kept = Object.keys({ ...attached({}, selectors).metadata?.labels });
    expect(Object.keys({ ...attached({}).metadata?.labels }).filter((name) => !kept.includes(name))).toEqual(lost);
  });

  test("prefers the workers' node only if it shares a claim with them", () => {
    const volumes = [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }];
    expect(JSON.stringify(attached({ pod: { volumes } }).spec?.affinity?.podAffinity)).toContain(poolLabel);
    expect(attached({}).spec?.affinity).toBeUndefined();
  });
});

const pod = { name: 'new', isReady: false, isUnscheduled: false, restarts: 0 };
const unpulled = [{ ...pod, waitingReason: 'ErrImagePull' }];
const sender = { pod: 'old', pool: 'cpu', trouble: '' };
const sends = (entry: object): Partial<BeatFacts> => ({
  reading: { cursors: {}, sender },
  beat: beatStatusOf([{ name: 'nightly', task: 'sum', schedule: 'every 1d', sent: 1, missed: 0, ...entry }]),
});
test.each<[Partial<BeatFacts>, string, string]>([
  [{ pods: unpulled, reading: { cursors: {}, sender } }, 'True OldPodSends', 'cannot be pulled for pod new'],
  [{ pods: unpulled, reading: { cursors: {} } }, 'False BeatCannotRun', 'cannot be pulled'],
  [{ pods: [{ ...pod, isUnscheduled: true }], reading: { cursors: {} } }, 'False BeatCannotRun', 'cannot be scheduled'],
  [{ reading: { cursors: {}, sender: { ...sender, trouble: 'it waits' } } }, 'False BrokerRefuses', 'it waits'],
  [{ pods: [pod], reading: { cursors: {} }, followedPod: 'pod a' }, 'False BeatStarting', 'no pod is running'],
  [
    { pods: [{ ...pod, isReady: true }], reading: { cursors: {} }, followedPod: 'pod a' },
    'False Standby',
    'pod a runs',
  ],
  [{ pods: [{ ...pod, isReady: true }] }, 'Unknown BeatUnknown', 'is not responding'],
  [sends({ error: 'TypeError' }), 'True Sending', 'but entry nightly could not be sent: TypeError'],
  [sends({ failing: { runs: 2, taskId: 'a', error: 'KeyError' } }), 'True Sending', 'nightly keeps failing: KeyError'],
])(
  "a pool's BeatSending condition says whether its Celery beat is sending tasks, and why not: %j gives %s",
  (facts, expected, says) => {
    const usual = { namespace: 'ml', pool: 'cpu', app: 'shop', image: 'shop:1', pods: [] };
    const { status, reason, message } = judgeBeatSending({ ...usual, ...facts });
    expect(`${status} ${reason}`).toBe(expected);
    expect(message).toContain(says);
  },
);

test("the status of a Celery beat with 300 entries and corrupt stored state still fits the CRD's schema, and keeps the entry that failed", () => {
  const cursor = { task: 't', rule: 'every 1d', sent: 1, missed: 0, sent_at: null, next_at: 1.8e15 };
  const usual = Array.from({ length: 300 }, (_, at) => [`entry-${at}`, JSON.stringify(cursor)] as const);
  const failed = { ...cursor, error: 'x'.repeat(999), next_at: 1e30, missed: 1e12 };
  const status = beatStatusOf(
    beatEntriesOf({ ...Object.fromEntries(usual), broken: '{', zebra: JSON.stringify(failed) }),
  );
  expect(beatStatusSchema.safeParse(status).error).toBeUndefined();
  expect([status.entryCount, status.entries.length, status.entries.at(-1)?.name]).toEqual([301, 200, 'zebra']);
});
