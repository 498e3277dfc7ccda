// Pools that follow the worker Deployment of a Helm chart, on real pods.
import { appendFileSync, cpSync, mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { delimiter, dirname, join } from 'node:path';
import { Redis } from 'ioredis';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import { openFullCluster, type Cluster } from '../../tools/cluster/cluster.ts';
import { runCommand } from '../../tools/cluster/command.ts';
import { REPOSITORY } from '../../tools/cluster/folders.ts';
import { buildImages } from '../../tools/cluster/images.ts';
import { REDIS_IMAGE } from '../../tools/cluster/redis-image.ts';
import { stopFullLevel } from '../../tools/cluster/teardown.ts';
import { buildUserImage } from '../../tools/cluster/user-image.ts';
import { kubectlFor } from '../../tools/demo/kubectl.ts';
import { buildPlugin, pluginOf } from '../support/kubernetes/kubectl-plugin.ts';
import { patiently } from './effects-lab.ts';

const app = join(REPOSITORY, 'test/cluster/following');
const folder = mkdtempSync('/tmp/arpeggio-following-');
const slowly = { ...patiently, interval: 1_000 };
const imageOf = (release: number): string => `arpeggio.dev/following:${release}`;
const urlOf = (database: number): string => `redis://redis.default.svc:6379/${database}`;
let cluster: Cluster;
let redis: Redis;

const shell = (script: string) =>
  runCommand('bash', ['-euo', 'pipefail', '-c', script], {
    cwd: folder,
    env: { KUBECONFIG: cluster.kubeconfigPath, PATH: [dirname(cluster.kubectl), process.env['PATH']].join(delimiter) },
  });
const helm = (words: string) => shell(`${cluster.helm} ${words}`);
const plugin = async (...words: string[]) => (await pluginOf(cluster, await buildPlugin())(...words)).stdout;
const conditionOf = (type: string) => () =>
  shell(
    `kubectl get -n shop workerpool/shop-worker-pool -o 'jsonpath={.status.conditions[?(@.type=="${type}")].reason}'`,
  );

function buildRelease(release: number) {
  const context = join(folder, `release-${release}`);
  cpSync(app, context, { recursive: true });
  appendFileSync(join(context, 'Dockerfile'), `ENV RELEASE=${release}\n`);
  return buildUserImage(context, imageOf(release));
}

beforeAll(async () => {
  const releases = [await buildRelease(1), await buildRelease(2)];
  const [operator, , , server] = await buildImages();
  cluster = await openFullCluster(folder);
  for (const image of [operator!, server!, ...releases]) await cluster.loadImage(image);
  await shell(`kubectl run redis --image=${REDIS_IMAGE} --port=6379 --expose --command -- redis-server --save '' --protected-mode no
    ${cluster.helm} install arpeggio ${REPOSITORY}/charts/arpeggio -n arpeggio-system --create-namespace --wait \
      --timeout 10m --set 'rootAndHostPathNamespaces={listed}'
    kubectl wait --for=condition=Ready --timeout=5m pod/redis`);
  const host = await shell('kubectl get pod redis -o jsonpath={.status.podIP}');
  redis = new Redis({ host: host.trim(), retryStrategy: () => null });
});

afterAll(async () => {
  (redis as Redis | undefined)?.disconnect();
  await stopFullLevel(folder);
});

async function follow(namespace: string, url: string): Promise<void> {
  const chart = join(folder, `${namespace}.yaml`);
  await helm(`get manifest shop -n ${namespace} > ${chart}`);
  await shell(`kubectl create secret generic arpeggio -n ${namespace} --type=arpeggio.dev/connection \
    --from-literal=broker=${url} --from-literal=results=${url}`);
  await kubectlFor(cluster).run(
    ['apply', '-f', '-'],
    await plugin('init', '--from', chart, '--follow', '-n', namespace),
  );
  await shell(`kubectl wait -n ${namespace} --for=condition=Ready --timeout=4m workerpool/shop-worker-pool`);
}

const describeWorker = (namespace: string) =>
  shell(`kubectl exec -n ${namespace} deployment/shop-worker-pool -- \
    python -c 'import os; print(os.getuid(), os.environ["HOME"], os.path.exists("/node"))'`);

test("a worker pool whose `workloadRef` names a Helm chart's Deployment follows an upgrade and a rollback under load, and each task runs once", async () => {
  await helm(`install shop ${app}/chart -n shop --create-namespace --wait`);
  await shell(`kubectl run site -n shop --image=${imageOf(1)} --env=SHOP_REDIS=${urlOf(0)} --restart=Never \
    --command -- python -c 'import shop; shop.send_until_stopped()'`);
  const latestTask = () => redis.lindex('begun', -1);
  await expect.poll(latestTask, slowly).toMatch(/ shop-worker-\S+ release 1$/);

  await follow('shop', urlOf(0));
  expect(await plugin('doctor', '-n', 'shop')).toContain('Deployment shop-worker runs 1 pod of its own');
  await helm(`upgrade shop ${app}/chart -n shop --set workers=0`);
  await expect.poll(conditionOf('WorkloadFollowed'), slowly).toBe('Followed');
  const untilOn = async (release: number): Promise<void> => {
    const images = "-l app.kubernetes.io/component=worker -o 'jsonpath={.items[*].spec.containers[*].image}'";
    await expect.poll(() => shell(`kubectl get pods -n shop ${images}`), slowly).toBe(imageOf(release));
    await expect.poll(latestTask, slowly).toMatch(new RegExp(` shop-worker-pool-\\S+ release ${release}$`));
  };
  await untilOn(1);

  await helm(`upgrade shop ${app}/chart -n shop --set workers=0,release=2,checksRelease=true`);
  await untilOn(2);
  const checked = () => shell("kubectl get -n shop workflow/check-2 -o 'jsonpath={.status}'");
  await expect.poll(checked, { ...slowly, timeout: 90_000 }).toContain('"finishedAt"');
  expect(JSON.parse(await checked()), await checked()).toMatchObject({ state: 'Succeeded', result: '2' });
  await helm('rollback shop -n shop');
  await untilOn(1);

  await redis.set('stop', 1);
  await expect.poll(() => redis.exists('sent'), slowly).toBe(1);
  const sent = Number(await redis.get('sent'));
  await expect.poll(() => redis.get('ended'), slowly).toBe(String(sent));
  const begun = (await redis.lrange('begun', 0, -1)).map((line) => Number.parseInt(line, 10));
  expect(begun.toSorted((one, other) => one - other)).toEqual([...Array(sent).keys()]);
  const managers = "--show-managed-fields -o 'jsonpath={.metadata.managedFields[*].manager}'";
  expect(await shell(`kubectl get -n shop deployment/shop-worker ${managers}`)).not.toContain('arpeggio');
});

test("a worker pool keeps the root user of its `workloadRef` Deployment, and its hostPath volumes in a namespace that Arpeggio's chart lists", async () => {
  await helm(
    `install shop ${app}/chart -n listed --create-namespace --set workers=0,mountsNode=true,redis=${urlOf(1)}`,
  );
  await shell('kubectl delete -n listed deployment/shop-beat');
  await follow('listed', urlOf(1));
  expect((await describeWorker('listed')).trim()).toBe('0 /cache True');
  expect((await describeWorker('shop')).trim()).toBe('0 /cache False');
});

test('a worker pool that runs Celery beat warns while another Deployment also runs beat for the same app', async () => {
  const patch = JSON.stringify({ spec: { celery: { app: 'shop', beat: {} } } });
  await shell(`kubectl patch -n shop workerpool/shop-worker-pool --type=merge -p '${patch}'`);
  await expect.poll(conditionOf('BeatSending'), slowly).toBe('SecondBeat');
  expect(await plugin('doctor', '-n', 'shop')).toMatch(/second beat .* Deployment shop-beat\./);
  await shell('kubectl scale -n shop deployment/shop-beat --replicas=0');
  await expect.poll(conditionOf('BeatSending'), slowly).toBe('Sending');
});

test('a pool without `celery.app` runs a start script that swallows SIGTERM: its worker reports, drains, and fails the release once it is not attached', async () => {
  const url = urlOf(7);
  const notes = redis.duplicate({ db: 7 });
  onTestFinished(() => notes.disconnect());
  const kubectl = async (words: string) => (await shell(`kubectl -n script ${words}`)).trim();
  const apply = (object: object) =>
    kubectlFor(cluster).run(['apply', '-n', 'script', '-f', '-'], JSON.stringify(object));
  const release = (start: string) => {
    const labels = { app: 'jobs' };
    // The last command keeps the shell as process 1.
    const command = ['sh', '-c', `${start} celery -A shop worker -Q celery,invoices -c 3 -l INFO; echo done`];
    const containers = [{ name: 'main', image: imageOf(1), command, env: [{ name: 'SHOP_REDIS', value: url }] }];
    const spec = {
      replicas: 0,
      selector: { matchLabels: labels },
      template: { metadata: { labels }, spec: { containers } },
    };
    return apply({ apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name: 'jobs' }, spec });
  };
  const status = async () => (JSON.parse(await kubectl('get workerpool/jobs-pool -o json')) as WorkerPool).status;
  const condition = (type: string) => async () => (await status())?.conditions?.find((each) => each.type === type);
  await shell('kubectl create namespace script');
  await kubectl(
    `create secret generic arpeggio --type=arpeggio.dev/connection --from-literal=broker=${url} --from-literal=results=${url}`,
  );
  await release('export SIGNING=prepared;');
  const apiVersion = 'arpeggio.dev/v1alpha1';
  const spec = { queues: ['default'], runtime: 'Celery', workloadRef: { name: 'jobs' }, replicas: 1 };
  await apply({ apiVersion, kind: 'TaskQueue', metadata: { name: 'default' }, spec: { queueName: 'celery' } });
  await apply({ apiVersion, kind: 'WorkerPool', metadata: { name: 'jobs-pool' }, spec });

  await expect.poll(condition('Ready'), slowly).toMatchObject({ reason: 'Ready' });
  const report = { app: 'shop', queues: ['celery', 'invoices'], pool: 'prefork', concurrency: 3 };
  await expect.poll(async () => (await status())?.workload?.worker, slowly).toMatchObject(report);
  await expect
    .poll(async () => (await condition('WorkloadFollowed')())?.message, slowly)
    .toContain('consumes invoices');

  const pod = await kubectl("get pods -l arpeggio.dev/pool=jobs-pool -o 'jsonpath={.items[0].metadata.name}'");
  await kubectl(`exec ${pod} -c main -- python -c 'import shop; shop.hold.delay()'`);
  await expect.poll(() => notes.lrange('held', 0, -1), slowly).toEqual([`${pod} prepared`]);
  await kubectl(`delete pod ${pod} --wait=false`);
  await expect.poll(() => kubectl(`logs ${pod} -c main`), slowly).toContain('Warm shutdown');
  await notes.set('finish', 1);
  // The grace period is an hour, so the pod ends in time only because its worker has.
  await expect.poll(() => kubectl(`get pod ${pod} --ignore-not-found -o name`), slowly).toBe('');
  await expect.poll(condition('Ready'), slowly).toMatchObject({ reason: 'Ready' });
  expect([await notes.llen('held'), await notes.get('ended')]).toEqual([1, '1']);

  await release('env -i PATH="$PATH" SHOP_REDIS="$SHOP_REDIS"');
  const failed = { state: 'Failed', failure: { reason: 'LauncherNotAttached' } };
  await expect.poll(async () => (await status())?.template, slowly).toMatchObject(failed);
  expect(await plugin('why', 'pool/jobs-pool', '-n', 'script')).toContain('spec.celery.app');
  await kubectl('delete workerpool/jobs-pool --wait=false');
});

