import { describe, expect, test } from 'vitest';
import { canonicalJson } from '#core/base/json-text.ts';
import { withWorkload } from '#core/resources/worker-pool/workload-ref.ts';
import { findTroubles } from '#core/reports/why/doctor/troubles.ts';
import { whyPool } from '#core/reports/why/pools/why-pool.ts';
import { describeOtherBeat, OtherBeats } from '#operator/controllers/beat/other-beats.ts';
import type { ControllerDeps } from '#operator/controllers/controller-deps.ts';
import { judgeWorkload } from '#operator/controllers/workload/workload-status.ts';
import { buildBeatDeployment } from '#operator/desired/beat-deployment.ts';
import { buildDeployment } from '#operator/desired/deployment.ts';
import { digestOf } from '#operator/desired/digest.ts';
import { hasLostPermission } from '#operator/desired/workload/workload-security.ts';
import { commandsOf, keptTemplateOf, templateOfWorkload } from '#operator/desired/workload/workload-template.ts';
import type { Deployment } from '#operator/observed/observed-objects.ts';
import { templateHashOf } from '#operator/observed/releases/release.ts';
import { built, commandOf, listed, objectsOf, type Given } from './followed-pod.ts';

function statusOf(given: Given = {}) {
  const { pool, deployment, config } = objectsOf(given);
  const facts = { name: 'shop', deployment, ownDeployment: undefined, servedQueues: new Set(['cpu']), hasBeat: false };
  return judgeWorkload(pool, { ...facts, config }).status;
}

