// Builds the Celery-specific parts of a worker pod: its command, environment, user and startup probe. The pod runs the
// user's own image, and the launcher that starts Celery is mounted, or embedded in the arguments of `python -c`.
import type { V1EnvVar, V1Probe } from '@kubernetes/client-node';
import { defined } from '#core/base/defined.ts';
import { kibibytesOf } from '#core/resources/worker-pool/child-limits.ts';
import { celeryVariables, isAttached } from '#core/resources/worker-pool/celery-worker.ts';
import type { CeleryWorkerSettings } from '#core/resources/worker-pool/celery-worker.ts';
import type { WorkerPool, WorkerPoolSpec } from '#core/resources/worker-pool/worker-pool.ts';
import type { Desired } from '../desired.ts';
import { buildLauncherVolume } from '../launcher-config-map.ts';
import { requeueGraceSeconds, type PodRuntime, restrictedContainer } from '../pod-runtime.ts';
import { sharedMemoryOf } from '../pod-volumes.ts';
import { buildEnvironment, type EnvironmentInputs } from '../worker-environment.ts';
import { withAttachment } from './attached-celery.ts';
import { escapeDollars, launcher, withoutWhiteSpace } from './launcher.ts';

/**
 * The UID of the first user that is added to an image. The files of such images are often readable by that user only.
 */
export const defaultUid = 1_000;
/** Images for OpenShift give group 0 the same access as their user. */
export const rootGroup = 0;
/** The group of files in volumes. It is the same as for TypeScript workers, so that both can share a claim. */
const volumeGroup = 65_532;

/** Celery's greenlet pools take one more task after they were told to stop. */
const greenletPools: ReadonlySet<string> = new Set(['gevent', 'eventlet']);

export interface CeleryInputs extends EnvironmentInputs {
  /** The name of the connection Secret. */
  readonly connection: string;
  readonly namespaceUid: string;
  readonly synchronousQueues: readonly string[] | undefined;
  readonly mountsLauncher: boolean;
}

/** The runtime settings for an unmodified Celery worker. */
export function celeryRuntime(pool: WorkerPool, inputs: CeleryInputs): PodRuntime {
  const { spec } = pool;
  // Only an attached pool may lack this field.
  const celery: CeleryWorkerSettings = { pool: 'prefork', ...spec.celery };
  const python = celery.command ?? ['python'];
  const variables = { ARPEGGIO_CLUSTER: inputs.namespaceUid, ...launcherVariables(spec, celery, inputs) };
  const env = buildEnvironment(pool, inputs, variables);
  const consecutiveTasks = greenletPools.has(celery.pool) ? 2 : 1;
  const launcherVolumes = inputs.mountsLauncher ? [buildLauncherVolume(pool)] : [];
  const pod = {
    user: { runAsUser: spec.runAsUser ?? defaultUid, runAsGroup: rootGroup, fsGroup: volumeGroup },
    graceSeconds: consecutiveTasks * inputs.drainSeconds + requeueGraceSeconds,
    // Without a writable /dev/shm, Celery's prefork pool does not start for users other than root.
    folders: [...(spec.mountSharedMemory === false ? [] : [sharedMemoryOf()]), ...launcherVolumes],
  };
  if (isAttached(spec)) return withAttachment(pod, spec, env, launcherWords(inputs.mountsLauncher));
  return {
    ...pod,
    container: {
      ...commandOf(python, workerArguments(spec, celery), celery, inputs.mountsLauncher),
      env: withConnectionVariables(env, inputs.connection, spec),
      startupProbe: buildStartupProbe(python),
      terminationMessagePolicy: 'FallbackToLogsOnError',
      // The root file system stays writable, because many images write next to their code.
      securityContext: restrictedContainer,
    },
  };
}

/** The command of a pool's beat container, unless that is attached. The launcher adds the path of the state file. */
export function beatCommand(
  { celery }: WorkerPoolSpec,
  mountsLauncher: boolean,
): Pick<PodRuntime['container'], 'command' | 'args'> {
  if (celery?.app === undefined) return {};
  const { scheduler } = { ...celery.beat };
  const options = ['--loglevel', 'INFO', ...(scheduler === undefined ? [] : ['--scheduler', scheduler])];
  return commandOf(celery.command ?? ['python'], ['-A', celery.app, 'beat', ...options], celery, mountsLauncher);
}

function launcherWords(mountsLauncher: boolean): readonly string[] {
  return (mountsLauncher ? launcher.mounted : launcher).words;
}

