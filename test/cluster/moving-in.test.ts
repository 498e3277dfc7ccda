// `kubectl arpeggio init` and its pools on real pods. The app and the chart are both under `moving-in/policy.yaml`.
import { mkdtempSync, writeFileSync } from 'node:fs';
import { delimiter, dirname, join } from 'node:path';
import { Redis } from 'ioredis';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { openFullCluster, type Cluster } from '../../tools/cluster/cluster.ts';
import { runCommand } from '../../tools/cluster/command.ts';
import { REPOSITORY } from '../../tools/cluster/folders.ts';
import { buildImages, EXAMPLES_IMAGE } from '../../tools/cluster/images.ts';
import { REDIS_IMAGE } from '../../tools/cluster/redis-image.ts';
import { stopFullLevel } from '../../tools/cluster/teardown.ts';
import { buildUserImage } from '../../tools/cluster/user-image.ts';
import { kubectlFor } from '../../tools/demo/kubectl.ts';
import { buildPlugin, pluginOf } from '../support/kubernetes/kubectl-plugin.ts';
import { patiently } from './effects-lab.ts';

const IMAGE = 'arpeggio.dev/moving-in:1';
const PASSWORD = 'never-printed';
const app = join(REPOSITORY, 'test/cluster/moving-in');
const folder = mkdtempSync('/tmp/arpeggio-moving-');
const slowly = { ...patiently, interval: 1_000 };
let cluster: Cluster;
let redis: Redis;

const shell = async (script: string) =>
  runCommand('bash', ['-euo', 'pipefail', '-c', script], {
    cwd: folder,
    env: { KUBECONFIG: cluster.kubeconfigPath, PATH: await searchPath() },
  });
const apply = (...items: object[]) =>
  kubectlFor(cluster).run(
    ['apply', '-n', 'shop', '-f', '-'],
    JSON.stringify({ apiVersion: 'v1', kind: 'List', items }),
  );
const plugin = async (...words: string[]) => pluginOf(cluster, await buildPlugin())(...words);
const searchPath = async () =>
  [dirname(process.execPath), await buildPlugin(), dirname(cluster.kubectl), process.env['PATH']].join(delimiter);

beforeAll(async () => {
  const [operator, , examples, server] = await buildImages();
  const images = [operator!, examples!, server!, await buildUserImage(app, IMAGE)];
  cluster = await openFullCluster(folder);
  for (const image of images) await cluster.loadImage(image);
  await shell(`kubectl apply -f ${app}/policy.yaml
    for name in shop plain arpeggio-system; do kubectl create namespace $name; done
    kubectl label namespace shop arpeggio-system pod-security.kubernetes.io/enforce=restricted
    kubectl create quota team -n plain --hard=requests.cpu=8,limits.memory=16Gi
    kubectl run redis --image=${REDIS_IMAGE} --port=6379 --expose --command -- redis-server --save '' --requirepass ${PASSWORD}
    ${cluster.helm} install arpeggio ${REPOSITORY}/charts/arpeggio -n arpeggio-system --wait --timeout 10m \
      --set 'shareProcessNamespace=false,podLabels.team=ops,allowedPodLabels={team}' \
      --set redis.enabled=true,redis.image=${REDIS_IMAGE},redis.podLabels.team=ops
    kubectl wait --for=condition=Ready --timeout=5m pod/redis`);
  const host = await shell('kubectl get pod redis -o jsonpath={.status.podIP}');
  redis = new Redis({ host: host.trim(), password: PASSWORD, retryStrategy: () => null });
});

afterAll(async () => {
  (redis as Redis | undefined)?.disconnect();
  await stopFullLevel(folder);
});

function deployment(name: string, script: string, own: object = {}): object {
  const probe = { exec: { command: ['sh', '-c', ':'] }, timeoutSeconds: 30 };
  const container = {
    name,
    image: IMAGE,
    command: ['sh', '-c', `exec .venv/bin/python ${script}`],
    env: [{ name: 'SHOP_REDIS', value: `redis://:${PASSWORD}@redis.default.svc:6379/0` }],
    resources: { requests: { cpu: '10m', memory: '64Mi' }, limits: { memory: '512Mi' } },
    securityContext: { readOnlyRootFilesystem: true, allowPrivilegeEscalation: false, capabilities: { drop: ['ALL'] } },
    volumeMounts: [
      { name: 'tmp', mountPath: '/tmp' },
      { name: 'shm', mountPath: '/dev/shm' },
    ],
    livenessProbe: probe,
    readinessProbe: probe,
  };
  const sidecar = { ...container, name: 'helper', command: ['sh', '-c', 'trap exit TERM; sleep 9999 & wait'] };
  const spec = {
    securityContext: {
      runAsUser: 1001,
      runAsGroup: 1001,
      runAsNonRoot: true,
      seccompProfile: { type: 'RuntimeDefault' },
    },
    terminationGracePeriodSeconds: 600,
    containers: [{ ...container, ...own }, ...(name === 'worker' ? [sidecar] : [])],
    volumes: [
      { name: 'tmp', emptyDir: {} },
      { name: 'shm', emptyDir: { medium: 'Memory' } },
    ],
  };
  const labels = { app: name, team: 'shop' };
  return {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name },
    spec: { selector: { matchLabels: labels }, template: { metadata: { labels }, spec } },
  };
}