describe("the pod of a pool that copies an existing Deployment's template (`workloadRef`)", () => {
  test("keeps the Deployment's image, environment, working directory, ServiceAccount, and fields that a pool's spec cannot set", () => {
    const container = { workingDir: '/src', env: [{ name: 'A', value: '1' }], envFrom: [{ secretRef: { name: 's' } }] };
    const own = { serviceAccountName: 'shop', subdomain: 'shop', securityContext: { runAsUser: 50_000 } };
    const { pod, worker, env, changes } = built({ container, pod: own });
    expect(worker).toMatchObject({ image: 'shop:1', workingDir: '/src', envFrom: container.envFrom });
    expect(pod).toMatchObject({ ...own, enableServiceLinks: true, shareProcessNamespace: false });
    expect(env['A']).toBe('1');
    for (const name of ['HOME', 'USER']) expect(env).not.toHaveProperty(name);
    expect(pod).not.toHaveProperty('automountServiceAccountToken');
    expect(pod.securityContext).not.toHaveProperty('fsGroup');
    expect(changes).toBe('');
  });

  test.each([buildDeployment, buildBeatDeployment])(
    "tells the launcher the Deployment's result backend, after the variables that it may refer to",
    (build) => {
      const env = [
        { name: 'HOST', value: 'db' },
        { name: 'CELERY_RESULT_BACKEND', value: 'db+postgresql://$(HOST)' },
      ];
      const { worker } = built({ container: { env } }, build);
      expect(worker.env?.filter(({ name }) => /^HOST$|RESULT_BACKEND$/.test(name))).toEqual([
        { name: 'CELERY_RESULT_BACKEND', valueFrom: { secretKeyRef: { name: 'arpeggio', key: 'results' } } },
        env[0],
        { name: 'ARPEGGIO_APP_RESULT_BACKEND', value: 'db+postgresql://$(HOST)' },
      ]);
    },
  );

  test("uses the pool's value for a field that both the pool and the Deployment set", () => {
    const variables = (...pairs: string[]) => pairs.map(([name, value]) => ({ name, value }));
    const { pod, worker, env } = built({
      container: {
        env: variables('A1', 'B1'),
        securityContext: { runAsUser: 5 },
        volumeMounts: ['data', 'cache'].map((name) => ({ name, mountPath: `/${name}/` })),
      },
      pod: {
        nodeSelector: { zone: 'a' },
        initContainers: [{ name: 'migrate', securityContext: { privileged: true } }],
        volumes: ['data', 'cache'].map((name) => ({ name, emptyDir: {} })),
      },
      spec: {
        image: 'own:1',
        env: variables('B2'),
        runAsUser: 7,
        nodeSelector: { pool: 'b' },
        initContainers: [],
        volumes: [{ name: 'data', mountPath: '/data', configMap: { name: 'c' } }],
      },
    });
    expect(worker).toMatchObject({ image: 'own:1', securityContext: { runAsUser: 7 } });
    expect(env).toMatchObject({ A: '1', B: '2' });
    expect([pod.nodeSelector, pod.initContainers]).toEqual([{ pool: 'b' }, []]);
    expect(pod.volumes?.filter(({ name }) => name === 'data')).toEqual([{ name: 'data', configMap: { name: 'c' } }]);
    const paths = worker.volumeMounts?.map(({ mountPath }) => mountPath);
    expect(paths?.filter((path) => /data|cache/.test(path))).toEqual(['/data', '/cache']);
  });

  test.each<[string, Given, RegExp, string]>([
    [
      'a probe with celery inspect',
      { container: { livenessProbe: { exec: commandOf('celery inspect ping') } } },
      /livenessProbe .*celery inspect/,
      '"ping"',
    ],
    [
      'a probe for a file that is named after the worker',
      {
        container: {
          ...commandOf('celery -A shop worker -n mail@%h'),
          readinessProbe: { exec: commandOf('test -f /tmp/mail.ready') },
        },
      },
      /readinessProbe .*--hostname/,
      'mail.ready',
    ],
    ['a preStop hook', { container: { lifecycle: { preStop: { exec: commandOf('sleep 77') } } } }, /preStop/, '"77"'],
    [
      'a broker',
      { container: { env: [{ name: 'CELERY_BROKER_URL', value: 'amqp://old' }] } },
      /CELERY_BROKER_URL comes from/,
      'amqp://old',
    ],
    [
      'a beat in a variable',
      { container: { env: [{ name: 'CELERY_WORKER_BEAT', value: '1' }] } },
      /CELERY_WORKER_BEAT is left out/,
      'CELERY_WORKER_BEAT',
    ],
    [
      'a beat in a container',
      { others: [{ name: 'clock', ...commandOf('celery -A shop beat') }] },
      /container clock is left out/,
      '"clock"',
    ],
    [
      'a longer grace period',
      { pod: { terminationGracePeriodSeconds: 7_777 } },
      /drainTimeout \(1m\) .* 7777s/,
      ':7777',
    ],
    [
      'an unconfined profile',
      { pod: { securityContext: { seccompProfile: { type: 'Unconfined' } } }, config: listed },
      /seccompProfile of the pod/,
      'Unconfined',
    ],
    [
      'SYS_ADMIN',
      { container: { securityContext: { capabilities: { add: ['SYS_ADMIN'] } } }, config: listed },
      /lacks the capabilities SYS_ADMIN/,
      'SYS_ADMIN',
    ],
  ])('drops settings that do not suit a pool, and the status reports each: %s', (_what, given, says, lost) => {
    const { pod, changes } = built(given);
    expect(changes).toMatch(says);
    expect(JSON.stringify(pod)).not.toContain(lost);
  });

  test("keeps the root user and a hostPath volume only in a namespace where the operator's configuration allows them", () => {
    const given = {
      container: {
        securityContext: { runAsUser: 0 },
        volumeMounts: [{ name: 'node', mountPath: '/node', readOnly: true }],
      },
      pod: { volumes: [{ name: 'node', hostPath: { path: '/cache' } }], initContainers: [{ name: 'setup' }] },
    };
    const kept = built({ ...given, config: listed });
    expect(kept.worker.securityContext).toEqual({ runAsUser: 0 });
    expect(kept.pod.volumes).toContainEqual(given.pod.volumes[0]);
    const { desired, pod, worker } = built({ ...given, config: { rootAndHostPathNamespaces: ['other'] } });
    for (const { securityContext } of [worker, ...pod.initContainers!])
      expect(securityContext).toMatchObject({ runAsUser: 1000, runAsNonRoot: true, capabilities: { drop: ['ALL'] } });
    expect(JSON.stringify([pod.volumes, worker.volumeMounts])).not.toContain('node');
    expect(pod.automountServiceAccountToken).toBe(false);
    const { pool, config } = objectsOf({});
    const restored = { ...kept.desired, metadata: { name: 'pool' } };
    expect([kept.desired, restored, desired].map((each) => hasLostPermission(pool, each, config))).toEqual([
      true,
      true,
      false,
    ]);
  });

  test('loses its permission under `forbidRoot` if only an init container is root', () => {
    const initContainers = [{ name: 'chown', securityContext: { runAsUser: 0, runAsNonRoot: false } }];
    const given = { pod: { securityContext: { runAsNonRoot: true }, initContainers }, spec: { celery: undefined } };
    const { pool, config } = objectsOf(given);
    const { desired } = built(given);
    expect(hasLostPermission(pool, desired, config)).toBe(false);
    expect(hasLostPermission(pool, desired, { ...config, forbidsRoot: true })).toBe(true);
  });

  test('keeps the token of the default ServiceAccount without `celery.app`, unless the pool declines it', () => {
    const { pod, changes } = built({ spec: { celery: undefined } });
    expect(pod).not.toHaveProperty('automountServiceAccountToken');
    expect(changes).toBe('');
    const spec = { celery: undefined, automountServiceAccountToken: false };
    expect(built({ spec }).pod.automountServiceAccountToken).toBe(false);
  });

  test.each(['flexVolume', 'fc', 'iscsi', 'cephfs', 'rbd', 'awsElasticBlockStore'])(
    "keeps a %s volume, which can reach outside its namespace, only in a namespace where the operator's configuration allows that",
    (kind) => {
      const volumes = [
        { name: 'disk', [kind]: {} },
        { name: 'share', nfs: {} },
      ];
      expect(built({ pod: { volumes }, config: listed }).pod.volumes).toEqual(expect.arrayContaining(volumes));
      const { pod, changes } = built({ pod: { volumes } });
      expect(pod.volumes?.filter(({ name }) => /disk|share/.test(name))).toEqual([volumes[1]]);
      expect(changes).toContain(`the ${kind} volume disk is left out`);
    },
  );

  test.each<[string, Given]>([
    ['says that its image is not root', { container: { securityContext: { runAsNonRoot: true } } }],
    ['gets its user from the namespace', { config: { namespaceChoosesUser: true } }],
  ])('gets no default `runAsUser` if it %s', (_what, given) => {
    expect(JSON.stringify(built(given).pod)).not.toContain('"runAsUser"');
  });

  test.each<[Given, string]>([
    [{ pod: { hostNetwork: true }, config: listed }, 'has hostNetwork'],
    [{ pod: { hostPID: true } }, 'has hostPID'],
    [{ others: [{ name: 'vpn', securityContext: { privileged: true } }], config: listed }, 'privileged container vpn'],
    [{ container: commandOf('start.sh'), others: [{ name: 'b' }] }, 'set spec.workloadRef.container to one of main, b'],
    [{ spec: { workloadRef: { name: 'shop', container: 'x' } } }, 'has no container x'],
    [{ metadata: { labels: { 'app.kubernetes.io/managed-by': 'arpeggio' } } }, 'belongs to a WorkerPool'],
  ])('is not built if the Deployment is privileged, ambiguous or otherwise unsuitable: %j', (given, says) => {
    expect(() => built(given)).toThrow(says);
  });

  test("keeps only allowlisted labels and annotations, unless admission control checks the permissions of the pool's author", () => {
    const labels = { 'app.kubernetes.io/name': 'shop', 'app.kubernetes.io/managed-by': 'Helm', team: 'a' };
    const metadata = { labels, annotations: { 'iam/role': 'admin', 'arpeggio.dev/release': 'x' } };
    const checked = built({ metadata });
    expect(checked.metadata.labels).toMatchObject({ ...labels, 'app.kubernetes.io/managed-by': 'arpeggio' });
    expect(checked.metadata.annotations).toHaveProperty(['iam/role']);
    expect(checked.metadata.annotations).not.toHaveProperty(['arpeggio.dev/release']);
    expect(checked.desired.metadata.labels).not.toHaveProperty('team');
    const unchecked = built({ metadata, config: { checksPoolAuthors: false, allowedPodLabels: ['team'] } });
    expect(unchecked.metadata.labels).toMatchObject({ 'app.kubernetes.io/name': 'arpeggio-worker', team: 'a' });
    expect(unchecked.metadata.annotations).not.toHaveProperty(['iam/role']);
    expect(unchecked.changes).toMatch(/allowedPodLabels.*app.kubernetes.io\/name[^]*allowedPodAnnotations.*iam\/role/);
  });

  test("keeps the Deployment's GPUs as the pool's `accelerator`, while the Celery beat pod gets neither the GPUs nor their node selector", () => {
    const given = {
      container: { resources: { limits: { 'nvidia.com/gpu': '2' } }, livenessProbe: { exec: commandOf('true') } },
      pod: { nodeSelector: { gpu: 'l4' } },
    };
    const { pool } = objectsOf({ status: { workload: statusOf(given) } });
    expect(pool.spec).toMatchObject({ image: 'shop:1', accelerator: { resource: 'nvidia.com/gpu', count: 2 } });
    expect(built(given).desired.spec.strategy?.rollingUpdate).toMatchObject({ maxSurge: 0 });
    expect(built(given).worker.resources).toEqual(given.container.resources);
    const { pod, worker } = built(given, buildBeatDeployment);
    expect(worker).toMatchObject({ name: 'main', image: 'shop:1' });
    expect(JSON.stringify(pod)).not.toMatch(/nvidia\.com\/gpu|nodeSelector|livenessProbe/);
  });
});