test.concurrent.for([
  { name: 'sidecar', database: 8, command: ['celery', '-A', 'shop', 'worker', '-c', '1', '-l', 'INFO'] },
  { name: 'sh-loop', database: 9, command: ['sh', '-c', 'while :; do celery -A shop worker -c 1 -l INFO; done'] },
])(
  "a followed pod with a $name that ignores SIGTERM drains, runs its own preStop hook, and ends within the Deployment's grace period",
  async ({ name, database, command }, { expect, onTestFinished }) => {
    const url = urlOf(database);
    const notes = redis.duplicate({ db: database });
    onTestFinished(() => notes.disconnect());
    const kubectl = async (words: string) => (await shell(`kubectl -n ${name} ${words}`)).trim();
    const apply = (object: object) => kubectlFor(cluster).run(['apply', '-n', name, '-f', '-'], JSON.stringify(object));
    const common = { image: imageOf(1), env: [{ name: 'SHOP_REDIS', value: url }] };
    const hook = 'import shop; shop.notes.set("ended before the hook", shop.notes.get("ended") or 0)';
    const main = {
      ...common,
      name: 'main',
      command,
      lifecycle: { preStop: { exec: { command: ['python', '-c', hook] } } },
    };
    const count =
      'import shop, signal, time; signal.signal(15, signal.SIG_IGN)\nwhile shop.notes.incr("ticks"): time.sleep(1)';
    const side = { ...common, name: 'side', command: ['python', '-c', count], securityContext: { runAsUser: 7 } };
    const labels = { app: 'jobs' };
    const graceSeconds = 20;
    const pod = { terminationGracePeriodSeconds: graceSeconds, containers: name === 'sidecar' ? [main, side] : [main] };
    await shell(`kubectl create namespace ${name}`);
    await kubectl(
      `create secret generic arpeggio --type=arpeggio.dev/connection --from-literal=broker=${url} --from-literal=results=${url}`,
    );
    const deployment = {
      replicas: 0,
      selector: { matchLabels: labels },
      template: { metadata: { labels }, spec: pod },
    };
    await apply({ apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name: 'jobs' }, spec: deployment });
    const apiVersion = 'arpeggio.dev/v1alpha1';
    const spec = { queues: ['default'], runtime: 'Celery', workloadRef: { name: 'jobs' }, replicas: 1 };
    await apply({ apiVersion, kind: 'TaskQueue', metadata: { name: 'default' }, spec: { queueName: 'celery' } });
    await apply({ apiVersion, kind: 'WorkerPool', metadata: { name: 'jobs-pool' }, spec });
    await kubectl('wait --for=condition=Ready --timeout=5m workerpool/jobs-pool');
    const running = await kubectl('get pods -l arpeggio.dev/pool=jobs-pool -o name');
    await kubectl(`exec ${running} -c main -- python -c 'import shop; shop.hold.delay()'`);
    await expect.poll(() => notes.llen('held'), slowly).toBe(1);

    await kubectl(`delete ${running} --wait=false`);
    await expect.poll(() => kubectl(`logs ${running} -c main`), slowly).toContain('Warm shutdown');
    // The task and the sidecar outlast the Deployment's grace period.
    if (name === 'sidecar') {
      const ticks = Number(await notes.get('ticks'));
      await expect
        .poll(async () => Number(await notes.get('ticks')), slowly)
        .toBeGreaterThan(ticks + graceSeconds + 10);
    } else await kubectl(`exec ${running} -c main -- sleep ${graceSeconds + 10}`);
    await notes.set('finish', 1);
    await expect
      .poll(() => kubectl(`get ${running} --ignore-not-found -o name`), { ...slowly, timeout: 120_000 })
      .toBe('');
    expect([await notes.llen('held'), await notes.get('ended before the hook')]).toEqual([1, '1']);
    expect(await kubectl('get events --field-selector reason=FailedPreStopHook -o name')).toBe('');
  },
);

