import { mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { load } from 'js-yaml';
import { buildCeleryImage } from '../../tools/demo/celery-app.ts';
import { kubectlFor } from '../../tools/demo/kubectl.ts';
import { openFullCluster, type Cluster } from '../../tools/cluster/cluster.ts';
import { tagImage } from '../../tools/cluster/containerd.ts';
import { REPOSITORY } from '../../tools/cluster/folders.ts';
import { NODES } from '../../tools/cluster/full-level.ts';
import { archiveOf } from '../../tools/cluster/image-archive.ts';
import { CELERY_APP_IMAGE } from '../../tools/cluster/images.ts';
import { provideRedis } from '../../tools/cluster/base-images.ts';
import { REDIS_IMAGE } from '../../tools/cluster/redis-image.ts';
import { slotOf, type ClusterSlot } from '../../tools/cluster/slot.ts';
import { readState } from '../../tools/cluster/state.ts';
import { typed } from '../integration/install/users-shell.ts';
import { pushBaseImage } from '../support/release/base-image.ts';
import type { Registry } from '../support/release/image-registry.ts';
import { addShopImage, poseAsKind, writeDocker } from './local-tools.ts';

/** What a new user has: a cluster of two real nodes without Arpeggio, a registry, and a shell in the clone. */
export interface Site {
  readonly folder: string;
  readonly cluster: Cluster;
  /** Its host. */
  readonly registry: string;
  /** Stands for the public base of our images. */
  readonly baseImage: string;
  readonly kubeconfig: string;
  readonly kubectl: string;
  readonly helm: string;
  /** Runs a command of the manual. Only the registry's name and the nodes' platform are filled in. */
  type(command: string): Promise<string>;
}

/** The node `cpu` is cordoned, so that all parts of Arpeggio run on `gpu`, and a test can take `cpu` away. */
export async function openSite(folder: string, registry: Registry): Promise<Site> {
  const { host } = registry;
  const [cluster, baseImage] = await allOf(
    openFullCluster(folder),
    provideRedis().then(() => pushBaseImage(host)),
  );
  await registry.openToNodes(folder);
  await kubectlFor(cluster).run(['cordon', 'cpu']);
  await cluster.loadImage({ name: REDIS_IMAGE, archive: await archiveOf(REDIS_IMAGE) });
  // An image that was made on this machine does not have the chart's digest. Nodes look a digest up without the tag.
  const values = readFileSync(join(REPOSITORY, 'charts/arpeggio/values.yaml'), 'utf8');
  const { redis } = load(values) as { redis: { image: string } };
  await nameOnNodes(folder, REDIS_IMAGE, redis.image.replace(/:[^:@]+@/, '@'));
  const { kubeconfigPath: kubeconfig, kubectl, helm } = cluster;
  // No login of this machine's user.
  writeFileSync(join(folder, 'auth.json'), '{}');
  const env = {
    KUBECONFIG: kubeconfig,
    ARPEGGIO_BASE_IMAGE: baseImage,
    DOCKER_CONFIG: folder,
    REGISTRY_AUTH_FILE: join(folder, 'auth.json'),
  };
  const shell = { cwd: REPOSITORY, bin: programsOf(folder, cluster, host), env };
  await poseAsKind(join(folder, 'user'), slotIn(folder), kubectlFor(cluster));
  const platform = `linux/${process.arch === 'arm64' ? 'arm64' : 'amd64'}`;
  const type = (command: string): Promise<string> =>
    typed(command.replaceAll('registry.example', host).replace('linux/amd64', platform), shell);
  return { folder, cluster, registry: host, baseImage, kubeconfig, kubectl, helm, type };
}

/** `examples/celery-app` is the manual's `shop:1`. It is made for root, and its code names a broker. */
export async function loadShopImage({ folder, cluster, registry }: Site): Promise<void> {
  await cluster.loadImage(await buildCeleryImage());
  await nameOnNodes(folder, CELERY_APP_IMAGE, `${registry}/shop:1`);
  await addShopImage(join(folder, 'user'));
}

function slotIn(folder: string): ClusterSlot {
  const slot = readState(folder)?.slot;
  if (slot === undefined) throw new Error(`${folder} holds no full cluster`);
  return slotOf(slot);
}

async function nameOnNodes(folder: string, image: string, name: string): Promise<void> {
  await Promise.all(NODES.map((node) => tagImage(slotIn(folder), node, image, name)));
}

/** The first folder of the user's PATH, which so gets the plugin. Its `docker` is buildah, which needs no engine. */
function programsOf(folder: string, cluster: Cluster, registry: string): string {
  const user = join(folder, 'user');
  const bin = join(user, 'bin');
  mkdirSync(bin, { recursive: true });
  for (const name of ['kubectl', 'helm'] as const) symlinkSync(cluster[name], join(bin, name));
  writeDocker(user, registry);
  return bin;
}

/** Waits for both even if one fails: a cluster that is still starting cannot be taken down. */
export async function allOf<A, B>(one: Promise<A>, other: Promise<B>): Promise<[A, B]> {
  await Promise.allSettled([one, other]);
  return [await one, await other];
}