test('any change to the template of the Deployment that a pool copies (`workloadRef`) makes a new release of the pool', () => {
  const { pool } = objectsOf({ status: { workload: statusOf() } });
  const next = (given: Given) => withWorkload({ ...pool, status: { workload: statusOf(given) } }).spec;
  expect(templateHashOf(next({}))).toBe(templateHashOf(pool.spec));
  expect(templateHashOf(next({ metadata: { annotations: { checksum: '2' } } }))).not.toBe(templateHashOf(pool.spec));
  expect(next({ container: { image: 'shop:2' } }).image).toBe('shop:2');
});

test('a pool of 0.9.0 whose Deployment was once restarted keeps its release after an upgrade, and follows the next restart', () => {
  const restartedOn = (day: string) => ({ labels: {}, annotations: { 'kubectl.kubernetes.io/restartedAt': day } });
  const { pool, deployment, config } = objectsOf({ metadata: restartedOn('monday') });
  const { template } = deployment.spec!;
  const hash = digestOf(canonicalJson(template));
  const annotations = { 'arpeggio.dev/workload': JSON.stringify({ name: 'shop', hash, ...template }) };
  const ownDeployment = { metadata: { annotations } } as unknown as Deployment;
  const judgedOn = (day: string) => {
    const facts = { name: 'shop', config, ownDeployment, servedQueues: new Set(['cpu']), hasBeat: true };
    const judged = judgeWorkload(pool, { ...facts, deployment: objectsOf({ metadata: restartedOn(day) }).deployment });
    return [judged.status.templateHash, judged.pendingRestart];
  };
  expect(judgedOn('monday')).toEqual([hash, undefined]);
  expect(judgedOn('tuesday')).toEqual([hash, 'tuesday']);
});

