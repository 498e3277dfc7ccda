// Implements `kubectl arpeggio why` for a WorkerPool: explains why it has the pods that it has, or none, and lists its
// problems.
import { workloadKindOf } from '#core/resources/worker-pool/workload-ref.ts';
import { breaksCalls } from '#core/celery/settings/setting-concerns.ts';
import { etaInWorkersBy } from '#core/resources/task-queue/eta-in-workers.ts';
import { taskCauses, type Diagnosis } from '#core/resources/task-queue/diagnoses.ts';
import { beatTroubles, missedRuns } from './beat-trouble.ts';
import { describeDiagnosis } from '../backlog/describe-diagnosis.ts';
import { queueCauseOf } from '../queues/queue-cause.ts';
import { describeCommand, doctorCommand, patchCommand, pluginCommand } from '../suggested-commands.ts';
import { queuesByName } from '../object-indexes.ts';
import { ejectionTroubles } from './ejected-pods.ts';
import { expiredTaskTroubles } from './expired-tasks.ts';
import { downSidecarTroubles, failingTaskTroubles } from './failing-tasks.ts';
import { otherScalerCauses } from './other-scaler-cause.ts';
import { withPredictions } from './pods-ahead.ts';
import { slotsText, startingPodsCause } from './pool-capacity.ts';
import { deliberateStops, faultCauses } from './pool-blockers.ts';
import { describeGpuUse, gpuTroubles } from './pool-gpus.ts';
import { longLoadTroubles, startupErrorTroubles } from './pool-startup.ts';
import { previousTemplateTroubles } from './previous-template.ts';
import { describePoolCommands, remoteControlTroubles } from './remote-control.ts';
import { restartsCause } from './restarting-workers.ts';
import { adaptiveResults, describeOpenWindow, unusedPodTroubles, windowTroubles } from './scaling-policy.ts';
import { sharedQueueTroubles } from './shared-queues.ts';
import { slowStartHint, waitingPodCause } from './slow-start.ts';
import { isStale, unknownWithoutOperator } from '../stale-status.ts';
import { troubleOf } from '../doctor/root-cause.ts';
import { combineWhys, warningsOf, combineSeriousTroubles } from '../combine-explanations.ts';
import { withCause, conditionOf, pluralize, tasksWait, waitingIn } from '../why.ts';
import type { Cause, ObservedPool, WhyContext, Trouble, Why } from '../why.ts';
import { describeReplacedProcesses } from './replaced-processes.ts';

/** The most serious cause comes first. */
export function whyPool(pool: ObservedPool, context: WhyContext = {}): Why {
  const troubles = poolTroubles(pool, context);
  const { metadata, status } = pool;
  const notReconciled = {
    sentence: `the operator has not reconciled WorkerPool ${metadata.name} yet`,
    command: doctorCommand(metadata),
  };
  const why =
    combineSeriousTroubles(troubles) ??
    (status?.conditions === undefined
      ? notReconciled
      : (blockedByQueue(pool, context) ?? withPredictions(describeWorkingPool(pool, context), pool, context)));
  // The phase adds its time to a fault, such as that no node fits the pod yet.
  const results = isStale(metadata, context)
    ? []
    : [waitingPodCause(pool, context), ...adaptiveResults(pool), ...describeOpenWindow(pool)];
  return combineWhys([
    why,
    ...describePoolCommands(pool),
    ...warningsOf(troubles),
    ...memoryDeathsOf(pool, context),
    ...diagnosedIn(pool, context, ({ cause }) => cause === 'BatchesReduced'),
    describeReplacedProcesses(pool),
    ...describeWorkload(pool),
    ...results,
    describeGpuUse(pool),
    slowStartHint(pool),
    perTaskHint(pool),
    heldEtasHint(pool, context),
  ]);
}

function heldEtasHint({ spec, status }: ObservedPool, { queues = [] }: WhyContext): Why | undefined {
  const queue = queuesByName(queues, spec.queues).find((each) => each.status?.scheduledInRabbitMQ !== undefined);
  if (status?.lastDecision?.reason !== 'HoldsCountdowns' || queue === undefined) return undefined;
  const setting = etaInWorkersBy(queue.spec) ?? 'no etaWaitsIn';
  return {
    sentence:
      `one pod stays for tasks that wait in RabbitMQ for their countdown or retry, because TaskQueue ${queue.metadata.name} ` +
      `has ${setting}; with etaWaitsIn: Redis they need no pod, but are lost if the results Redis loses its data`,
    command: patchCommand('taskqueues', queue.metadata, { etaWaitsIn: 'Redis' }),
  };
}

