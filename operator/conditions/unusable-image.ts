// Detects that a WorkerPool's image cannot run a worker: it has no Python, the launcher refuses to start Celery, or no
// worker comes online. `pool-ready.ts` reports the result in the `Ready` condition.
import { truncateText } from '#core/base/truncate.ts';
import {
  attachContainer,
  notAttachedRemedy,
  notAttachedText,
  unusableImageExitCode,
} from '#core/celery/launcher-protocol.ts';
import type { WorkerPoolReadyReason } from '#core/resources/reasons.ts';
import type { PodFacts } from './pod-facts.ts';
import { withLogCommand, type PoolProblem, type PoolReadyFacts } from './pool-ready-facts.ts';

/** The reasons for which the launcher refuses to start. */
export const launcherReasons: ReadonlySet<string> = new Set<WorkerPoolReadyReason>([
  'CeleryMissing',
  'CeleryTooOld',
  'CeleryUnsupported',
  'RedisMissing',
  'PoolMissing',
  'DevicesUnknown',
  'AppNotImportable',
  'CertificateRefused',
  'QueueIsStream',
  'StartupFailed',
  'LauncherNotAttached',
]);

/**
 * How long a container may run before its worker must have come online. A worker reports a second after it starts, or
 * later if it has much to load.
 */
export const workerOnlineTimeoutMs = 60_000;

/** Returns why the image cannot run a worker of the pool's runtime, if that is the case. */
export function findImageProblem(facts: PoolReadyFacts): PoolProblem | undefined {
  return pythonIsMissing(facts) ?? celeryCannotStart(facts) ?? workerIsNotOnline(facts);
}

function celeryCannotStart({ pods, namespace, container: main = 'worker' }: PoolReadyFacts): PoolProblem | undefined {
  for (const pod of pods) {
    const { isReady, name, container = main } = pod;
    const refusal = isReady ? undefined : (parseLauncherError(pod) ?? findMissedWorker(pod));
    if (refusal === undefined) continue;
    return { ...refusal, ...withLogCommand(refusal.message, `${namespace} ${name} -c ${container} --previous`) };
  }
  return undefined;
}

/** In an attached pod, the exit code may be that of a shell or a supervisor. */
function parseLauncherError({ lastEnd, isAttached }: PodFacts): PoolProblem | undefined {
  if (lastEnd === undefined || (lastEnd.exitCode !== unusableImageExitCode && isAttached !== true)) return undefined;
  const end = lastEnd.message.indexOf(': ');
  const reason = lastEnd.message.slice(0, end);
  if (!launcherReasons.has(reason)) return undefined;
  return { reason: reason as WorkerPoolReadyReason, message: truncateText(lastEnd.message.slice(end + 2), 800) };
}

/** Without the launcher, nothing writes a reason: Celery's error or the container runtime's is the evidence. */
function findMissedWorker(pod: PodFacts): PoolProblem | undefined {
  const reason = 'LauncherNotAttached';
  if (pod.container === attachContainer && missingExecutablePattern.test(messagesOf(pod)))
    return { reason, message: 'the image has no sh, which a pool without spec.celery.app needs: set that field' };
  if (pod.lastEnd?.message.includes(notAttachedText) !== true) return undefined;
  return { reason, message: notAttachedRemedy };
}

/** Matches the errors of runc and crun for an executable that is missing from the image. */
const missingExecutablePattern = /exec: "?([^":]+)"?: .*(?:not found|no such file)|executable file `([^`]+)` not found/;

function pythonIsMissing({ pods, image, runtime }: PoolReadyFacts): PoolProblem | undefined {
  if (runtime !== 'Celery') return undefined;
  for (const pod of pods) {
    const program = missingExecutablePattern.exec(messagesOf(pod))?.slice(1).find(Boolean);
    if (pod.isReady || pod.isAttached === true || program === undefined) continue;
    const advice =
      "set spec.celery.command to your app's Python interpreter, such as [/app/.venv/bin/python]; for an image " +
      'with TypeScript tasks, remove runtime: Celery';
    return { reason: 'PythonMissing', message: `the image ${image} has no executable ${program}: ${advice}` };
  }
  return undefined;
}

function messagesOf({ waitingMessage = '', lastEnd }: PodFacts): string {
  return `${waitingMessage}\n${lastEnd?.message ?? ''}`;
}

function workerIsNotOnline({ pods, image, runtime, namespace }: PoolReadyFacts): PoolProblem | undefined {
  const pod = pods.find(({ silentForMs = 0 }) => silentForMs >= workerOnlineTimeoutMs);
  if (pod === undefined) return undefined;
  const advice =
    runtime === 'Celery'
      ? ''
      : '. Build the image FROM the Arpeggio worker image; if it contains a Celery app, set spec.runtime: Celery ' +
        'and spec.celery.app';
  const fact = `pod ${pod.name} runs the image ${image}, and no worker in it has come online for a minute${advice}`;
  const logs = `${namespace} ${pod.name} -c ${pod.container ?? 'worker'}`;
  return { reason: 'WorkerNotOnline', ...withLogCommand(fact, logs, '. See') };
}