test("a pool ignores its stored copy of the referenced Deployment's pod template (`workloadRef`) if somebody has edited that copy", () => {
  const { desired } = built();
  expect(keptTemplateOf(desired, objectsOf({}).pool.spec)).toEqual(templateOfWorkload(objectsOf({}).deployment));
  const edited = JSON.parse(JSON.stringify(desired).replaceAll('shop:1', 'other:1')) as Deployment;
  expect(keptTemplateOf(edited, objectsOf({}).pool.spec)).toBeUndefined();
});

test.each<[string, string, Record<string, string>, (string | undefined)[]]>([
  ['doubles a variable 60 times', `A=ab; ${'A=$A$A; '.repeat(60)}celery -A shop beat`, {}, ['beat']],
  ['runs itself', '$LOOP; celery -A shop beat', { LOOP: 'sh -c $LOOP' }, ['beat']],
  ['has thousands of commands', 'a;'.repeat(4_000), {}, [undefined]],
  ['is very long', 'a '.repeat(100_000), {}, []],
])(
  "parsing a Deployment's shell command to find its Celery command terminates even for a script that %s",
  (_what, script, variables, roles) => {
    const env = Object.entries(variables).map(([name, value]) => ({ name, value }));
    expect(commandsOf({ name: 'main', command: ['sh', '-c', script], env }).map(({ role }) => role)).toEqual(roles);
  },
);