test('`helm upgrade --rollback-on-failure` rolls back a pool whose image does not exist', async () => {
  const chart = join(folder, 'pool-chart');
  mkdirSync(join(chart, 'templates'), { recursive: true });
  writeFileSync(join(chart, 'Chart.yaml'), 'apiVersion: v2\nname: pool\nversion: 1.0.0\n');
  const release = (image: string) => {
    const env = [{ name: 'SHOP_REDIS', value: urlOf(0) }];
    const spec = { queues: ['judged'], runtime: 'Celery', celery: { app: 'shop' }, replicas: 1, image, env };
    for (const [kind, fields] of Object.entries({ WorkerPool: spec, TaskQueue: {} })) {
      const object = { apiVersion: 'arpeggio.dev/v1alpha1', kind, metadata: { name: 'judged' }, spec: fields };
      writeFileSync(join(chart, `templates/${kind}.yaml`), JSON.stringify(object));
    }
    return helm(`upgrade --install judged ${chart} -n shop --wait --rollback-on-failure --timeout 4m`);
  };
  await release(imageOf(1));
  await expect(release('localhost/missing:1')).rejects.toThrow(/has been rolled back.*cannot be pulled/s);
  expect(await shell('kubectl get -n shop workerpool/judged -o jsonpath={.spec.image}')).toBe(imageOf(1));
});

test("Arpeggio's chart passes the check of its own rollback, and is not uninstalled while a run waits", async () => {
  await helm('rollback arpeggio 1 -n arpeggio-system');
  const spec = { task: 'later', suspend: true };
  const run = { apiVersion: 'arpeggio.dev/v1alpha1', kind: 'Workflow', metadata: { name: 'waits' }, spec };
  await kubectlFor(cluster).run(['create', '-n', 'shop', '-f', '-'], JSON.stringify(run));
  const report = () =>
    shell('kubectl get -n arpeggio-system configmap/arpeggio-operator-work -o jsonpath={.data.shop}');
  await expect.poll(report, slowly).toBe('runs have not ended');
  await expect(helm('uninstall arpeggio -n arpeggio-system')).rejects.toThrow(/arpeggio leave -A.*--no-hooks/s);
  await helm('uninstall arpeggio -n arpeggio-system --no-hooks');
});
