import { expect, test } from 'vitest';
import { fieldsOf } from '#cli/manifest/manifest.ts';
import { converted, convertedWith, convertText, deployment, envOf, object, sh } from './convert-workloads.ts';

const named = { worker: ['worker'] };

test.each<[string, object]>([
  [
    'celery --app=shop.c:app worker -Qa,b_c -c4 -P gevent',
    { queues: ['a', 'b-c'], concurrency: 4, celery: { app: 'shop.c:app', pool: 'gevent', remoteControl: 'Pool' } },
  ],
  [
    'celery worker -A shop \\\n -l info -Ofair -E > /tmp/log 2>&1',
    { queues: ['unknown'], celery: { args: ['--loglevel=info', '-O', 'fair', '-E'] } },
  ],
  [
    'celery -A worker worker --autoscale=8,2 --prefetch-multiplier 3',
    { concurrency: 8, prefetch: 3, celery: { app: 'worker' } },
  ],
  [
    'celery -A shop worker --max-memory-per-child 900 -Q a,b -X a',
    { queues: ['b'], celery: { maxMemoryPerChild: '900Ki' } },
  ],
  ['celery -A shop worker --autoscale=1,16', { concurrency: 16 }],
  ['celery -A shop worker --autoscale 0,3 -c 9', { concurrency: 3 }],
  ['export CELERY_WORKER_QUEUES=mail; celery -A shop worker', { queues: ['mail'] }],
  [
    'celery -A shop worker -l info -- worker.max_tasks_per_child=10',
    { celery: { args: ['--loglevel=info', '--', 'worker.max_tasks_per_child=10'] } },
  ],
  ['celery -A shop worker -P solo -c 4 --max-tasks-per-child 5', { concurrency: 1 }],
  [
    'celery -A $(APP) worker -Q "${QUEUES}" -c ${SLOTS:-6} $EXTRA',
    { queues: ['x', 'y'], concurrency: 6, celery: { app: 'shop', pool: 'threads' } },
  ],
  [
    "# it's a worker\ncd /src && . /v/bin/activate; A=1 exec celery -A shop worker",
    { workingDir: '/src', env: envOf({ A: '1' }), celery: { command: ['/v/bin/python'] } },
  ],
  ['tini -- uv run celery -A shop worker', { celery: { command: ['uv', 'run', 'python'] } }],
  [
    '/v/bin/celery -A shop --config conf worker',
    { celery: { command: ['/v/bin/python'] }, env: envOf({ CELERY_CONFIG_MODULE: 'conf' }) },
  ],
  ['celery -A shop worker -Q "a,own-${HOSTNAME##*-},$(pick x,y z),b"', { queues: ['unknown'] }],
  ['python3 -m celery -A shop worker', { celery: { command: ['python3'] } }],
  ['exec airflow celery worker -q etl', { queues: ['etl'] }],
  ['airflow celery worker -a 6,1', { concurrency: 6 }],
  ['bash start.sh -Q mail -c 4', { queues: ['mail'], concurrency: 4 }],
  ['bash -eo pipefail -c "celery -A shop worker -c 4"', { concurrency: 4 }],
  ['/start.sh -Q mail', { queues: ['mail'], celery: { app: 'CHOOSE' } }],
])(
  "`kubectl arpeggio init --from` turns the options of a worker's command into WorkerPool fields: %s",
  async (script, fields) => {
    const data = { APP: 'shop', QUEUES: 'x,y', EXTRA: '-P threads', CELERY_BROKER_URL: 'redis://redis' };
    const worker = deployment({ ...sh(script), envFrom: [{ configMapRef: { name: 'env' } }] });
    expect((await convertedWith(named, worker, object('ConfigMap', 'env', { data }))).pool).toMatchObject(fields);
  },
);