describe('the Celery command of the Deployment that a pool copies (`workloadRef`)', () => {
  const problemOf = (given: Given) => statusOf(given).problems?.[0]?.message;
  const withDefault = { command: ['sh', '-c', 'celery -A shop worker -Q ${QUEUES:-mail}'] };

  test.each<[object, string | undefined]>([
    [commandOf('celery -A shop.celery:app worker -c 9'), undefined],
    [commandOf('start-worker.sh'), undefined],
    [{ ...withDefault, envFrom: [{ configMapRef: { name: 'c' } }] }, undefined],
    [withDefault, 'consumes mail'],
    [commandOf('celery -A billing worker'), 'runs the app billing, but the pool runs shop'],
    [commandOf('celery -A shop worker -B'), 'also runs Celery beat'],
    [commandOf('celery -A shop beat'), 'instead of a worker'],
  ])(
    "is reported as a problem if its app, queues or mode disagree with the pool's spec: %j gives %s",
    (container, says) => {
      expect(problemOf({ container })).toEqual(says && expect.stringContaining(says));
    },
  );

  test('is reported by `kubectl arpeggio doctor` and `kubectl arpeggio why` if it consumes a queue that the pool does not', () => {
    const workload = { ...statusOf({ container: withDefault }), services: ['site'] };
    const { pool } = objectsOf({ status: { workload, conditions: [] } });
    expect(findTroubles({ pools: [pool] }).map(({ why }) => why.sentence)).toEqual([
      expect.stringMatching(/^WorkerPool pool: the command of Deployment shop consumes mail/),
    ]);
    expect(JSON.stringify(whyPool(pool))).toMatch(/consumes mail.*Services select its pods.*site/);
  });
});

