// Starts a lightweight Kubernetes cluster for tests and the benchmark, the "api" level: a real control plane as local
// processes, with nodes and pods that kwok simulates. It needs no root, and runs no containers.
import { mkdir, mkdtemp, realpath, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { freePorts } from './free-port.ts';
import { clientPrograms } from './binary.ts';
import { testedBinary } from './prebuilt.ts';
import { startControlPlane, untilControllersWork, type ControlPlane } from './control-plane.ts';
import type { KubeApi } from './kube-api.ts';
import { FAKE_NODES, startFakeNodes, type FakeNode } from './kwok.ts';
import { boundLauncher, terminateProcesses, clusterProcesses, type ProcessLauncher } from './processes.ts';
import { serviceAccountKubeconfig } from './service-account.ts';

/** A running cluster of the api level: an API server with RBAC, controllers and a scheduler. */
export type ApiCluster = {
  readonly folder: string;
  /** A kubeconfig of `system:masters`, for the actions of a cluster's administrator. */
  readonly kubeconfigPath: string;
  readonly kubectl: string;
  readonly helm: string;
  readonly api: KubeApi;
  /** The URL of etcd. The API server treats objects that are written there as its own. */
  readonly storeUrl: string;
  /**
   * Returns the path of a kubeconfig for this ServiceAccount, which must exist. It has only the permissions of the
   * account's roles.
   */
  asServiceAccount(namespace: string, name: string): Promise<string>;
  /** Ends every process and removes the folder. Calling it twice is harmless. */
  stop(): Promise<void>;
};

export type ApiClusterOptions = {
  /** Default: a new temporary folder. */
  readonly directory?: string;
  /** Default: two nodes without GPUs and two with GPUs. */
  readonly nodes?: readonly FakeNode[];
  /** Default: `testedBinary`. */
  readonly binary?: string;
};

/**
 * Starts a new cluster on free ports, which ends with the calling process. As many can run at once as memory allows.
 */
export async function startApiCluster(options: ApiClusterOptions = {}): Promise<ApiCluster> {
  const folder = options.directory ?? (await mkdtemp(join(await realpath(tmpdir()), 'arpeggio-api-')));
  await mkdir(folder, { recursive: true });
  let controlPlane: ControlPlane | undefined;
  async function stop(): Promise<void> {
    controlPlane?.api.close();
    await stopApiLevel(folder);
    await rm(folder, { recursive: true, force: true, maxRetries: 5 });
  }
  try {
    const binary = options.binary ?? (await testedBinary('api'));
    const started = await startApiLevel(binary, boundLauncher(folder), options.nodes ?? FAKE_NODES);
    controlPlane = started;
    return {
      folder,
      kubeconfigPath: started.adminKubeconfig,
      ...clientPrograms(binary, join(folder, 'bin')),
      api: started.api,
      storeUrl: started.storeUrl,
      asServiceAccount: (namespace, name) => serviceAccountKubeconfig(started, namespace, name),
      stop,
    };
  } catch (error) {
    await stop();
    throw error;
  }
}

/** Starts the processes of an api level cluster. The launcher decides how long they live. */
export async function startApiLevel(
  binary: string,
  launcher: ProcessLauncher,
  nodes: readonly FakeNode[],
): Promise<ControlPlane> {
  const [api = 0, etcd = 0, etcdPeer = 0] = await freePorts(3);
  const controlPlane = await startControlPlane({
    binary,
    launcher,
    address: '127.0.0.1',
    ports: { api, etcd, etcdPeer },
    // The API server calls the Service of an aggregated API. On any other range that call would leave the machine.
    services: { range: '127.96.0.0/16', first: '127.96.0.1' },
  });
  await Promise.all([startFakeNodes(controlPlane, launcher, binary, nodes), untilControllersWork(controlPlane.api)]);
  return controlPlane;
}

/** Ends every process of the cluster in this folder, even if another program started it. */
export async function stopApiLevel(folder: string): Promise<void> {
  await terminateProcesses(
    clusterProcesses(folder).map(({ pid }) => pid),
    // No grace period is needed, because the data is deleted with the folder.
    0,
  );
}
