import { describe, expect, test } from 'vitest';
import { buildBeatDeployment } from '#operator/desired/beat-deployment.ts';
import { mountsIn } from '#operator/desired/connection-volume.ts';
import { buildDeployment } from '#operator/desired/deployment.ts';
import { followWorkload } from '#operator/desired/workload/follow-workload.ts';
import { buildWithWorkload } from '#operator/desired/workload/workload-deployment.ts';
import { hasLostPermission } from '#operator/desired/workload/workload-security.ts';
import { templateOfWorkload } from '#operator/desired/workload/workload-template.ts';
import { built, commandOf, listed, objectsOf, type Given } from './followed-pod.ts';

describe('the pod of a pool with `workloadRef` and no `celery.app`', () => {
  const attached = (given: Given = {}): Given => ({ ...given, spec: { celery: { pool: 'prefork' }, ...given.spec } });
  const followed = (given: Given) => {
    const { pool, deployment, config } = objectsOf(attached(given));
    const result = followWorkload(pool, templateOfWorkload(deployment), config);
    if (!result.ok) throw new Error(result.error);
    return result.value;
  };

  test('keeps its command, its working directory and a probe that reads its pidfile', () => {
    const livenessProbe = { exec: commandOf('test -f /run/celery.pid') };
    const container = { command: ['/start.sh'], args: ['worker'], workingDir: '/src', livenessProbe };
    expect(followed({ container }).worker).toMatchObject(container);
  });

  test("keeps a probe that depends on the worker's name", () => {
    const readinessProbe = { exec: commandOf('test -f /tmp/mail.alive') };
    const container = { command: commandOf('celery -A shop worker -n mail@%h').command, readinessProbe };
    expect(followed({ container }).worker).toMatchObject({ readinessProbe });
  });

  test("has a last init container that sees the app's PYTHONPATH, which the worker has after the launcher's folder", () => {
    const env = Object.entries({
      PYTHONPATH: '/src',
      CELERY_BROKER_URL: 'redis://own',
      CELERY_RESULT_BACKEND: 'rpc://',
    });
    const resources = { limits: { memory: '1Gi', 'nvidia.com/gpu': '1' } };
    const container = { env: env.map(([name, value]) => ({ name, value })), imagePullPolicy: 'Never', resources };
    const result = built(attached({ container, pod: { initContainers: [{ name: 'migrate', image: 'shop:1' }] } }));
    const init = result.pod.initContainers?.at(-1);
    expect(init).toMatchObject({ name: 'arpeggio-attach', image: 'shop:1', imagePullPolicy: 'Never' });
    expect(init?.resources).toEqual({ limits: { memory: '1Gi' } });
    expect(init?.env).toContainEqual({ name: 'PYTHONPATH', value: '/src' });
    expect(result.env).toMatchObject({
      ...Object.fromEntries(env),
      PYTHONPATH: `${init?.volumeMounts?.[0]?.mountPath}:/src`,
    });
    expect(result.worker.command).toEqual('celery -A shop worker -Q cpu -c 4'.split(' '));
    expect(result.worker).toHaveProperty('lifecycle.preStop.exec.command.0', 'sh');
  });

  test("has its image's /tmp, which a restart resets, and the launcher keeps its state on a volume", () => {
    const { worker, env } = built(attached());
    const paths = worker.volumeMounts?.map(({ mountPath }) => mountPath);
    expect(paths).not.toContain('/tmp');
    expect(paths).toContain(env['ARPEGGIO_STATE_DIR']);
  });

  test.each<Given>([
    { container: { securityContext: { readOnlyRootFilesystem: true } } },
    { container: { volumeMounts: [{ name: 'tmp', mountPath: '/tmp' }] }, pod: { volumes: [{ name: 'tmp' }] } },
    { spec: { runAsUser: 7, sidecars: [{ name: 'own', volumeMounts: [{ name: 'tmp', mountPath: '/shared' }] }] } },
  ])('has a volume at /tmp if it needs one: %j', (given) => {
    expect(built(attached(given)).worker.volumeMounts?.map(({ mountPath }) => mountPath)).toContain('/tmp');
  });

  test.each([{}, { runAsUser: 0 }, { runAsUser: 0, capabilities: { add: ['SETUID'] } }])(
    'keeps its user, also root: %j',
    (securityContext) => {
      const { worker, pod, hasOtherUser } = followed({ container: { securityContext } });
      expect([worker.securityContext, pod.securityContext, hasOtherUser]).toEqual([securityContext, {}, false]);
    },
  );

  test("gives the launcher's init container the worker's security context, so that it passes the same policies", () => {
    const securityContext = { runAsUser: 5, seccompProfile: { type: 'RuntimeDefault' } };
    const { pod } = built(attached({ container: { securityContext } }));
    expect(pod.initContainers?.at(-1)?.securityContext).toEqual(securityContext);
  });

  const probe = { exec: commandOf('id') };
  test.each<[string, Given]>([
    ['admissionPolicy is not enabled', { config: { checksPoolAuthors: false } }],
    ['the chart sets forbidRoot', { config: { forbidsRoot: true } }],
    ['sets forbidRoot', { config: { forbidsRoot: true, ...listed } }],
    ['spec.image', { spec: { image: 'own:1' } }],
    ['spec.celery.command', { spec: { celery: { command: ['python3'] } } }],
    ['spec.sidecars', { spec: { sidecars: [{ name: 'own' }] } }],
    ['spec.initContainers', { spec: { initContainers: [{ name: 'own' }] } }],
    ['spec.livenessProbe.exec', { spec: { livenessProbe: probe } }],
    ['spec.readinessProbe.exec', { spec: { readinessProbe: probe } }],
  ])('is refused if it is denied root, and restricted once the pool names a `runAsUser`: %s', (why, given) => {
    expect(() => followed(given)).toThrow(new RegExp(`container main as root, but .*${why}.*set spec.runAsUser`));
    const { worker } = followed({ ...given, spec: { ...given.spec, runAsUser: 7 } });
    expect(worker.securityContext).toMatchObject({ runAsUser: 7, runAsNonRoot: true, capabilities: { drop: ['ALL'] } });
  });

  test('is refused under `forbidRoot` only if one of its containers may be root', () => {
    const config = { forbidsRoot: true };
    const pod = { securityContext: { runAsUser: 5 } };
    expect(followed({ config, pod }).hasOtherUser).toBe(false);
    const initContainers = [{ name: 'chown', securityContext: { runAsUser: 0 } }];
    expect(() => followed({ config, pod: { ...pod, initContainers } })).toThrow('container chown as root');
  });

  test("may start further pods as root after an edit of the pool, but not after the chart's values have forbidden that", () => {
    const { desired } = built(attached());
    const { pool, config } = objectsOf({ spec: { image: 'own:1' } });
    const changes = [{}, { forbidsRoot: true }, { checksPoolAuthors: false }];
    const lost = changes.map((each) => hasLostPermission(pool, desired, { ...config, ...each }));
    expect(lost).toEqual([false, true, true]);
  });

  const withHostPath = (readOnly: boolean, spec: object = {}): Given => ({
    container: { volumeMounts: [{ name: 'exports', mountPath: '/exports/', readOnly }] },
    pod: { volumes: [{ name: 'exports', hostPath: { path: '/srv' } }] },
    spec,
  });

  test('is refused if it would lose any mount, and with `celery.app` only if it would lose a writable one', () => {
    const says = /mounts the hostPath volume exports, but .*rootAndHostPathNamespaces.*spec.volumes/;
    for (const readOnly of [true, false]) expect(() => followed(withHostPath(readOnly))).toThrow(says);
    expect(() => built(withHostPath(false))).toThrow(says);
    expect(built(withHostPath(true)).changes).toContain('the hostPath volume exports is left out');
    const kept = followed({ ...withHostPath(false, { runAsUser: 7 }), config: { ...listed, forbidsRoot: true } });
    expect(kept.pod.volumes).toEqual([{ name: 'exports', hostPath: { path: '/srv' } }]);
  });

  test.each([
    ['name', { name: 'exports', mountPath: '/other' }],
    ['path', { name: 'claim', mountPath: '/exports' }],
  ])('runs without a hostPath that a volume of the pool replaces by its %s', (_by, volume) => {
    const { pod, worker } = built(attached(withHostPath(false, { volumes: [{ ...volume, emptyDir: {} }] })));
    expect(JSON.stringify(pod)).not.toContain('hostPath');
    expect(worker.volumeMounts).toContainEqual(expect.objectContaining({ name: volume.name, mountPath: '/exports' }));
  });

  test('gets no volume at /dev/shm unless it asks for one, while a GPU pod with `celery.app` reports its own', () => {
    const container = { resources: { limits: { 'nvidia.com/gpu': '1' } } };
    const hasVolume = (given: Given) => JSON.stringify(built(given).worker.volumeMounts).includes('/dev/shm');
    expect(hasVolume(attached({ container }))).toBe(false);
    expect(hasVolume(attached({ container, spec: { sharedMemory: '1Gi' } }))).toBe(true);
    expect(built({ container }).changes).toContain('with MPS, set spec.mountSharedMemory: false');
  });
});