/** This is no finding of `doctor`, because the app may choose the devices itself. */
function perTaskHint({ metadata, spec: { accelerator, celery, concurrency = 1 } }: ObservedPool): Why | undefined {
  if (accelerator === undefined || celery?.pool !== 'prefork') return undefined;
  const { count, resource, perTask, container } = accelerator;
  if ((perTask ?? container) !== undefined) return undefined;
  if (concurrency === 1 || count % concurrency !== 0 || !/^(nvidia|amd)\.com\//.test(resource)) return undefined;
  return {
    sentence:
      `each of a pod's ${concurrency} processes sees all its ${count} GPUs, and uses the first unless the app ` +
      'chooses another; accelerator.perTask gives each process its own',
    command: patchCommand('workerpools', metadata, { accelerator: { perTask: count / concurrency } }),
  };
}

function memoryDeathsOf(observed: ObservedPool, context: WhyContext): readonly Cause[] {
  const isOwnDeath = ({ cause, pool }: Diagnosis): boolean =>
    cause === 'OutOfMemory' && pool === observed.metadata.name;
  return diagnosedIn(observed, context, isOwnDeath).slice(0, 1);
}

/** Describes diagnoses of the pool's queues, whether or not tasks wait there. */
function diagnosedIn(
  { spec }: ObservedPool,
  { queues = [] }: WhyContext,
  isWanted: (diagnosis: Diagnosis) => boolean,
): readonly Cause[] {
  return queuesByName(queues, spec.queues).flatMap(({ metadata, status }) =>
    (status?.diagnoses ?? []).filter(isWanted).flatMap((diagnosis) => describeDiagnosis(diagnosis, metadata) ?? []),
  );
}

/**
 * Returns the problems of the pool itself. It counts as too small only if that is why tasks of one of its queues wait.
 */
export function poolTroubles(pool: ObservedPool, context: WhyContext = {}): readonly Trouble[] {
  const stops = [...deliberateStops(pool), ...faultCauses(pool, context), ...otherScalerCauses(pool)];
  const own = stops.map(({ root, ...cause }) => troubleOf(cause, root));
  const ofPods = own.length > 0 ? own : tooSmall(pool, context);
  return [
    ...failingTaskTroubles(pool),
    ...downSidecarTroubles(pool),
    ...ejectionTroubles(pool),
    ...previousTemplateTroubles(pool),
    ...gpuTroubles(pool),
    ...ofPods,
    ...restartWarnings(pool, ofPods),
    ...startupErrorTroubles(pool),
    ...longLoadTroubles(pool, context),
    ...beatTroubles(pool),
    ...workloadTroubles(pool),
    ...unsafeSetting(pool),
    ...unavailableQueue(pool),
    ...remoteControlTroubles(pool, context),
    ...missedRuns(pool),
    ...expiredTaskTroubles(pool, context),
    ...sharedQueueTroubles(pool, context),
    ...unusedPodTroubles(pool),
    ...windowTroubles(pool),
  ];
}

/** A worker that keeps exiting is a problem even while no task waits. */
function restartWarnings(pool: ObservedPool, known: readonly Trouble[]): readonly Trouble[] {
  const cause = known.some(({ why }) => why.cause === 'WorkerRestarts') ? undefined : restartsCause(pool);
  return cause === undefined ? [] : [{ ...troubleOf(cause), level: 'Warning' }];
}

const capacityCauses: ReadonlySet<string> = new Set(['PoolTooSmall', 'Burst', 'WorkerRestarts', 'SuspectRunsAlone']);

function tooSmall(pool: ObservedPool, context: WhyContext): readonly Trouble[] {
  const small = waitsOf(pool, context).filter(({ cause }) => capacityCauses.has(cause.cause));
  const [first] = small;
  if (first === undefined) return [];
  const waiting = small.reduce((sum, each) => sum + each.waiting, 0);
  return [troubleOf(withCause(tasksWait(waiting), first.cause), first.cause.sentence)];
}

const queueCauses: ReadonlySet<string> = new Set([
  'QueuePaused',
  'RateLimit',
  'Throttled',
  'MaxInFlight',
  'KeyLimit',
  'EqualCall',
  'Undetermined',
  ...taskCauses,
]);

/**
 * A paused or throttled queue creates no demand, so the pool itself sees no work. And a pool whose slots are taken by
 * hung or retried tasks seems to work normally.
 */
function blockedByQueue(pool: ObservedPool, context: WhyContext): Why | undefined {
  const held = waitsOf(pool, context).find(({ cause }) => queueCauses.has(cause.cause));
  if (held === undefined) return undefined;
  const pods = describePodsBeside(held.cause, pool, context);
  return withCause(
    `${pods}; ${held.waiting === 0 ? 'no tasks are being consumed' : tasksWait(held.waiting)}`,
    held.cause,
  );
}

/** Does not call a pool normal whose slots a faulty task may hold, or whose backlog is unexplained. */
function describePodsBeside({ cause }: Cause, pool: ObservedPool, context: WhyContext): string {
  const { metadata, status: { replicas = 0, slots } = {} } = pool;
  if (replicas === 0) return `WorkerPool ${metadata.name} has no pods`;
  const mayBeDueToTask = cause === 'Undetermined' || taskCauses.some((name) => name === cause);
  return mayBeDueToTask && slots !== undefined && !isStale(metadata, context)
    ? `WorkerPool ${metadata.name} has ${slotsText(pool)}`
    : describeWorkingPool(pool, context).sentence;
}

/** Returns the pool's queues that have waiting tasks or are paused, with their causes. */
function waitsOf(
  pool: ObservedPool,
  context: WhyContext,
): readonly { readonly waiting: number; readonly cause: Cause }[] {
  const { queues = [], pools = [pool] } = context;
  return queuesByName(queues, pool.spec.queues).flatMap((queue) => {
    const waiting = waitingIn(queue) ?? 0;
    if (waiting === 0 && queue.spec.paused !== true) return [];
    const cause = queueCauseOf(queue, { ...context, pools });
    return (cause.pool ?? pool.metadata.name) === pool.metadata.name ? [{ waiting, cause }] : [];
  });
}

function unavailableQueue(pool: ObservedPool): readonly Trouble[] {
  const { reason, message = '' } = conditionOf(pool, 'Ready') ?? {};
  if (reason !== 'QueueUnavailable') return [];
  return [{ ...troubleOf({ sentence: message, command: doctorCommand(pool.metadata) }), level: 'Warning' }];
}

function unsafeSetting(pool: ObservedPool): readonly Trouble[] {
  const { status = 'True', reason = '', message = '', causes } = conditionOf(pool, 'SettingsSafe') ?? {};
  if (status === 'True' && reason !== 'RoutesDiffer') return [];
  const trouble = troubleOf({ sentence: message, command: describeCommand('workerpools', pool.metadata) });
  return [
    status === 'False' && breaksCalls([{ reason }, ...(causes ?? [])]) ? trouble : { ...trouble, level: 'Warning' },
  ];
}

function describePoolAtZero({ metadata, spec }: ObservedPool, { queues = [] }: WhyContext): Why {
  const uncounted = queuesByName(queues, spec.queues).find((queue) => waitingIn(queue) === undefined);
  if (uncounted === undefined)
    return { sentence: `there is no work for WorkerPool ${metadata.name}, so it has no pods` };
  return {
    sentence: `WorkerPool ${metadata.name} has no pods, and it is not known whether tasks wait in TaskQueue ${uncounted.metadata.name}`,
    command: pluginCommand('why queue/', uncounted.metadata),
  };
}

function describeWorkingPool(pool: ObservedPool, context: WhyContext): Why {
  const { name } = pool.metadata;
  const { replicas = 0, slots, recentFailures } = pool.status ?? {};
  if (isStale(pool.metadata, context)) return unknownWithoutOperator(`whether WorkerPool ${name} has work`);
  if (replicas === 0) return describePoolAtZero(pool, context);
  const busy = slots === undefined ? '' : `, and ${slotsText(pool)}`;
  const faults = [memoryDeathsOf(pool, context), ejectionTroubles(pool), recentFailures].flat().filter(Boolean);
  const state = faults.length === 0 ? 'is running normally:' : 'has';
  return (
    restartsCause(pool) ??
    startingPodsCause(pool, context) ?? {
      sentence: `WorkerPool ${name} ${state} ${pluralize(replicas, 'pod')} ready${busy}`,
    }
  );
}

/**
 * Explains what is wrong with the Deployment that a pool follows. Leaves out a problem that the condition `Ready` has,
 * because that is explained already.
 */
function workloadTroubles(pool: ObservedPool): readonly Trouble[] {
  const { name, namespace } = pool.metadata;
  const { name: deployment, problems = [] } = { ...pool.status?.workload };
  const ready = conditionOf(pool, 'Ready')?.reason;
  return problems
    .filter(({ reason }) => reason !== ready)
    .map(({ reason, message }) => {
      const command =
        reason === 'WorkloadRunning'
          ? `kubectl scale ${workloadKindOf(pool.spec).toLowerCase()}/${deployment} --replicas=0 -n ${namespace}`
          : describeCommand('workerpools', pool.metadata);
      return troubleOf({ cause: 'WorkloadDiffers', sentence: `WorkerPool ${name}: ${message}`, command }, message);
    });
}

/** These are no findings of `doctor`, because a healthy pool has them too. */
function describeWorkload(pool: ObservedPool): readonly Why[] {
  const { name, changes = [], services = [] } = { ...pool.status?.workload };
  const command = describeCommand('workerpools', pool.metadata);
  const kind = workloadKindOf(pool.spec);
  // A pod that cannot start may lack something that the Deployment's pods had.
  const ready = conditionOf(pool, 'Ready');
  const showsChanges = changes.length > 0 && ready?.status === 'False' && ready.reason !== 'Progressing';
  return [
    showsChanges && `its pods differ from those of ${kind} ${name}: ${changes.slice(0, 3).join('. Also, ')}`,
    services.length > 0 &&
      `these Services select its pods, which have the labels of ${kind} ${name}: ${services.join(', ')}`,
  ].flatMap((sentence) => (sentence === false ? [] : [{ sentence, command }]));
}
