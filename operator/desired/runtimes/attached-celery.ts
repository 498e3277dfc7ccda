// Builds what lets the launcher attach to the worker that a container's own command starts. The init container, the
// probe and the hook are shell scripts, because only that command knows where the image's Python is.
import type { V1EnvVar } from '@kubernetes/client-node';
import { defined } from '#core/base/defined.ts';
import { attachContainer, notAttachedRemedy, notAttachedText } from '#core/celery/launcher-protocol.ts';
import type { WorkerPoolSpec } from '#core/resources/worker-pool/worker-pool.ts';
import type { Desired } from '../desired.ts';
import { buildResources } from '../placement.ts';
import { restrictedContainer, type PodRuntime } from '../pod-runtime.ts';
import { escapeDollars, launcher } from './launcher.ts';

export const attachFolder = '/etc/arpeggio/attach';
export const terminationLog = '/dev/termination-log';

/**
 * Writes `python/pod_commands/attach.py` and the files that it reads. Only a container can see its image's PYTHONPATH.
 * New Relic imports `pathlib` before it looks for another `sitecustomize`, which it cannot run on Python 3.15.
 */
const writeFiles = `set -e; cd ${attachFolder}
printf %s "$PYTHONPATH" >pythonpath
for name in sitecustomize celery opentelemetry ddtrace pathlib; do printf %s "$1" >$name.py; done
shift; printf '%s\\000' "$@" >launcher
umask 0; : >worker`;

/**
 * Stops a worker whose script has cleared the environment, which would take tasks as plain Celery. Time cannot tell it
 * from a slow script, and neither its command line nor its user need be known. But just before it connects, a worker
 * catches HUP, INT, QUIT, USR1 and TERM and not USR2. Unlike a shell, Python also ignores XFSZ. The mount excludes the
 * processes of other containers, and an attached worker has written its record by then. The caught signals are read
 * twice, because a shell that traps them may have become Python in between.
 */
const stopUnattachedWorker = `caught='^SigCgt:.*[46][26].[7f]$'
for status in $(grep -l "$caught" /proc/[0-9]*/status); do
  process=\${status%/*}
  grep -q '^SigIgn:.*[13579bdf]......$' $status && grep -q "$caught" $status || continue
  grep -q ' ${attachFolder} ' $process/mounts || continue
  [ -s ${attachFolder}/worker ] || grep -q READ_URL=${notAttachedText} $process/environ && continue
  printf %s "LauncherNotAttached: ${notAttachedRemedy}" >${terminationLog}
  kill \${process##*/} && while grep -q '^State:.[^Z]' $status; do sleep 1; done
done 2>/dev/null`;

/** Waits like `python/pod_commands/startup_probe.py`: a blank means online, and anything else is a refusal. */
const awaitOnline = `until [ -s ${terminationLog} ]; do
${stopUnattachedWorker}
sleep 0.2 || sleep 1; done
IFS= read -r text <${terminationLog}; [ "$text" = ' ' ]`;

/**
 * A shell may swallow SIGTERM, and a supervisor may kill the worker soon after it. So this stops the worker itself, and
 * waits for it. The line break keeps a worker from starting later. Unlike a volume, that file is new in each container.
 * `workload/stop-hooks.ts` appends what follows the drain, so the script exits if the worker may still run.
 */
const stopWorker = `echo $$ >${attachFolder}/hook; echo >>${terminationLog}
runs() {
  read -r pid since <${attachFolder}/worker && read -r stat <"/proc/$pid/stat" || return
  case $stat in *') '[!Z]*" $since "*) ;; *) return 1 ;; esac
} 2>/dev/null
runs && ! kill "$pid" && runs && exit 0
while runs; do sleep 0.2 || sleep 1; done`;

/**
 * The launcher removes the variables for Celery. In a program that it misses, they make a worker or a beat fail before
 * it takes or sends a task, and point `celery purge` at no real queue.
 */
const attachVariables = Object.entries({
  ARPEGGIO_STATE_DIR: attachFolder,
  CELERY_BROKER_READ_URL: `${notAttachedText}://`,
  CELERY_BEAT_MAX_INTERVAL: notAttachedText,
  CELERY_PURGE_QUEUES: notAttachedText,
}).map(([name, value]) => ({ name, value }));

/** Completes a Celery runtime. `env` are the worker's variables, and `words` start the launcher after `python -c`. */
export function withAttachment(
  runtime: Omit<PodRuntime, 'container'>,
  { image, imagePullPolicy, envFrom, resources }: WorkerPoolSpec,
  env: readonly Desired<V1EnvVar>[],
  words: readonly string[],
): PodRuntime {
  const volume = { name: attachContainer, emptyDir: {} };
  const ownPath = env.findLast(({ name }) => name === 'PYTHONPATH')?.value;
  const ours = [
    { name: 'PYTHONPATH', value: ownPath ? `${attachFolder}:${ownPath}` : attachFolder },
    ...attachVariables,
  ];
  return {
    ...runtime,
    folders: [...runtime.folders, { mountPath: attachFolder, volume }],
    initContainer: {
      name: attachContainer,
      // With the worker's resources, the pod fits the same quotas and keeps its class of quality of service.
      ...defined({ image, imagePullPolicy, envFrom, resources: buildResources(defined({ resources })) }),
      command: ['sh', '-c', writeFiles, 'sh', launcher.attach, ...words].map(escapeDollars),
      env: [...new Map(env.map((variable) => [variable.name, variable])).values()],
      workingDir: '/',
      volumeMounts: [{ name: volume.name, mountPath: attachFolder }],
      securityContext: { ...restrictedContainer, readOnlyRootFilesystem: true },
      terminationMessagePolicy: 'FallbackToLogsOnError',
    },
    container: {
      env: [...env.filter(({ name }) => !ours.some((each) => each.name === name)), ...ours],
      startupProbe: {
        exec: { command: ['sh', '-c', awaitOnline] },
        periodSeconds: 1,
        // Allows a day for the start script. After a refusal, ends within seconds a container that would go on.
        timeoutSeconds: 3 * 3600,
        failureThreshold: 8,
        terminationGracePeriodSeconds: 5,
      },
      lifecycle: { preStop: { exec: { command: ['sh', '-c', stopWorker] } } },
      terminationMessagePath: terminationLog,
      terminationMessagePolicy: 'FallbackToLogsOnError',
      securityContext: restrictedContainer,
    },
  };
}