describe('the containers of a followed pod', () => {
  test.each([buildDeployment, buildBeatDeployment])('keep the names that annotations refer to', (build) => {
    const { metadata, pod, worker } = built({ others: [{ name: 'worker' }] }, build);
    expect([worker.name, pod.initContainers?.[0]?.name]).toEqual(['main', 'worker']);
    expect(metadata.annotations?.['kubectl.kubernetes.io/default-container']).toBe('main');
  });

  test('report a wrapper that `celery.app` replaces, without quoting it', () => {
    const { changes } = built({ container: { command: ['sh', '-c', '. /vault/env && exec celery -A shop worker'] } });
    expect(changes).toContain("replaces the container's command");
    expect(changes).not.toContain('vault');
  });

  test('become sidecars whose liveness probe waits instead of their startup probe', () => {
    const check = { tcpSocket: { port: 80 } };
    const startupProbe = { ...check, periodSeconds: 5, failureThreshold: 60 };
    const { pod, changes } = built({ others: [{ name: 'metrics', startupProbe, livenessProbe: check }] });
    expect(pod.initContainers?.[0]).not.toHaveProperty('startupProbe');
    expect(pod.initContainers?.[0]?.livenessProbe).toEqual({ ...check, initialDelaySeconds: 300 });
    expect(changes).toContain('container metrics is a sidecar without its startupProbe');
  });

  test.each<[string, object, boolean]>([
    ['sleep infinity', {}, true],
    ['/bin/bash -c loop', {}, true],
    ['python3.15 export.py', {}, true],
    ['/sync.sh', {}, true],
    ['sleep infinity', { shareProcessNamespace: false }, false],
    ['/cloud-sql-proxy', {}, false],
  ])(
    'share their processes only to stop a sidecar that ignores SIGTERM: %s in %j gives %s',
    (line, given, isShared) => {
      const { pod, changes } = built({ others: [{ name: 'side', ...commandOf(line) }], pod: given });
      expect([pod.shareProcessNamespace, changes.includes('share their processes')]).toEqual([isShared, isShared]);
    },
  );

  test.each([
    commandOf('/init celery -A shop worker'),
    commandOf('celery -A shop worker --logfile /proc/1/fd/1'),
    { env: [{ name: 'S6_KEEP_ENV', value: '1' }] },
  ])('share no processes if the worker or a sidecar must be process 1: %j', (fields) => {
    const side = { name: 'side', ...commandOf('python export.py') };
    const other = { name: 'other', ...(JSON.parse(JSON.stringify(fields).replace('celery', 'cron')) as object) };
    for (const given of [{ container: fields, others: [side] }, { others: [side, other] }])
      expect(built({ ...given, spec: { celery: { pool: 'prefork' } } }).pod.shareProcessNamespace).toBe(false);
  });

  test("share no processes for a Python sidecar beside an image's own entrypoint, which may be s6", () => {
    const side = { name: 'side', ...commandOf('python export.py') };
    const entrypoint = { command: undefined, args: ['celery', '-A', 'shop', 'worker'] };
    const attachedSpec = { celery: { pool: 'prefork' } };
    expect(built({ others: [side], spec: attachedSpec }).pod.shareProcessNamespace).toBe(true);
    for (const given of [{ container: entrypoint, others: [side] }, { others: [side, { name: 'other' }] }])
      expect(built({ ...given, spec: attachedSpec }).pod.shareProcessNamespace).toBe(false);
  });

  test("keep their own resource claims, unless the pool has its own, and have none in the beat's pod", () => {
    const claims = [[{ name: 'gpus', request: 'small' }], [{ name: 'nic' }]];
    const given = {
      container: { resources: { claims: claims[0] } },
      others: [{ name: 'side', resources: { claims: claims[1] } }],
      pod: { resourceClaims: [{ name: 'gpus' }, { name: 'nic' }] },
    };
    const claimsOf = ({ pod, worker }: ReturnType<typeof built>) =>
      [worker, ...pod.initContainers!].map(({ resources }) => resources?.claims);
    expect(claimsOf(built(given))).toEqual(claims);
    expect(claimsOf(built(given, buildBeatDeployment))).toEqual([undefined, undefined]);
    const own = [{ name: 'own' }];
    expect(claimsOf(built({ ...given, spec: { resourceClaims: own } }))).toEqual([own, undefined]);
  });
});