describe('a pool without `celery.app` whose worker has reported its command', () => {
  const spec = { celery: { pool: 'prefork' } };
  const report = { release: 'a', app: 'shop', queues: ['cpu'], pool: 'prefork' };
  const reported = (more: object, own: object = {}): Given => ({
    spec: { ...spec, ...own },
    status: { workload: { worker: { ...report, ...more } } },
  });
  const specOf = (given: Given) => objectsOf(given).pool.spec;

  test("scales by the command's concurrency, or by its own if the command has none", () => {
    expect(specOf(reported({ concurrency: 9 })).concurrency).toBe(9);
    expect(specOf(reported({})).concurrency).toBe(4);
  });

  test("gets a new release from its own concurrency, and none from the command's", () => {
    const release = templateHashOf(specOf({ spec }));
    expect(templateHashOf(specOf(reported({ concurrency: 9 })))).toBe(release);
    expect(templateHashOf(specOf(reported({ concurrency: 9 }, { concurrency: 5 })))).not.toBe(release);
  });

  test('starts a pod for each release, unless `verifyTemplate` is false', () => {
    expect(specOf({ spec }).verifyTemplate).toBe(true);
    expect(specOf({ spec: { ...spec, verifyTemplate: false } }).verifyTemplate).toBe(false);
    expect(specOf({})).not.toHaveProperty('verifyTemplate');
  });

  test.each<[object, string | undefined]>([
    [{}, undefined],
    [{ queues: ['cpu', 'invoices'] }, 'consumes invoices, which no pool serves'],
    [{ hasBeat: true }, 'also runs Celery beat'],
  ])("has a problem if the report, whatever the container's command shows, has work of no pool: %j", (more, says) => {
    const status = statusOf({ ...reported(more), container: commandOf('celery -A shop worker -Q mail') });
    expect(status.problems?.[0]?.message).toEqual(says && expect.stringContaining(says));
    expect(status.worker).toEqual({ ...report, ...more });
  });

  test('forgets the report once it gets a `celery.app`', () => {
    const given = { status: reported({ concurrency: 9 }).status! };
    expect(statusOf(given)).not.toHaveProperty('worker');
    expect(specOf(given).concurrency).toBe(4);
  });
});

test.each([
  ['celery -A shop.celery beat', 'other:1', true],
  ['celery -A shop worker -B', 'shop:2', true],
  ['/start-celerybeat', 'shop:2', true],
  ['/start-celerybeat', 'other:1', false],
  ['celery -A billing beat', 'shop:1', false],
  ['celery -A shop worker --without-heartbeat', 'shop:1', false],
  ['python heartbeat.py', 'shop:1', false],
])(
  "the operator detects another pod that runs Celery beat for a pool's app (`%s` in the image %s: %s)",
  (line, image, isBeat) => {
    const metadata = {
      name: 'clock-5d-x',
      labels: { 'pod-template-hash': '5d' },
      ownerReferences: [{ apiVersion: 'apps/v1', kind: 'ReplicaSet', name: 'clock-5d', uid: 'r' }],
    };
    const pod = { metadata, spec: { containers: [{ name: 'main', image, ...commandOf(line) }] } };
    const found = describeOtherBeat(pod, objectsOf({ spec: { image: 'shop:1' } }).pool);
    expect(found).toBe(isBeat ? 'pod clock-5d-x of Deployment clock' : undefined);
  },
);

test.each([
  ['Pending', true, false],
  ['Running', true, true],
  ['Failed', false, false],
])(
  "a %s pod of the followed Deployment keeps the pool's beat on standby: %s, and is a second beat: %s",
  async (phase, isFollowed, isBeat) => {
    const ownerReferences = [{ kind: 'ReplicaSet', name: 'shop-5d' }];
    const metadata = { name: 'shop-5d-x', labels: { 'pod-template-hash': '5d' }, ownerReferences };
    const containers = [{ name: 'main', image: 'shop:1', ...commandOf('celery -A shop worker -B') }];
    const call = ({ query }: { query: { fieldSelector: string } }) => {
      const terms = [...query.fieldSelector.matchAll(/(!?)=(\w+)/g)];
      const isListed = terms.every(([, not, value]) => (value === phase) === (not === ''));
      const items = isListed ? [{ metadata, spec: { containers }, status: { phase } }] : [];
      return Promise.resolve(JSON.stringify({ metadata: {}, items }));
    };
    const { pool } = objectsOf({ spec: { image: 'shop:1', celery: { beat: {} } } });
    const found = await new OtherBeats().find(pool, { client: { call }, nowMs: () => 0 } as unknown as ControllerDeps);
    expect([found?.followedPod !== undefined, found?.otherBeats.length === 1]).toEqual([isFollowed, isBeat]);
  },
);
