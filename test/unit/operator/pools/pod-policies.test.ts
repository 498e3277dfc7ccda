import { spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { workerPoolSpecSchema, type WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import { adviceForPolicy } from '#core/reports/why/pools/policy-advice.ts';
import { buildBeatDeployment } from '#operator/desired/beat-deployment.ts';
import { buildDeployment } from '#operator/desired/deployment.ts';

const probes = (port: number) => ({ livenessProbe: { tcpSocket: { port } }, readinessProbe: { tcpSocket: { port } } });
const podFields = {
  shareProcessNamespace: false,
  automountServiceAccountToken: false,
  enableServiceLinks: true,
  schedulerName: 'packing',
  hostAliases: [{ ip: '127.0.0.2', hostnames: ['db'] }],
  dnsPolicy: 'Default',
  dnsConfig: { options: [{ name: 'ndots', value: '2' }] },
};
const spec = {
  queues: ['default'],
  runtime: 'Celery',
  image: 'shop:1',
  serviceAccountName: 'shop',
  celery: { app: 'shop', beat: probes(2) },
  securityContext: { runAsGroup: 7, fsGroup: 8, readOnlyRootFilesystem: true },
  sidecars: [{ name: 'proxy', image: 'proxy:1', ...probes(3) }],
  initContainers: [{ name: 'fetch', image: 'fetch:1', securityContext: { readOnlyRootFilesystem: false } }],
  workingDir: '/app',
  volumeMounts: [{ name: 'tmp', mountPath: '/var/tmp' }],
  ...probes(1),
  ...podFields,
};

test.each([
  { name: 'worker', build: buildDeployment, port: 1 },
  { name: 'beat', build: buildBeatDeployment, port: 2 },
])(
  "a pool's $name pod gets the pool's security settings and probes in its main and init containers",
  ({ build, port }) => {
    const pool = { metadata: { name: 'shop' }, spec: workerPoolSpecSchema.parse(spec) } as WorkerPool;
    const pod = build(pool, { replicas: 1, queueNames: [], connection: 'arpeggio', defaultImage: '' }).spec.template
      .spec;
    const securityContext = { readOnlyRootFilesystem: true, allowPrivilegeEscalation: false };
    expect(pod).toMatchObject({
      ...podFields,
      securityContext: { runAsGroup: 7, fsGroup: 8, runAsNonRoot: true },
      containers: [{ securityContext, workingDir: '/app', lifecycle: { preStop: {} }, ...probes(port) }],
      initContainers: [{ securityContext, ...probes(3) }, { securityContext: { readOnlyRootFilesystem: false } }],
    });
    expect(pod?.containers[0]?.volumeMounts).toContainEqual(spec.volumeMounts[0]);
  },
);

test.each([{ privileged: true }, { runAsNonRoot: false }, { seccompProfile: { type: 'Unconfined' } }])(
  'a pool\'s spec is rejected if its securityContext would violate the Pod Security level "restricted": %j',
  (securityContext) => expect(workerPoolSpecSchema.safeParse({ ...spec, securityContext }).success).toBe(false),
);

test.each([
  [
    'pods "labels-1" is forbidden: the root must be read-only',
    /set spec.securityContext.readOnlyRootFilesystem: true$/,
  ],
  ['failed at path /spec/securityContext/runAsGroup/', /set spec.securityContext.runAsGroup$/],
  ['no pod may share its process namespace', /set spec.shareProcessNamespace: false$/],
  ['<beat> lacks <readinessProbe>', /spec.readinessProbe .*spec.celery.beat/],
  ['denied the request: the label team is missing', /set spec.podLabels [^,]*$/],
  ['not on Fridays', /pools.md#pod-policies/],
])(
  'when an admission policy rejects a pool\'s pods, the advice names the pool setting to change, or links to the docs: "%s"',
  (refusal, advice) => expect(adviceForPolicy(refusal)).toMatch(advice),
);

const folder = mkdtempSync(join(tmpdir(), 'arpeggio-marker-'));
afterAll(() => rmSync(folder, { recursive: true }));

test('a TypeScript worker stops for a SIGTERM that arrived before its signal handler was installed', () => {
  const marker = join(folder, 'stopping');
  writeFileSync(marker, '');
  const program = "import('./worker-image/stop-signal.ts').then((module) => module.stopSignal).then(console.log)";
  const { stdout } = spawnSync(process.execPath, ['-e', program], { env: { ARPEGGIO_STOP_MARKER: marker } });
  expect([String(stdout), existsSync(marker)]).toEqual(['SIGTERM\n', false]);
});