test('a pod has one volume for a claim that it mounts several times, and a read-only mount stays read-only', () => {
  const volumeOf = (name: string, more = {}) => ({ name, persistentVolumeClaim: { claimName: 'data', ...more } });
  const mounts = { volumeMounts: [{ name: 'models', mountPath: '/models', subPath: 'm' }] };
  const { pod } = built({
    container: mounts,
    pod: { volumes: [volumeOf('models', { readOnly: true })], initContainers: [{ name: 'warm', ...mounts }] },
    spec: { volumes: [{ ...volumeOf('out'), mountPath: '/out' }] },
  });
  const models = { name: 'out', mountPath: '/models', subPath: 'm', readOnly: true };
  expect(pod.volumes?.filter(({ persistentVolumeClaim }) => persistentVolumeClaim)).toEqual([volumeOf('out')]);
  expect(pod.containers[0]?.volumeMounts).toEqual(expect.arrayContaining([models, { name: 'out', mountPath: '/out' }]));
  expect(pod.initContainers?.[0]?.volumeMounts).toEqual([models]);
});

test("a pool's own claim may be the value store, which the Deployment still shows while the connection is down", () => {
  const persistentVolumeClaim = { claimName: 'data', readOnly: true };
  const { pool } = objectsOf({ spec: { volumes: [{ name: 'data', mountPath: '/data', persistentVolumeClaim }] } });
  const inputs = { replicas: 1, queueNames: ['cpu'], connection: 'arpeggio', defaultImage: 'w:0', valuesClaim: 'data' };
  const desired = buildWithWorkload(buildDeployment, pool, undefined, inputs);
  const { volumes = [], containers = [] } = { ...desired.spec.template.spec };
  expect(volumes.flatMap((each) => each.persistentVolumeClaim ?? [])).toEqual([{ claimName: 'data' }]);
  expect(containers[0]?.volumeMounts).toContainEqual({ name: 'arpeggio-values', mountPath: '/data', readOnly: true });
  expect(mountsIn(desired).valuesClaim).toBe('data');
});
