import { spawnSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { scalingSection } from '#cli/kubectl/init/from/convert-scaling.ts';
import type { SourceObject, Workload } from '#cli/kubectl/init/from/workload.ts';
import { fieldsOf } from '#cli/manifest/manifest.ts';
import { converted, convertedWith, deployment, envOf, object, sh } from './convert-workloads.ts';

const mounted = { volumeMounts: [{ name: 'logs', mountPath: '/logs' }] };
const choices = (yaml: string) => yaml.match(/# CHOOSE/g)?.length ?? 0;
const withMetadata = (workload: object, metadata: object) => ({
  ...workload,
  metadata: { ...fieldsOf(fieldsOf(workload)['metadata']), ...metadata },
});

test("`kubectl arpeggio init --from` replaces a worker's CELERY_WORKER_* environment variables with WorkerPool fields", async () => {
  const data = { CELERY_WORKER_EXCLUDE_QUEUES: 'video' };
  const env = envOf({ CELERY_WORKER_AUTOSCALE: '16,2', CELERY_WORKER_PREFETCH_MULTIPLIER: '8' });
  const worker = deployment({
    ...sh('celery -A shop worker -Q mail,video'),
    env,
    envFrom: [{ configMapRef: { name: 'env' } }],
  });
  const { pool } = await converted(worker, object('ConfigMap', 'env', { data }));
  expect(pool).toMatchObject({ queues: ['mail'], concurrency: 16, prefetch: 8 });
  expect(pool['env']).toEqual([{ name: 'CELERY_WORKER_EXCLUDE_QUEUES' }]);
});

test.each([
  ['celery -A shop worker', 'new'],
  ['/start-celery-worker', 'old'],
])(
  "if both BROKER_URL and CELERY_BROKER_URL are set, `kubectl arpeggio init --from` picks one by the worker's command (`%s` gets redis://%s)",
  async (script, host) => {
    const env = envOf({ BROKER_URL: 'redis://new', CELERY_BROKER_URL: 'redis://old' });
    expect((await convertedWith({ worker: ['worker'] }, deployment({ ...sh(script), env }))).text).toContain(
      `broker=redis://${host} `,
    );
  },
);

test('`kubectl arpeggio init --from` prints its migration instructions separately from the YAML', async () => {
  const probe = { exec: { command: ['test', '-f', '/tmp/alive'] } };
  const lifecycle = { preStop: { sleep: { seconds: 1 } } };
  const { yaml, instructions } = await converted(
    deployment({ livenessProbe: probe, lifecycle }, { others: [{ name: 'proxy', image: 'proxy:1' }] }),
    deployment(sh('celery -A shop beat'), {}, 'clock'),
  );
  expect(yaml).not.toContain('kubectl');
  expect(choices(yaml)).toBe(2);
  expect(instructions).toContain('kubectl arpeggio can-stop deployment/worker --pool worker-pool');
});

test.each([
  [{}, 'shop'],
  [{ namespace: 'staging' }, 'staging'],
])(
  "`kubectl arpeggio init --from` uses the worker's namespace unless another is given: options %j give %s",
  async (options, namespace) => {
    const { yaml, instructions } = await convertedWith(options, withMetadata(deployment(), { namespace: 'shop' }));
    expect(yaml.match(/(?<=namespace: ).*/g)).toEqual([namespace, namespace]);
    expect(instructions).toContain(`--pool worker-pool -n ${namespace}`);
  },
);

test('a WorkerPool that `kubectl arpeggio init` converts from a Deployment gets the same Celery defaults as one generated from an image', async () => {
  expect((await converted(deployment())).pool).toMatchObject({
    celery: { remoteControl: 'Pool', failOnStartupError: true },
  });
});

test("`kubectl arpeggio init --follow` keeps a chart's start script, needs no decision, and mentions migrations once", async () => {
  const env = envOf({ CELERY_WORKER_AUTOSCALE: '1,4', CELERY_BROKER_URL: 'redis://redis' });
  const { specs, yaml, instructions } = await convertedWith(
    { follow: true, worker: ['worker', 'video'] },
    deployment({ ...sh('cd /src && ./migrate && A=1 celery -A shop worker -Q mail -l info'), env }),
    deployment({ ...sh('/start-worker -Q video -P gevent'), env }, {}, 'video'),
  );
  const celery = { keep: ['ResultBackend'], remoteControl: 'Pool', failOnStartupError: true };
  expect(specs[2]).toEqual({
    queues: ['mail'],
    runtime: 'Celery',
    workloadRef: { name: 'worker' },
    celery,
    concurrency: 4,
    replicas: 1,
  });
  expect(specs[3]?.['celery']).toEqual({ ...celery, pool: 'gevent' });
  expect(choices(yaml)).toBe(0);
  expect(instructions.match(/migrations/g)).toHaveLength(1);
});

test('the migration instructions give a pool that scales to zero a pod for as long as `can-stop` needs one', async () => {
  const scaler = object('ScaledObject', 'size', { spec: { scaleTargetRef: { name: 'worker' } } });
  expect((await convertedWith({ follow: true }, deployment(), scaler)).instructions).toMatch(
    /worker-pool .*"minReplicas":1.*\n.*wait .*deployment\/worker-pool\n.*can-stop.*\n.*apply -f pools.yaml/,
  );
});

test('`kubectl arpeggio init --follow --app` writes a short WorkerPool that refers to the existing Deployment instead of copying its pod settings', async () => {
  const container = {
    ...sh(
      'cd /src && A=1 exec celery -A shop worker -Q celery -l info -Ofair --max-tasks-per-child 9 --prefetch-multiplier 2',
    ),
    env: envOf({ PASSWORD: 'hunter2', CELERY_WORKER_AUTOSCALE: '1,4' }),
    resources: { limits: { memory: '1Gi' } },
  };
  const worker = withMetadata(deployment(container, { others: [{ name: 'proxy', image: 'proxy:1' }] }), {
    namespace: 'shop',
  });
  const { pool, yaml, instructions } = await convertedWith(
    { follow: true, app: 'shop' },
    worker,
    deployment(sh('celery -A shop beat'), {}, 'clock'),
  );
  expect(pool).toEqual({
    queues: ['default'],
    runtime: 'Celery',
    workloadRef: { name: 'worker', container: 'main' },
    celery: expect.objectContaining({ app: 'shop', maxTasksPerChild: 9, failOnStartupError: true }) as object,
    concurrency: 4,
    prefetch: 2,
    replicas: 1,
    workingDir: '/src',
    env: envOf({ A: '1', CELERY_WORKER_AUTOSCALE: '' }),
  });
  expect(yaml.split('---\n').at(-1)!.trimEnd().split('\n').length).toBeLessThanOrEqual(30);
  expect(yaml).not.toContain('beat');
  expect(instructions).toMatch(/beat of deployment\/clock stays[^]*keep this workload, set its replicas to 0/);
  expect(instructions).not.toMatch(/scale deployment\/clock|credentials/);
});

test.each([
  'celery -A shop worker -Q a -B',
  'celery -A shop beat -S redbeat.RedBeatScheduler & celery -A shop worker -Q a',
])(
  "`kubectl arpeggio init --follow` gives the pool the beat of its worker's container, and states the gap: %s",
  async (script) => {
    const { text, specs, pool } = await convertedWith({ follow: true }, deployment(sh(script)));
    expect(specs).toHaveLength(2);
    expect(pool).toHaveProperty('celery.beat', {});
    expect(pool).not.toHaveProperty('celery.app');
    expect(text).toMatch(/=Standby.*can-stop.*worker --replicas=0.*this gap.*condition=BeatSending/);
    expect(text).not.toContain('--accept');
  },
);

test('`kubectl arpeggio init --follow` gives the beat of another container a pool of its own, which starts when the old pod has stopped', async () => {
  const others = [{ name: 'clock', image: 'shop:1', ...sh('celery -A shop beat') }];
  const { text, specs } = await convertedWith({ follow: true }, deployment({}, { others }));
  expect(specs).toMatchObject([{}, { replicas: 1 }, { replicas: 0, celery: { app: 'shop' } }]);
  expect(text).toMatch(
    /--accept beat.*worker --replicas=0.*uncomment beat.*workerpool worker-pool-clock [^]*beat: \{\}/,
  );
});

test.each([
  ['celery -A shop control shutdown', true],
  ['rm /tmp/ready', false],
])(
  '`kubectl arpeggio init --follow` reports a preStop hook only if the pool leaves it out: %s',
  async (line, isLeftOut) => {
    const lifecycle = { preStop: { exec: { command: ['sh', '-c', line] } } };
    const { instructions } = await convertedWith({ follow: true }, deployment({ lifecycle }));
    expect(instructions.includes('preStop hook is left out, because it calls celery control')).toBe(isLeftOut);
  },
);

test.each<[RegExp, object]>([
  [/copy of daemonset\/worker.*only a Deployment or a StatefulSet/, { ...deployment(), kind: 'DaemonSet' }],
  [/refuses a pod with hostNetwork/, deployment({}, { hostNetwork: true })],
  [/may not have the volume logs/, deployment(mounted, { volumes: [{ name: 'logs', hostPath: { path: '/l' } }] })],
])(
  '`kubectl arpeggio init --follow` asks the user to decide about a workload that a WorkerPool cannot use as it is: %s',
  async (says, workload) => {
    expect((await convertedWith({ follow: true }, workload)).text).toMatch(new RegExp(`CHOOSE: [^]*${says.source}`));
  },
);

test.each([
  ['Helm', { labels: { 'app.kubernetes.io/managed-by': 'Helm' } }],
  ['Argo CD', { annotations: { 'argocd.argoproj.io/tracking-id': 'shop' } }],
  ['Flux', { labels: { 'kustomize.toolkit.fluxcd.io/name': 'shop' } }],
  [undefined, {}],
])(
  '`kubectl arpeggio init --from` suggests `--follow` instead of a copy if a tool such as Helm manages the Deployment: %s',
  async (owner, metadata) => {
    const { instructions } = await converted(withMetadata(deployment(), metadata));
    expect(/- (.*) manages deployment\/worker.*--follow/.exec(instructions)?.[1]).toBe(owner);
  },
);

test("`kubectl arpeggio init --from` offers to move Celery beat into the WorkerPool whose image and environment variables match the old beat Deployment's", async () => {
  const part = (name: string, words: string, tag: string, database: string) =>
    deployment({ ...sh(`celery -A shop ${words}`), image: tag, env: envOf({ DATABASE: database }) }, {}, name);
  const { instructions } = await converted(
    part('orders', 'worker', 'orders:1', 'billing'),
    part('archive', 'worker', 'billing:1', 'archive'),
    part('billing', 'worker', 'billing:1', 'billing'),
    part('clock', 'beat', 'billing:1', 'billing'),
    part('other-clock', 'beat', 'other:1', 'billing'),
  );
  expect(instructions).toMatch(/BeatSending .* workerpool billing-pool\n/);
  expect(instructions).toContain('Keep the beat of deployment/other-clock');
});

test.each([
  [
    {
      podSelector: { matchLabels: { app: 'db' } },
      ingress: [{ from: [{ podSelector: { matchLabels: { app: 'worker' } } }] }],
    },
    true,
  ],
  [{ podSelector: { matchExpressions: [{ key: 'app', operator: 'Exists' }] } }, true],
  [{ podSelector: {} }, false],
  [{ podSelector: { matchLabels: { app: 'db' } } }, false],
])(
  '`kubectl arpeggio init --from` points out a NetworkPolicy only if it selects the old worker pods and not the new pods: %j',
  async (spec, isNamed) => {
    const { yaml } = await converted(deployment(), object('NetworkPolicy', 'only-ours', { spec }));
    expect(yaml.includes('CHOOSE: the NetworkPolicy only-ours')).toBe(isNamed);
  },
);

test('`kubectl arpeggio init --from` keeps HOME for a worker that has a volume mounted in its home directory', async () => {
  const volumeMounts = [{ name: 'models', mountPath: '/home/app/.cache' }];
  const { pool } = await converted(deployment({ volumeMounts }, { volumes: [{ name: 'models' }] }));
  expect(fieldsOf(pool['celery'])['keep']).toContain('Home');
});

test('the migration instructions of `kubectl arpeggio init --from` for an Argo Rollout use only kubectl commands that work on a Rollout', async () => {
  const { instructions } = await converted({ ...deployment(), kind: 'Rollout' });
  expect(instructions).not.toMatch(/rollout status|exec rollout/);
  expect(instructions).toContain("wait --for='jsonpath={.status.readyReplicas}' --timeout=10m rollout/worker");
});

test.each([
  ['echo redis://redis', 0],
  ['false', 1],
])(
  'the migration script of `kubectl arpeggio init --from` creates the connection Secret only if it could read the broker URLs: %s',
  async (exec, failures) => {
    const env = envOf({ CELERY_BROKER_URL: 'redis://$(HOST)', CELERY_RESULT_BACKEND: 'redis://$(HOST)' });
    const [command] = /^ {4}\([^]*?^ +\)$/m.exec((await converted(deployment({ env }))).instructions)!;
    const kubectl = `kubectl() { if [ $1 = exec ]; then ${exec}; else echo "$@"; fi; }`;
    const { status, stdout } = spawnSync('bash', ['-c', `${kubectl}\n${command}`], { encoding: 'utf8' });
    expect([status, stdout.includes('--from-literal=broker=redis://redis ')]).toEqual([failures, failures === 0]);
  },
);

test.each<[string, object, object[], string]>([
  [
    'in another container',
    sh('celery -A shop beat'),
    [{ name: 'mail', image: 'shop:1', ...sh('celery -A shop worker -Q mail') }],
    'deployment/clock cannot be scaled to zero',
  ],
  [
    'in its script',
    sh('celery -A shop beat & celery -A shop worker -Q mail'),
    [],
    'deployment/clock cannot be scaled to zero',
  ],
  ['with --beat', sh('celery -A shop worker -B -Q mail'), [], 'Remove --beat from deployment/clock'],
])(
  '`kubectl arpeggio init --from` does not advise stopping a beat Deployment that also runs a worker %s',
  async (_where, beat, others, says) => {
    const { text } = await convertedWith({ worker: ['worker'] }, deployment(), deployment(beat, { others }, 'clock'));
    expect(text).not.toContain('scale deployment/clock');
    expect(text).toContain(says);
  },
);

const byClock = {
  type: 'cron',
  metadata: { timezone: 'UTC', start: '0 8 * * *', end: '0 18 * * *', desiredReplicas: '3' },
};
test.each([
  ['a Deployment with two pods', 2, undefined, false],
  ["a ScaledObject's range", 1, { maxReplicaCount: 7 }, false],
  ['a followed Deployment without pods', 0, undefined, true],
  ['a ScaledObject that only follows the clock', 1, { triggers: [byClock] }, true],
])(
  '`kubectl arpeggio init --from` names a task with a `rate_limit` only if the pool may have more pods than %s',
  (_what, replicas, scaler, isNamed) => {
    const workload = object('Deployment', 'worker', { spec: { replicas } }) as unknown as Workload;
    const spec = { scaleTargetRef: { name: 'worker' }, ...scaler };
    const objects = scaler ? [object('ScaledObject', 'size', { spec }) as unknown as SourceObject] : [];
    const { notices } = scalingSection(workload, objects, true, 'the rate_limit of receipt');
    expect(notices.some(({ text, needsDecision }) => needsDecision && text.includes('receipt'))).toBe(isNamed);
  },
);

test('`kubectl arpeggio init --from` guesses one process for a worker with a GPU', async () => {
  const { pool } = await converted(deployment({ resources: { limits: { 'nvidia.com/gpu': 1 } } }));
  expect(pool).toMatchObject({ concurrency: 1 });
});

test.each([
  [{ app: 'shop' }, 2],
  [{ app: 'blog' }, undefined],
  [undefined, undefined],
])('for a Service with the selector %j, `init --follow` suggests minReplicas: %s', (selector, minReplicas) => {
  const spec = { replicas: 2, template: { metadata: { labels: { app: 'shop' } } } };
  const service = { kind: 'Service', metadata: { name: 'site' }, spec: { selector } };
  const [, section] = scalingSection(
    { spec } as unknown as Workload,
    [service as unknown as SourceObject],
    true,
    undefined,
  ).value;
  expect(section?.suggested).toEqual({ autoscaling: { policy: 'Adaptive', minReplicas, maxReplicas: 2 } });
  expect(section?.comments?.join().includes('site')).toBe(minReplicas !== undefined);
});
