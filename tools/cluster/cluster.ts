// Opens the Kubernetes cluster that the demo and the cluster tests use, and loads Arpeggio's images into it. It is a
// local cluster of two real nodes, which is started if it is not running, or the user's own.
import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { clientPrograms } from './binary.ts';
import { importImage } from './containerd.ts';
import { existingCluster } from './existing.ts';
import { clusterFolder } from './folders.ts';
import { NODES, startFullLevel } from './full-level.ts';
import { buildImages, IMAGE_NAMES, type Image } from './images.ts';
import { openKubeApi } from './kube-api.ts';
import { withLock } from './lock.ts';
import { quickestBinary, testedBinary } from './prebuilt.ts';
import { clusterProcesses } from './processes.ts';
import type { Cluster } from './running-cluster.ts';
import { say, withProgress } from './progress.ts';
import { slotOf } from './slot.ts';
import { readState, type ClusterState } from './state.ts';

export type { Cluster } from './running-cluster.ts';

const CONTROL_PLANE = ['etcd', 'kube-apiserver', 'kube-controller-manager', 'kube-scheduler'];

/** The processes of each level. If one of them is missing, the cluster is broken. */
const COMPONENTS: Readonly<Record<ClusterState['level'], readonly string[]>> = {
  api: [...CONTROL_PLANE, 'kwok'],
  full: [
    ...CONTROL_PLANE,
    'kube-proxy',
    'coredns',
    ...NODES.flatMap((node) => [`containerd-${node}`, `kubelet-${node}`]),
  ],
};

/**
 * Returns the local cluster, and starts it unless all its components are running. With `ARPEGGIO_CLUSTER=existing`,
 * returns the cluster of the current kubeconfig context instead.
 */
export async function openCluster(folder = clusterFolder()): Promise<Cluster> {
  return process.env['ARPEGGIO_CLUSTER'] === 'existing'
    ? existingCluster()
    : openFullCluster(folder, () => quickestBinary('full'));
}

/**
 * Opens the local cluster in this folder regardless of `ARPEGGIO_CLUSTER`, for callers that inject faults into its
 * components.
 */
export async function openFullCluster(folder: string, provideBinary = () => testedBinary('full')): Promise<Cluster> {
  return withLock(`${folder}.lock`, async () => {
    const missing = missingComponents(folder, 'full');
    if (missing.length > 0 || !(await isApiReady(folder))) {
      const controlPlane = await startFullLevel(folder, provideBinary);
      controlPlane.api.close();
    }
    return fullCluster(folder);
  });
}

/**
 * Builds images from the current state of the repository and loads them into every node, except those that are loaded
 * already. Where images must come from a registry, nothing is built and the archives' paths are empty.
 */
export async function loadImages(cluster: Cluster): Promise<Image[]> {
  if (!cluster.takesImages) {
    say(
      'this is no local cluster, and ARPEGGIO_LOAD_IMAGE is not set: the nodes must have the images or pull them from a registry (docs/contribute/clusters.md)',
    );
    return IMAGE_NAMES.map((name) => ({ name, archive: '' }));
  }
  const images = await buildImages();
  await withProgress('loading images into the nodes', async () => {
    for (const image of images) await cluster.loadImage(image);
  });
  return images;
}

/** The names of the processes that a cluster of this level needs, and that are not running for this folder. */
export function missingComponents(folder: string, level: ClusterState['level']): string[] {
  const running = new Set(clusterProcesses(folder).map(({ name }) => name));
  return COMPONENTS[level].filter((name) => !running.has(name));
}

/**
 * Whether the kubeconfig in this folder points to a running cluster of ours. After a crash or a reboot the file still
 * exists, and its address may belong to something else.
 */
export function hasApiServer(folder: string): boolean {
  return (
    existsSync(join(folder, 'kubeconfig')) && clusterProcesses(folder).some(({ name }) => name === 'kube-apiserver')
  );
}

async function isApiReady(folder: string): Promise<boolean> {
  if (readState(folder)?.level !== 'full' || !hasApiServer(folder)) return false;
  const api = openKubeApi(join(folder, 'kubeconfig'));
  try {
    return (await api.call('GET', '/readyz')).status === 200;
  } catch {
    return false;
  } finally {
    api.close();
  }
}

async function fullCluster(folder: string): Promise<Cluster> {
  const number = readState(folder)?.slot;
  if (number === undefined) throw new Error(`${folder} holds no full cluster; run 'npm run cluster -- up'`);
  const slot = slotOf(number);
  return {
    kubeconfigPath: join(folder, 'kubeconfig'),
    takesImages: true,
    ...clientPrograms(await quickestBinary('clients'), join(folder, 'bin')),
    loadImage: ({ archive }) =>
      loadOnce(folder, archive, () => Promise.all(NODES.map((node) => importImage(slot, node, archive)))),
  };
}

/**
 * Loads each archive only once. That is safe because an archive's name depends on its content, and a new cluster starts
 * with an empty folder.
 */
async function loadOnce(folder: string, archive: string, load: () => Promise<unknown>): Promise<void> {
  const marker = join(folder, 'loaded', basename(archive));
  if (existsSync(marker)) return;
  await load();
  mkdirSync(dirname(marker), { recursive: true });
  writeFileSync(marker, '');
}

/** Runs kubectl against this cluster and returns what it prints. */
export function kubectl(cluster: Cluster, args: readonly string[], input?: string): string {
  const context = cluster.context === undefined ? [] : ['--context', cluster.context];
  return execFileSync(cluster.kubectl, ['--kubeconfig', cluster.kubeconfigPath, ...context, ...args], {
    encoding: 'utf8',
    stdio: ['pipe', 'pipe', 'pipe'],
    maxBuffer: 64 * 1024 * 1024,
    ...(input === undefined ? {} : { input }),
  });
}
