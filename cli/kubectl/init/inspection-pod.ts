// Builds the temporary pod in which `kubectl arpeggio init` runs the user's image. The launcher (Arpeggio's Python
// program in a Celery pod) imports the Celery app there, and prints a description of it.
import { describeAppProtocol } from '#core/celery/describe-app-protocol.ts';
import { workerPoolSpecSchema, type WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import type { KubeObject } from '#io/kube/object.ts';
import { connectionVolumeName } from '#operator/desired/connection-volume.ts';
import { buildDeployment } from '#operator/desired/deployment.ts';
import { launcher, withoutWhiteSpace } from '#operator/desired/runtimes/launcher.ts';
import { pythonSources } from '#operator/desired/runtimes/python-sources.ts';
import type { InitOptions } from './init-options.ts';

/** One way to start Python in the image. */
export interface StartMethod {
  readonly python: readonly string[];
  /** Whether the image's ENTRYPOINT gets the command as its arguments. */
  readonly usesEntrypoint: boolean;
  /** Whether HOME is the image's, as with `celery.keep: [Home]`. */
  readonly keepsHome?: boolean;
  /** Whether /tmp is the image's folder, and not an empty volume. */
  readonly showsTmp?: boolean;
  /** On OpenShift the namespace assigns the user and groups, and rejects any others. */
  readonly namespaceChoosesUser: boolean;
}

export const inspectionContainer = 'ask';

/** The pod of the pool, with another command, and without the connection Secret, which may not exist yet. */
export function buildInspectionPod(
  options: InitOptions,
  start: StartMethod,
  metadata: KubeObject['metadata'],
): KubeObject {
  const poolSpec = { ...options.pod, queues: ['default'], runtime: 'Celery', celery: { app: options.app } };
  const pool = { metadata, spec: workerPoolSpecSchema.parse(poolSpec) } as WorkerPool;
  const inputs = { ...start, replicas: 1, defaultImage: '', queueNames: [], connection: options.connection };
  const { containers = [], volumes = [], ...pod } = buildDeployment(pool, inputs).spec.template.spec ?? {};
  const deadlineSeconds = Math.ceil(options.timeoutMs / 1_000) + 60;
  const command = [...start.python, '-c', ...describingProgram(options.app)];
  const leftOut = [connectionVolumeName, ...(start.showsTmp === true ? ['tmp'] : [])];
  const spec = {
    ...pod,
    restartPolicy: 'Never',
    // Makes the pod end even if the plugin is killed before it can delete it.
    activeDeadlineSeconds: deadlineSeconds,
    terminationGracePeriodSeconds: 1,
    containers: containers.map(({ command: _command, args: _args, lifecycle: _hooks, ...worker }) => ({
      ...worker,
      name: inspectionContainer,
      [start.usesEntrypoint ? 'args' : 'command']: command,
      env: variablesOf(options, start),
      // This also holds back the other probes, which a policy may require, and which would fail without a worker.
      startupProbe: { ...worker.startupProbe, initialDelaySeconds: deadlineSeconds },
      terminationMessagePolicy: 'File',
      volumeMounts: worker.volumeMounts?.filter(({ name }) => !leftOut.includes(name)),
    })),
    volumes: volumes.filter(({ name }) => !leftOut.includes(name)),
  };
  const labels = { ...options.pod.podLabels, 'app.kubernetes.io/name': 'arpeggio-init' };
  return { apiVersion: 'v1', kind: 'Pod', metadata: { ...metadata, labels }, spec } as KubeObject;
}

/**
 * Returns the pod's environment. The app's settings may read the broker URL, which a pool gets from its connection
 * Secret. That Secret may not exist yet, so the reference is optional. The results URL is omitted, because it would
 * hide the app's own result backend. An ENTRYPOINT may ignore its arguments and start a worker, which would take real
 * tasks and then be killed, so it gets an unreachable broker URL.
 */
function variablesOf(
  { connection, pod: { env = [] } }: InitOptions,
  { usesEntrypoint, keepsHome }: StartMethod,
): readonly object[] {
  const fromSecret = { valueFrom: { secretKeyRef: { name: connection, key: 'broker', optional: true } } };
  const poolVariables = [
    { name: 'CELERY_BROKER_URL', ...(usesEntrypoint ? { value: 'redis://broker.invalid:6379/0' } : fromSecret) },
    ...['USER', 'LOGNAME'].map((name) => ({ name, value: 'celery' })),
    ...(keepsHome === true ? [] : [{ name: 'HOME', value: '/tmp' }]),
  ];
  return [...poolVariables.filter(({ name }) => !env.some((given) => given.name === name)), ...env];
}

/** The arguments after `python -c` with which the launcher describes an app. */
export function describingProgram(app: string): readonly string[] {
  return [...withoutWhiteSpace(launcher.words), describeAppProtocol.option, app];
}

/** The program that asks the app of a running worker for its queues, in that worker's own pod. */
export function workerQueuesSource(): string {
  return String(pythonSources()['pod_commands/worker_queues.py']);
}

/** The program that lists the files in an image's home folders and /tmp. */
export function imageFilesSource(): string {
  return String(pythonSources()['pod_commands/image_files.py']);
}
