// Sets up the endurance test of Celery beat: installs Arpeggio in the local cluster with a pool that runs the beat of
// `shop.py`, and has the operations with which the test disrupts it.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Redis } from 'ioredis';
import { apiVersion } from '#core/resources/api-group.ts';
import { beatLabel } from '#core/resources/worker-pool/worker-labels.ts';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import type { Pod } from '#operator/observed/observed-objects.ts';
import { loadImages, openFullCluster } from '../../cluster/cluster.ts';
import { clusterFolder } from '../../cluster/folders.ts';
import { CELERY_APP_IMAGE, OPERATOR_IMAGE } from '../../cluster/images.ts';
import { openKubeApi, type KubeApi } from '../../cluster/kube-api.ts';
import { loadCeleryImage } from '../../demo/celery-app.ts';
import { installArpeggio, OPERATOR_NAMESPACE } from '../../demo/install.ts';
import { kubectlFor } from '../../demo/kubectl.ts';
import { apply, NAMESPACE } from '../setup.ts';

const POOL = 'shop';
const POOL_PATH = `/apis/${apiVersion}/namespaces/${NAMESPACE}/workerpools/${POOL}`;
const PODS_PATH = `/api/v1/namespaces/${NAMESPACE}/pods`;

/** The beat's Redis keys. The chart gives each namespace's connection the namespace's name as its key prefix. */
export const keys = {
  lease: `${NAMESPACE}:arp:beat:shop:lease`,
  cursors: `${NAMESPACE}:arp:beat:shop:cursors`,
  queue: `${NAMESPACE}:sent`,
};

/** A GPU pool that has no work, and so no workers, with the beat of `shop.py`. */
export class BeatDeployment {
  readonly redis: Redis;
  readonly #api: KubeApi;

  constructor(api: KubeApi, redis: Redis) {
    this.#api = api;
    this.redis = redis;
  }

  async pool(): Promise<WorkerPool> {
    return (await this.#api.expect('GET', POOL_PATH)) as WorkerPool;
  }

  async pods(): Promise<readonly Pod[]> {
    return ((await this.#api.expect('GET', `${PODS_PATH}?labelSelector=${beatLabel}`)) as { items: Pod[] }).items;
  }

  release(number: number): Promise<void> {
    return this.#patch(POOL_PATH, { spec: { env: envOf(number) } });
  }

  /** Restarts the beat's Deployment as `kubectl rollout restart` does. */
  restart(): Promise<void> {
    const metadata = { annotations: { 'kubectl.kubernetes.io/restartedAt': new Date().toISOString() } };
    const path = `/apis/apps/v1/namespaces/${NAMESPACE}/deployments/${POOL}-beat`;
    return this.#patch(path, { spec: { template: { metadata } } });
  }

  async deletePod(name: string): Promise<void> {
    await this.#api.expect('DELETE', `${PODS_PATH}/${name}`);
  }

  removeBeat(): Promise<void> {
    return this.#patch(POOL_PATH, { spec: { celery: { beat: null } } });
  }

  close(): void {
    this.redis.disconnect();
    this.#api.close();
  }

  async #patch(path: string, change: object): Promise<void> {
    const { status, body } = await this.#api.call('PATCH', path, change, 'application/merge-patch+json');
    if (status >= 400) throw new Error(`${path} was not changed: ${JSON.stringify(body)}`);
  }
}

export async function deployBeat(): Promise<BeatDeployment> {
  const cluster = await openFullCluster(clusterFolder());
  const kubectl = kubectlFor(cluster);
  const operator = (await loadImages(cluster)).find(({ name }) => name === OPERATOR_IMAGE);
  if (operator === undefined) throw new Error(`${OPERATOR_IMAGE} was not built`);
  await loadCeleryImage(cluster);
  await installArpeggio(cluster, kubectl, { namespaces: [NAMESPACE], operator });
  await kubectl.run(['delete', 'workflows,workerpools,taskqueues', '--all', '--cascade=foreground', '-n', NAMESPACE]);
  const field = (object: string, path: string): Promise<string> =>
    kubectl.run(['get', object, '-n', OPERATOR_NAMESPACE, '-o', `jsonpath={${path}}`]);
  const host = await field('pod/arpeggio-redis-0', '.status.podIP');
  const password = atob(await field('secret/arpeggio-redis', '.data.password'));
  // Never reconnect, because a later cluster would have the same addresses.
  const redis = new Redis({ host, password, retryStrategy: () => null });
  await redis.del(Object.values(keys));
  const data = { 'shop.py': readFileSync(join(import.meta.dirname, 'shop.py'), 'utf8') };
  const spec = {
    queues: ['default'],
    runtime: 'Celery',
    image: CELERY_APP_IMAGE,
    celery: { app: 'shop', beat: {} },
    accelerator: { count: 1 },
    autoscaling: { maxReplicas: 1 },
    env: envOf(0),
    volumes: [{ name: 'shop', mountPath: '/shop', configMap: { name: POOL } }],
  };
  await apply(
    kubectl,
    { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: POOL }, data },
    { kind: 'TaskQueue', metadata: { name: 'default' }, spec: {} },
    { kind: 'WorkerPool', metadata: { name: POOL }, spec },
  );
  return new BeatDeployment(openKubeApi(cluster.kubeconfigPath), redis);
}

function envOf(release: number): readonly object[] {
  return [
    { name: 'PYTHONPATH', value: '/shop' },
    { name: 'RELEASE', value: String(release) },
  ];
}
