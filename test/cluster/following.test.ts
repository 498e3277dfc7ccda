// Pools that follow the worker Deployment of a Helm chart, on real pods.
import { appendFileSync, cpSync, mkdtempSync } from 'node:fs';
import { delimiter, dirname, join } from 'node:path';
import { Redis } from 'ioredis';
import { afterAll, beforeAll, expect, test } from 'vitest';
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
      --timeout 10m --set 'replicas=1,rootAndHostPathNamespaces={listed}'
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

test("a worker pool copies the root user and hostPath volumes of its `workloadRef` Deployment only in namespaces that Arpeggio's chart allows", async () => {
  await helm(`install shop ${app}/chart -n listed --create-namespace --set workers=0,redis=${urlOf(1)}`);
  await shell('kubectl delete -n listed deployment/shop-beat');
  await follow('listed', urlOf(1));
  expect((await describeWorker('listed')).trim()).toBe('0 /cache True');
  expect((await describeWorker('shop')).trim()).toBe('1000 /cache False');
});

test('a worker pool that runs Celery beat warns while another Deployment also runs beat for the same app', async () => {
  await shell(`kubectl patch -n shop workerpool/shop-worker-pool --type=merge -p '{"spec":{"celery":{"beat":{}}}}'`);
  await expect.poll(conditionOf('BeatSending'), slowly).toBe('SecondBeat');
  expect(await plugin('doctor', '-n', 'shop')).toMatch(/second beat .* Deployment shop-beat\./);
  await shell('kubectl scale -n shop deployment/shop-beat --replicas=0');
  await expect.poll(conditionOf('BeatSending'), slowly).toBe('Sending');
});