test('`kubectl arpeggio init --from` copies the pod settings of the existing worker to the WorkerPool', async () => {
  const same = {
    serviceAccountName: 'shop',
    nodeSelector: { disk: 'ssd' },
    hostAliases: [{ ip: '127.0.0.2', hostnames: ['db'] }],
  };
  const container = {
    resources: { limits: { 'nvidia.com/gpu': 2, memory: '1Gi' } },
    securityContext: { readOnlyRootFilesystem: true },
    volumeMounts: [
      { name: 'tmp', mountPath: '/tmp/' },
      { name: 'tmp', mountPath: '/cache' },
    ],
    ports: [{ name: 'web', containerPort: 80 }],
    livenessProbe: { tcpSocket: { port: 'web' } },
    env: null,
  };
  const spread = {
    maxSkew: 1,
    topologyKey: 'zone',
    whenUnsatisfiable: 'DoNotSchedule',
    labelSelector: { matchLabels: { app: 'worker' } },
  };
  const pod = {
    ...same,
    securityContext: { runAsUser: 5, fsGroup: 6 },
    terminationGracePeriodSeconds: 90,
    volumes: [{ name: 'tmp' }],
    topologySpreadConstraints: [spread],
    others: [{ name: 'proxy', image: 'proxy:1' }],
  };
  expect((await converted(deployment(container, pod))).pool).toMatchObject({
    ...same,
    accelerator: { count: 2 },
    resources: { limits: { memory: '1Gi' } },
    runAsUser: 5,
    securityContext: { fsGroup: 6, readOnlyRootFilesystem: true },
    drainTimeout: '90s',
    volumes: [{ name: 'app-tmp', mountPath: '/tmp', emptyDir: {} }],
    volumeMounts: [{ name: 'app-tmp', mountPath: '/cache' }],
    livenessProbe: { tcpSocket: { port: 80 } },
    topologySpreadConstraints: [{ labelSelector: { matchLabels: { 'arpeggio.dev/pool': 'worker-pool' } } }],
    sidecars: [{ name: 'proxy', securityContext: { readOnlyRootFilesystem: false } }],
  });
});

const mounted = { volumeMounts: [{ name: 'logs', mountPath: '/logs' }] };

test.each<[RegExp, object, Record<string, unknown>?]>([
  [/livenessProbe of main: .*celery inspect/, { livenessProbe: { exec: { command: ['celery', 'inspect', 'ping'] } } }],
  [/lifecycle is not carried over/, { lifecycle: { preStop: { sleep: { seconds: 1 } } } }],
  [/runAsUser is not carried over: a pool cannot ask for root/, { securityContext: { runAsUser: 0 } }],
  [
    /env\[CPUS\] is not carried over/,
    { env: [{ name: 'CPUS', valueFrom: { resourceFieldRef: { resource: 'limits.cpu' } } }] },
  ],
  [/hostNetwork is not carried over/, {}, { hostNetwork: true }],
  [/futureField is not carried over/, {}, { futureField: 1 }],
  [
    /allows no hostPath.*sidecars\[tail\].volumeMounts\[logs\]/,
    mounted,
    { volumes: [{ name: 'logs', hostPath: { path: '/l' } }], others: [{ name: 'tail', image: 't', ...mounted }] },
  ],
  [/--hostname a@%h: [^]*also runs this.*: .\/migrate now\./, sh('./migrate now && celery -A shop worker -n a@%h')],
  [/--concurrency \$\(nproc\) is not carried over/, sh('celery -A shop worker -c $(nproc)')],
  [/--queues own-\$HOSTNAME is not carried over/, sh('celery -A shop worker -Q a,own-$HOSTNAME')],
  [/start-celery may hide options of the worker, or start a beat/, sh('/start-celery')],
  [/found no variable SLOTS/, sh('celery -A shop worker -c ${SLOTS:-6}')],
  [/celery.pool is not carried over/, sh('celery -A shop worker -P custom')],
])(
  "`kubectl arpeggio init --from` writes a comment about a worker setting that needs the user's attention: %s",
  async (says, container, pod) => {
    expect((await convertedWith(named, deployment(container, pod))).text).toMatch(says);
  },
);

test.each<[string, object, Record<string, unknown>?]>([
  ['the broker', { env: envOf({ CELERY_BROKER_URL: 'amqp://shop:hunter2@mq' }) }],
  [
    'variables',
    { env: envOf({ DB_PASSWORD: 'hunter2', DB: 'pg://a:hunter2@$(HOST)', OPTIONS: '{"password": "hunter2"}' }) },
  ],
  [
    'the command',
    sh(
      'export API_KEY=hunter2; redis-cli -a hunter2 ping; celery -A shop -b redis://:hunter2@r worker --token hunter2',
    ),
  ],
  ['an expanded variable', { ...sh('login $PASS; celery -A shop worker'), env: envOf({ PASS: 'hunter2' }) }],
  ['a probe', { livenessProbe: { exec: { command: ['check', '--password', 'hunter2'] } } }],
  [
    'a sidecar',
    {},
    {
      others: [
        {
          name: 'proxy',
          image: 'p',
          args: ['--password', 'hunter2', '--token=hunter2'],
          env: envOf({ SECRET: 'hunter2' }),
        },
      ],
    },
  ],
])('`kubectl arpeggio init --from` does not print a password that appears in %s', async (_where, container, pod) => {
  expect((await converted(deployment(container, pod))).text).not.toContain('hunter2');
});