/** Without `command`, Kubernetes runs the image's entrypoint with `args`. */
function commandOf(
  python: readonly string[],
  args: readonly string[],
  { keep = [] }: CeleryWorkerSettings,
  mountsLauncher: boolean,
): Pick<PodRuntime['container'], 'command' | 'args'> {
  const words = launcherWords(mountsLauncher);
  return keep.includes('Entrypoint')
    ? { args: [...python, '-c', ...withoutWhiteSpace(words), ...args] }
    : { command: [...python, '-c', ...words.map(escapeDollars)], args };
}

/** The launcher adds what depends on the connection, the pod and the version of Celery. */
function workerArguments({ concurrency }: WorkerPoolSpec, celery: CeleryWorkerSettings): readonly string[] {
  const { app = '', pool, maxTasksPerChild, maxMemoryPerChild, args = [] } = celery;
  const options = defined({
    '--pool': pool,
    '--concurrency': concurrency,
    '--max-tasks-per-child': maxTasksPerChild,
    '--max-memory-per-child': maxMemoryPerChild === undefined ? undefined : kibibytesOf(maxMemoryPerChild),
  });
  return ['-A', app, 'worker', ...Object.entries(options).flatMap(([name, value]) => [name, String(value)]), ...args];
}

const resultsVariable = 'CELERY_RESULT_BACKEND';

/** Each URL is a reference to the Secret, so that it appears neither in the Deployment nor in the process list. */
function withConnectionVariables(
  env: readonly Desired<V1EnvVar>[],
  connection: string,
  { envFrom, celery }: WorkerPoolSpec,
): readonly Desired<V1EnvVar>[] {
  const urls = celeryVariables.map((name) => {
    const key = name === resultsVariable ? 'results' : 'broker';
    return { name, valueFrom: { secretKeyRef: { name: connection, key } } };
  });
  if (celery?.keep?.includes('ResultBackend') === true)
    return [...urls.filter(({ name }) => name !== resultsVariable), ...env];
  // The launcher needs the app's own value to choose the store. In env, only a followed Deployment can have one.
  const name = 'ARPEGGIO_APP_RESULT_BACKEND';
  if (env.some((each) => each.name === resultsVariable))
    return [...urls, ...env.map((each) => (each.name === resultsVariable ? { ...each, name } : each))];
  // The kubelet expands this with the value from envFrom, before a later entry replaces that.
  return [...(envFrom === undefined ? [] : [{ name, value: `$(${resultsVariable})` }]), ...urls, ...env];
}

function launcherVariables(
  { prefetch, acks, accelerator }: WorkerPoolSpec,
  {
    pool,
    keep = [],
    resultBackend,
    canvasQueue,
    failOnStartupError,
    allowChildProcesses,
    consumeBroadcasts,
    resultsWithoutBackend,
    remoteControl,
  }: CeleryWorkerSettings,
  { synchronousQueues }: CeleryInputs,
): Record<string, string> {
  const { resource, count, perTask } = accelerator ?? {};
  const devices = perTask === undefined ? undefined : [resource, count, perTask];
  const keepsResultBackend = resultBackend === 'Redis' ? false : keep.includes('ResultBackend') || undefined;
  const options = defined({ prefetch, acks, devices, keepsResultBackend, canvasQueue, synchronousQueues });
  return {
    ARPEGGIO_CELERY: JSON.stringify({
      pool,
      ...options,
      failOnStartupError,
      allowChildProcesses,
      remoteControl,
      consumeBroadcasts,
      resultsWithoutBackend,
    }),
    // With a value from the image or from envFrom, tasks would be lost whenever a pod stops.
    REMAP_SIGTERM: '',
    // The UID has no user name in most images, and Python needs one.
    ...(keep.includes('Home') ? {} : { HOME: '/tmp' }),
    USER: 'celery',
    LOGNAME: 'celery',
  };
}

/**
 * A startup probe makes a pod ready once its worker is online, so that a rollout never replaces working pods with
 * broken ones. There is no probe afterwards, because work must not make a pod unready.
 */
function buildStartupProbe(python: readonly string[]): Desired<V1Probe> {
  return {
    exec: { command: [...python, '-S', '-c', escapeDollars(launcher.probe)] },
    periodSeconds: 1,
    timeoutSeconds: 60,
    // Allows at least a day: a worker may be waiting for its broker, and a restart would not help.
    failureThreshold: 1_728,
  };
}