/** Does what the printed steps say. */
async function follow(steps: string, yaml: string): Promise<void> {
  for (const step of steps.split(/^\d+\. /m).slice(1)) {
    const withBeat = yaml.replace(/^ {4}# beat:( \{.*)?\n( {4}# {3}.*\n)*/m, (lines) => lines.replaceAll('# ', ''));
    writeFileSync(join(folder, 'pools.yaml'), step.includes('uncomment beat') ? withBeat : yaml);
    await shell((step.match(/(?<=^ {4}).*/gm) ?? []).join('\n'));
  }
}

test('the printed migration steps move workers from a Deployment with an HPA to a worker pool and back, and each task runs once', async () => {
  const inspect = {
    exec: { command: ['.venv/bin/python', '-m', 'celery', '-A', 'shop', 'inspect', 'ping'] },
    initialDelaySeconds: 3_600,
  };
  await apply(
    deployment('worker', '-m celery -A shop worker -Q celery,long_jobs,news -c 2', { livenessProbe: inspect }),
    deployment('clock', '-m celery -A shop beat -s /tmp/state'),
    deployment('site', "-c 'import shop, time; shop.send_until_stopped(); time.sleep(9999)'"),
  );
  await shell('kubectl autoscale -n shop deployment/worker --min=1 --max=2');
  const untilWorkOn = async (worker: RegExp, beat: RegExp) => {
    await expect.poll(() => redis.lindex('begun', -1), slowly).toMatch(worker);
    await expect.poll(() => redis.lindex('ticks', -1), slowly).toMatch(beat);
  };
  await untilWorkOn(/ worker-/, /@clock-/);

  const specs = () => shell("kubectl get -n shop deployment,hpa -o 'jsonpath={.items[*].spec}'");
  const before = await specs();
  const { stdout: yaml, stderr } = await plugin(
    'init',
    '-n',
    'shop',
    '--from',
    'deployment/worker',
    '--pod-label',
    'team=shop',
  );
  expect(yaml, stderr).toContain('resultsWithoutBackend: Discard');
  expect(yaml).not.toContain('consumeBroadcasts');
  expect(yaml).toContain('minReplicas: 1, maxReplicas: 2');
  expect(yaml + stderr).not.toContain(PASSWORD);
  expect(await specs()).toBe(before);
  const [, over = '', back = ''] = stderr.split(/^To switch /m);

  await follow(over, yaml);
  await untilWorkOn(/ worker-pool-/, /@worker-pool-beat-/);
  expect(await shell('kubectl get -n shop pods -l app=worker -o name')).toBe('');
  // Each task leaves an orphan.
  const processes = () =>
    shell("kubectl exec -n shop deployment/worker-pool -c worker -- sh -c 'cat /proc/[0-9]*/stat'");
  await expect.poll(processes, slowly).not.toContain(') Z ');

  await follow(back, yaml);
  await untilWorkOn(/ worker-(?!pool)/, /@clock-/);
  expect(await specs()).toBe(before);
  await redis.set('stop', 1);
  await expect.poll(() => redis.exists('sent'), slowly).toBe(1);
  const sent = Number(await redis.get('sent'));
  await expect.poll(() => redis.get('ended'), slowly).toBe(String(sent));
  const begun = (await redis.lrange('begun', 0, -1)).map((line) => Number.parseInt(line, 10));
  expect(begun.toSorted((one, other) => one - other)).toEqual([...Array(sent).keys()]);
});

test("`arpeggio can-stop` approves stopping an existing Celery Deployment only once a worker pool serves all of the Deployment's queues", async () => {
  const script = 'export SHOP_REDIS=${SHOP_REDIS%0}2; .venv/bin/python -m celery -A shop worker -Q mail -c 3';
  const env = [
    { name: 'SHOP_REDIS', value: `redis://:${PASSWORD}@redis.default.svc:6379/0` },
    { name: 'START', value: Buffer.from(script).toString('base64') },
  ];
  const decode = 'import base64, os; os.execvp("sh", ["sh", "-c", base64.b64decode(os.environ["START"])])';
  const worker = deployment('jobs', '', { command: ['python', '-c', decode], env });
  await apply(worker);
  await shell('kubectl rollout status -n shop deployment/jobs --timeout=5m');
  await expect.poll(() => shell('kubectl logs -n shop deployment/jobs'), slowly).toContain('[queues]');
  const init = ['init', '-n', 'shop', '--from=deployment/jobs', '--pod-label=team=shop', '--connection=jobs'];
  const { stdout: yaml, stderr } = await plugin(...init);
  expect(yaml, stderr).toMatch(/queues: \[mail\][^]*app: shop[^]*concurrency: 3/);
  expect(yaml).toContain('CHOOSE: the command sets');
  expect(yaml + stderr).not.toContain(PASSWORD);

  const connect = (database: number) =>
    shell(`url=redis://:${PASSWORD}@redis.default:6379/${database}
      kubectl create secret generic jobs -n shop --type=arpeggio.dev/connection --from-literal=broker=$url \
        --from-literal=results=$url --dry-run=client -o yaml | kubectl apply -f -`);
  const canStop = () => plugin('can-stop', 'deployment/jobs', '--pool=jobs-pool', '-n', 'shop');
  await connect(3);
  const [copyCredentials = ''] = /^\d+\. Copy the credentials.*\n( {4}.*\n)+/m.exec(stderr) ?? [];
  expect(copyCredentials, stderr).toContain('jobs-pool-credentials');
  await follow(copyCredentials, yaml);
  writeFileSync(join(folder, 'jobs.yaml'), yaml);
  await shell(
    'kubectl apply -f jobs.yaml; kubectl wait -n shop --for=condition=Ready --timeout=5m workerpool/jobs-pool',
  );
  expect(await canStop()).toMatchObject({ code: 1, stdout: expect.stringMatching(/6379\/2, but .*6379\/3/) as string });
  await connect(2);
  await expect
    .poll(canStop, slowly)
    .toMatchObject({ code: 0, stdout: expect.stringMatching(/^yes: .*mail/) as string, stderr: '' });
  await shell(`kubectl exec -n shop deployment/jobs -- sh -c \
    'SHOP_REDIS=\${SHOP_REDIS%0}2 .venv/bin/python -m celery -A shop control -t 30 add_consumer rare -d celery@$HOSTNAME'`);
  expect(await canStop()).toMatchObject({
    code: 1,
    stdout: expect.stringContaining('queue rare is not served') as string,
  });
  await shell('kubectl delete -n shop deployment/jobs workerpool/jobs-pool --wait=false');
});

test("`init --follow` needs no edit for a worker that a script and the app's own program start, and `can-stop` rejects a pool that skips the script", async () => {
  const url = `redis://:${PASSWORD}@redis.default.svc:6379/4`;
  const program = `import shop; shop.app.worker_main(["worker", "-Q", "reports", "-c", "3", "-l", "INFO"])`;
  const command = ['sh', '-c', 'export SIGNING=$SHOP_REDIS; exec .venv/bin/python -c "$START"'];
  const env = Object.entries({ SHOP_REDIS: url, START: program }).map(([name, value]) => ({ name, value }));
  // The policy of shop demands probes, which no init container can have.
  await kubectlFor(cluster).run(
    ['apply', '-n', 'plain', '-f', '-'],
    JSON.stringify(deployment('reports', '', { command, env })),
  );
  await shell(`kubectl rollout status -n plain deployment/reports --timeout=5m
    kubectl create secret generic reports -n plain --type=arpeggio.dev/connection --from-literal=broker=${url} --from-literal=results=${url}`);
  await expect.poll(() => shell('kubectl logs -n plain deployment/reports'), slowly).toContain(' ready.');
  const { stdout: yaml, stderr } = await plugin(
    'init',
    '-n',
    'plain',
    '--from=deployment/reports',
    '--follow',
    '--connection=reports',
  );
  expect(yaml, stderr).toMatch(/queues: \[reports\][^]*concurrency: 3/);
  expect(yaml).not.toMatch(/CHOOSE|app:/);
  writeFileSync(join(folder, 'reports.yaml'), yaml);
  await shell('kubectl apply -f reports.yaml');
  const canStop = () => plugin('can-stop', 'deployment/reports', '--pool=reports-pool', '-n', 'plain');
  await expect.poll(canStop, slowly).toMatchObject({ code: 0 });

  const celery = { app: 'shop', command: ['.venv/bin/python'] };
  await shell(
    `kubectl patch -n plain workerpool/reports-pool --type=merge -p '${JSON.stringify({ spec: { celery } })}'`,
  );
  await expect.poll(async () => (await canStop()).stdout, slowly).toContain('lacks the variables SIGNING:');
  await shell('kubectl delete -n plain deployment/reports workerpool/reports-pool --wait=false');
  // Later tests expect a namespace in which doctor checks the default connection.
  await shell('kubectl delete -n plain taskqueues --all');
});

test('a worker that runs as PID 1 stops on a SIGTERM that arrived before Python started', async () => {
  const slowStart =
    '[ "$1" = -S ] || { echo waiting; until [ -e /tmp/go ]; do sleep 1; done; }; exec .venv/bin/python "$@"';
  const spec = {
    queues: ['default'],
    runtime: 'Celery',
    image: IMAGE,
    shareProcessNamespace: false,
    celery: { app: 'shop', command: ['sh', '-c', slowStart, 'sh'] },
  };
  const object = (kind: string, name: string, fields: object) =>
    JSON.stringify({ apiVersion: 'arpeggio.dev/v1alpha1', kind, metadata: { name }, spec: fields });
  const url = `redis://:${PASSWORD}@redis.default.svc:6379/1`;
  await shell(
    `kubectl create secret generic slow --type=arpeggio.dev/connection --from-literal=broker=${url} --from-literal=results=${url}`,
  );
  await kubectlFor(cluster).run(
    ['apply', '-f', '-'],
    object('TaskQueue', 'default', { connection: 'slow' }) + object('WorkerPool', 'slow', spec),
  );
  await expect.poll(() => shell('kubectl logs deployment/slow'), slowly).toContain('waiting');
  await shell(`pod=$(kubectl get pods -l arpeggio.dev/pool=slow -o name)
    kubectl delete $pod --wait=false
    timeout 120 kubectl exec $pod -- sh -c 'until [ -e $ARPEGGIO_STOP_MARKER ]; do sleep 1; done; sleep 3; : > /tmp/go' || true
    kubectl wait --for=delete --timeout=2m $pod`);
});

test.each([
  {
    what: 'a .venv under the policies, and a model in /tmp',
    words: ['-n', 'shop', '--pod-label=team=shop'],
    says: /\/tmp\/model.pt[^]*command: \[\/app\/.venv\/bin\/python\][^]*readOnlyRootFilesystem: true/,
  },
  {
    what: 'uv under a quota',
    words: ['-n', 'plain', '--python=uv run python', '--queue=rare', '--gpus=1'],
    says: /queues: \[rare\][^]*accelerator: [^]*limits: /,
  },
  {
    what: "packages below the image's HOME",
    words: ['-n', 'plain', '--python=sh by-home.sh'],
    says: /keep: \[Entrypoint, Home\]/,
  },
  {
    what: 'a program that only root can reach',
    words: ['-n', 'plain', '--python=roots-uv run python'],
    says: /user 1000 cannot reach \/root\/.local\/bin: /,
  },
])('`arpeggio init` recognizes how Python is set up in an image: $what', async ({ words, says }) => {
  const { stdout, stderr } = await plugin('init', IMAGE, '--app=shop', ...words);
  expect(stdout + stderr).toMatch(says);
});

test('`arpeggio init` and `arpeggio doctor` reject a connection Secret whose result backend is not Redis', async () => {
  await shell(
    'kubectl create secret generic arpeggio -n plain --type=arpeggio.dev/connection --from-literal=broker=redis://redis.default.svc --from-literal=results=rpc://',
  );
  expect((await plugin('init', IMAGE, '--app=shop', '-n', 'plain')).stderr).toMatch(/no valid connection: .*results/);
  expect((await plugin('doctor', '-n', 'plain')).stdout).toMatch(/Bad .*no valid connection: .*results/);
});

test("a worker pool with the same name as an unrelated Deployment does not count that Deployment's pod as its own", async () => {
  await apply({
    apiVersion: 'arpeggio.dev/v1alpha1',
    kind: 'WorkerPool',
    metadata: { name: 'site' },
    spec: { queues: ['default'] },
  });
  const status = () => shell("kubectl get -n shop workerpool/site -o 'jsonpath={.status.readyReplicas} {..reason}'");
  await expect.poll(status, slowly).toMatch(/^0 .*DeploymentNotOurs/);
});

test("a TypeScript worker pod passes the namespace's admission policies, and shuts down cleanly when the worker runs as PID 1", async () => {
  const apiVersion = 'arpeggio.dev/v1alpha1';
  const spec = {
    queues: ['node'],
    image: EXAMPLES_IMAGE,
    shareProcessNamespace: false,
    podLabels: { team: 'shop' },
    resources: { limits: { memory: '512Mi' } },
  };
  await apply(
    { apiVersion, kind: 'TaskQueue', metadata: { name: 'node' }, spec: {} },
    { apiVersion, kind: 'WorkerPool', metadata: { name: 'node' }, spec },
  );
  await shell(`kubectl wait -n shop --for=condition=Ready --timeout=5m workerpool/node
    kubectl delete -n shop --timeout=2m pod -l arpeggio.dev/pool=node`);
  expect(await shell('kubectl get events -n shop --field-selector reason=FailedPreStopHook -o name')).toBe('');
});