test('`kubectl arpeggio init --from` moves only environment variables with literal credentials to a Secret', async () => {
  const plain = envOf({ DB: 'pg://a:$(PASSWORD)@db', KEYCLOAK: 'http://auth:8080/x', TOKEN_FILE: '/t' });
  const { pool, text } = await converted(deployment({ env: [...envOf({ PASSWORD: 'p' }), ...plain] }));
  expect(pool['env']).toEqual([
    { name: 'PASSWORD', valueFrom: { secretKeyRef: { name: 'worker-pool-credentials', key: 'PASSWORD' } } },
    ...plain,
  ]);
  expect(text).toContain('create secret generic worker-pool-credentials');
});

test.each([
  ['HorizontalPodAutoscaler', { maxReplicas: 7 }, 1, /--replicas=0.*switch back.*--replicas=1/],
  ['ScaledObject', { maxReplicaCount: 7 }, 0, /paused-replicas=0.*switch back.*paused-replicas-/],
])(
  "`kubectl arpeggio init --from` takes the WorkerPool's replica range from a %s, and covers that autoscaler in the migration instructions",
  async (kind, range, minReplicas, steps) => {
    const { pool, text } = await converted(
      deployment(),
      object(kind, 'size', { spec: { scaleTargetRef: { name: 'worker' }, ...range } }),
    );
    expect(pool['autoscaling']).toMatchObject({ minReplicas, maxReplicas: 7 });
    expect(text).toMatch(steps);
  },
);

test('`kubectl arpeggio init --from` leaves beat commented out in the WorkerPool, and says to stop the old beat before starting the new one', async () => {
  const { pool, text } = await converted(deployment(), deployment(sh('celery -A shop beat -S django'), {}, 'clock'));
  expect(pool).not.toHaveProperty('celery.beat');
  expect(text).toMatch(
    /clock --replicas=0.*uncomment beat.*delete workerpool.*arpeggio.dev\/beat.*clock --replicas=1[^]*beat: \{ scheduler: django \}/,
  );
});

test('`kubectl arpeggio init --from` does not migrate a Celery beat that is scaled to zero or uses another broker', async () => {
  const env = envOf({ CELERY_BROKER_URL: 'redis://a' });
  const beat = sh('celery -A shop beat');
  const stopped = deployment(beat, {}, 'stopped');
  Object.assign(fieldsOf(fieldsOf(stopped)['spec']), { replicas: 0 });
  const foreign = deployment({ ...beat, env: envOf({ CELERY_BROKER_URL: 'redis://b' }) }, {}, 'foreign');
  expect((await converted(deployment({ env }), stopped, foreign)).text).not.toContain('uncomment beat');
});

test.each([
  ['shop.celery:app', true],
  ['shop.apps.beat', false],
])(
  "`kubectl arpeggio init --from` migrates a Celery beat only if it runs the worker's app, `shop`: beat of %s, migrated: %s",
  async (app, isTakenOver) => {
    const { text } = await converted(deployment(), deployment(sh(`celery -A ${app} beat`), {}, 'clock'));
    expect(text.includes('clock --replicas=0')).toBe(isTakenOver);
    expect(text.includes('Keep the beat of deployment/clock: its --app differs')).toBe(!isTakenOver);
  },
);

test('`kubectl arpeggio init --from` lets workers with an unknown broker share a connection Secret only if they run the same app', async () => {
  const { specs, text } = await converted(
    deployment(),
    deployment(sh('celery -A shop.heavy worker -Q celery'), {}, 'heavy'),
    deployment(sh('celery -A blog worker -Q celery'), {}, 'blog'),
  );
  expect(specs.slice(1)).toMatchObject([
    { connection: 'arpeggio-2' },
    { queues: ['default'] },
    { queues: ['default'] },
    { queues: ['default-2'] },
  ]);
  expect(text).toMatch(/URLs of deployment\/blog.*generic arpeggio-2 .*broker=CHOOSE/);
});

