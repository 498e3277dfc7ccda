// Prepares a cluster of real nodes for the endurance tests: installs Arpeggio, builds two releases of the test tasks,
// and creates the queue and the pools.
import { join } from 'node:path';
import { installArpeggio, OPERATOR_NAMESPACE } from '../demo/install.ts';
import { kubectlFor, type Kubectl } from '../demo/kubectl.ts';
import { loadImages, openCluster } from '../cluster/cluster.ts';
import { REPOSITORY } from '../cluster/folders.ts';
import { buildImage } from '../cluster/image-archive.ts';
import { OPERATOR_IMAGE, WORKER_IMAGE } from '../cluster/images.ts';
import { TASK_LOG_NAME } from './workload.ts';

export const NAMESPACE = 'endurance';
export const POOL = 'workers';
/** The images of two releases of the same tasks. The second has one more task. */
export const RELEASES = ['arpeggio.dev/effects:1', 'arpeggio.dev/effects:2'] as const;
const MAX_PODS = 6;

/** Brings up the cluster with the operator and both releases of the tasks, and an empty namespace with its pools. */
export async function setUp(folder: string): Promise<Kubectl> {
  const cluster = await openCluster(folder);
  const kubectl = kubectlFor(cluster);
  const images = await loadImages(cluster);
  const folders = ['test/cluster/effects', 'tools/endurance/tasks'];
  const bases = [WORKER_IMAGE, RELEASES[0]];
  for (const [index, name] of RELEASES.entries()) {
    const context = join(REPOSITORY, folders[index] ?? '');
    const base = bases[index] ?? WORKER_IMAGE;
    const archive = await buildImage({ dockerfile: join(context, 'Dockerfile'), context, name, bases: [base] });
    await cluster.loadImage({ name, archive });
  }
  const operator = images.find(({ name }) => name === OPERATOR_IMAGE);
  if (operator === undefined) throw new Error(`${OPERATOR_IMAGE} was not built`);
  await installArpeggio(cluster, kubectl, { namespaces: [NAMESPACE], operator });
  await kubectl.run(['delete', 'workflows,workerpools,taskqueues', '--all', '-n', NAMESPACE, '--wait']);
  await redisCli(kubectl, 'DEL', `${NAMESPACE}:effects:${TASK_LOG_NAME}`);
  await apply(kubectl, { kind: 'TaskQueue', metadata: { name: 'default' }, spec: {} }, poolOf(RELEASES[0], MAX_PODS), {
    kind: 'WorkerPool',
    metadata: { name: 'cannot-run' },
    spec: { queues: ['default'], image: 'arpeggio.dev/no-such-image:1', replicas: 2 },
  });
  return kubectl;
}

/** The manifest of the pool that does the work, with this image and at most `maxReplicas` pods. */
export function poolOf(image: string, maxReplicas: number) {
  return {
    kind: 'WorkerPool',
    metadata: { name: POOL },
    spec: {
      queues: ['default'],
      image,
      concurrency: 2,
      drainTimeout: '30s',
      autoscaling: { minReplicas: 0, maxReplicas, scaleDownDelay: '10s' },
      resources: { requests: { cpu: '10m', memory: '64Mi' }, limits: { memory: '300Mi' } },
    },
  };
}

/** The same pool with a fixed number of pods and a short drain timeout. */
export function steadyPool() {
  const { spec, ...pool } = poolOf(RELEASES[0], MAX_PODS);
  const { autoscaling: _, ...rest } = spec;
  return { ...pool, spec: { ...rest, replicas: MAX_PODS, drainTimeout: '15s' } };
}

export async function apply(kubectl: Kubectl, ...objects: readonly object[]): Promise<void> {
  const items = objects.map((object) => ({ apiVersion: 'arpeggio.dev/v1alpha1', ...object }));
  await kubectl.run(['apply', '-n', NAMESPACE, '-f', '-'], JSON.stringify({ apiVersion: 'v1', kind: 'List', items }));
}

/** Runs a command in the chart's Redis, to which the tasks write their log. */
export function redisCli(kubectl: Kubectl, ...command: readonly string[]): Promise<string> {
  return kubectl.run(['exec', '-n', OPERATOR_NAMESPACE, 'arpeggio-redis-0', '--', 'redis-cli', ...command]);
}
