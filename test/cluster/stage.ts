import { join } from 'node:path';
import { Redis } from 'ioredis';
import { loadCeleryImage } from '../../tools/demo/celery-app.ts';
import { installArpeggio, OPERATOR_NAMESPACE } from '../../tools/demo/install.ts';
import { kubectlFor, type Kubectl } from '../../tools/demo/kubectl.ts';
import { openFullCluster, type Cluster } from '../../tools/cluster/cluster.ts';
import { REPOSITORY } from '../../tools/cluster/folders.ts';
import { buildImage } from '../../tools/cluster/image-archive.ts';
import { buildImages, OPERATOR_IMAGE, WORKER_IMAGE, type Image } from '../../tools/cluster/images.ts';
import { openKubeApi, type KubeApi } from '../../tools/cluster/kube-api.ts';
import { REDIS_IMAGE } from '../../tools/cluster/redis-image.ts';

export const EFFECTS_IMAGE = 'arpeggio.dev/effects:1';

/** A cluster of two real nodes, with Arpeggio from its chart and the images of all tests. */
export interface Stage {
  readonly folder: string;
  readonly cluster: Cluster;
  /** For what a person does. To look again and again, use `api` and `redis`: each kubectl is a process to start. */
  readonly kubectl: Kubectl;
  readonly api: KubeApi;
  /** The Redis of the chart, with all rights. */
  readonly redis: Redis;
  /** Closes the connections. The cluster stays. */
  leave(): void;
}

/**
 * These namespaces get a connection to the Redis. The node `cpu` is cordoned, so that all parts of Arpeggio run on
 * `gpu`, and a test can take `cpu` away without disturbing the others.
 */
export async function openStage(folder: string, namespaces: readonly string[]): Promise<Stage> {
  const [cluster, images] = await allOf(openFullCluster(folder), buildTestImages());
  const kubectl = kubectlFor(cluster);
  await kubectl.run(['cordon', 'cpu']);
  // Tests that run side by side must not wait for each other's GPUs.
  await offerDevices(kubectl, 'nvidia.com/gpu', 16);
  const operator = images.find(({ name }) => name === OPERATOR_IMAGE);
  if (operator === undefined) throw new Error(`${OPERATOR_IMAGE} was not built`);
  const load = async (some: readonly Image[]): Promise<void> => {
    for (const image of some) await cluster.loadImage(image);
  };
  // The images of tasks are loaded while the pods of the chart start.
  const isOfChart = ({ name }: Image): boolean => name === OPERATOR_IMAGE || name === REDIS_IMAGE;
  await load(images.filter(isOfChart));
  await allOf(
    installArpeggio(cluster, kubectl, { namespaces, operator }),
    load(images.filter((image) => !isOfChart(image))).then(() => loadCeleryImage(cluster)),
  );
  const api = openKubeApi(cluster.kubeconfigPath);
  const redis = await connectRedis(api);
  const leave = (): void => {
    redis.disconnect();
    api.close();
  };
  return { folder, cluster, kubectl, api, redis, leave };
}

/** Does for the node `gpu` what a device plugin would do. */
export async function offerDevices(kubectl: Kubectl, resource: string, count: number): Promise<void> {
  const devices = { [resource]: String(count) };
  const offer = JSON.stringify({ status: { capacity: devices, allocatable: devices } });
  await kubectl.run(['patch', 'node', 'gpu', '--subresource=status', '--type=merge', '-p', offer]);
}

/** Waits for both even if one fails: a cluster that is still starting cannot be taken down. */
async function allOf<A, B>(one: Promise<A>, other: Promise<B>): Promise<[A, B]> {
  await Promise.allSettled([one, other]);
  return [await one, await other];
}

async function buildTestImages(): Promise<Image[]> {
  const images = await buildImages();
  const context = join(REPOSITORY, 'test/cluster/effects');
  const dockerfile = join(context, 'Dockerfile');
  const archive = await buildImage({ dockerfile, context, name: EFFECTS_IMAGE, bases: [WORKER_IMAGE] });
  return [...images, { name: EFFECTS_IMAGE, archive }];
}

async function connectRedis(api: KubeApi): Promise<Redis> {
  const read = (path: string) => api.expect('GET', `/api/v1/namespaces/${OPERATOR_NAMESPACE}/${path}`);
  const { status } = (await read('pods/arpeggio-redis-0')) as { status: { podIP: string } };
  const { data } = (await read('secrets/arpeggio-redis')) as { data: { password: string } };
  const password = Buffer.from(data.password, 'base64').toString();
  // It never connects again: the next cluster has the same addresses.
  return new Redis({ host: status.podIP, password, retryStrategy: () => null });
}