test("`kubectl arpeggio init --from` does not advise waiting for the old worker's pods by label if another workload has the same labels", async () => {
  const twin = { ...deployment(sh('gunicorn shop')), metadata: { name: 'site' } };
  const wait = "pod -l 'app=worker,";
  expect((await converted(deployment())).text).toContain(wait);
  const { text } = await converted(deployment(), twin);
  expect(text).toContain('do not tell them from those of deployment/site');
  expect(text).not.toContain(wait);
});

test('`kubectl arpeggio init --from` takes the last value of a repeated YAML key, as Helm does', async () => {
  const text = JSON.stringify(deployment()).replace('"image":', '"image":"shop:0","image":');
  expect((await convertText(`---\n${text}`)).manifests).toContain('image: "shop:1"');
});

test('`kubectl arpeggio init --from` lets workers share a TaskQueue only on the same broker, and overwrites no existing TaskQueue', async () => {
  const on = (broker: string, name: string) => deployment({ env: envOf({ CELERY_BROKER_URL: broker }) }, {}, name);
  const { specs } = await converted(
    on('redis://a', 'one'),
    on('redis://a', 'two'),
    on('redis://b', 'three'),
    object('TaskQueue', 'default', {}),
  );
  expect(specs).toMatchObject([
    { queueName: 'celery' },
    { connection: 'arpeggio-2' },
    { queues: ['default-2'] },
    { queues: ['default-2'] },
    { queues: ['default-3'] },
  ]);
});

test.each<[RegExp, unknown, object?]>([
  [/shows no Celery worker \(workloads: none\)/, ''],
  [/shows no Celery worker \(workloads: deployment\/celery\)/, deployment(sh('celery -A shop flower'), {}, 'celery')],
  [/app.yaml:\d+:\d+: .*rendered manifests/, 'kind: [Deployment'],
  [/deployment\/worker is malformed: spec.template.spec.containers\[0\].env/, deployment({ env: 'A=1' })],
  [/name of an existing Deployment/, deployment(), { name: 'worker' }],
  [/--worker mail: .* has only deployment\/worker/, deployment(), { worker: ['mail'] }],
  [/leave out --apply/, deployment(), { apply: true }],
])('`kubectl arpeggio init --from` rejects bad input with an explanation: %s', async (says, content, options) => {
  await expect(convertText(typeof content === 'string' ? content : JSON.stringify(content), options)).rejects.toThrow(
    says,
  );
});

test.each([
  ['/tmp/worker.log', false],
  ['/logs/worker.log', true],
])('`kubectl arpeggio init --from` keeps --logfile only if the file is on a volume: %s', async (path, isKept) => {
  const container = { ...sh(`celery -A shop worker -f ${path}`), ...mounted };
  const { yaml, text } = await converted(deployment(container, { volumes: [{ name: 'logs' }] }));
  expect([yaml.includes(path), text.includes("logs to the container's output")]).toEqual([isKept, !isKept]);
});

test('`kubectl arpeggio init --from` marks an uncertain setting with a CHOOSE comment', async () => {
  const env = envOf({ CELERY_BROKER_URL: 'redis://redis', CACHE: '$(CELERY_BROKER_URL)' });
  expect((await converted(deployment({ env }))).text).toContain('CHOOSE: CACHE refers to such a variable');
});

test.each([
  [['/start-celery-worker'], true],
  [['sh', '-c', 'migrate; celery -A shop worker'], true],
  [['sh', '-c', 'migrate; exec celery -A shop worker'], false],
  [['celery', '-A', 'shop', 'worker'], false],
])(
  'the migration instructions of `kubectl arpeggio init --from` drain a worker first only if it may miss SIGTERM: command %j, drained: %s',
  async (command, drains) => {
    const { text } = await convertedWith(named, deployment({ command, args: [], env: envOf({ CELERY_APP: 'shop' }) }));
    expect(/condition=Ready.*can-stop.*cancel_consumer.*--replicas=0/.test(text)).toBe(drains);
  },
);

test.each([
  ['nvidia.com/gpu', true],
  ['amd.com/gpu', false],
])(
  '`kubectl arpeggio init --from` suggests a mandatory GPU check (`check: Require`) only for NVIDIA GPUs (resource: %s)',
  async (resource, isSuggested) => {
    const { text } = await converted(deployment({ resources: { limits: { [resource]: 2 } } }));
    expect(text.includes(`accelerator: { resource: ${resource}, count: 2, check: Require }`)).toBe(isSuggested);
  },
);
