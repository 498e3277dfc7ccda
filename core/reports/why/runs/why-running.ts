// Implements `kubectl arpeggio why` for a running Workflow: says which step is running, or what the run waits for (a
// worker, a timer, a limit or another run), and mentions tasks that have already failed.
import type { WorkflowStatus } from '#core/resources/workflow/workflow-status.ts';
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import { positionsInSpec } from '#core/runs/canvas/spec-positions.ts';
import { positionOrPath } from '#core/runs/canvas/step-position.ts';
import { longTaskAmong } from '../backlog/explain-backlog.ts';
import { pluginCommand } from '../suggested-commands.ts';
import { withPodsAhead } from '../pools/pods-ahead.ts';
import { valueStoreProblem } from '../queues/queue-trouble.ts';
import { isRunBlocked, storedWaitOf } from './cause-in-status.ts';
import { hasPipeline, whyLimitingStage } from './limiting-stage.ts';
import { stoppingText } from './interruptions.ts';
import { unresponsiveWorkerCause } from './unresponsive-worker.ts';
import { sameCallCause, stepActivitiesOf, type StepSummary, type StepActivity } from './waiting-steps.ts';
import { queueNamed } from './why-routing.ts';
import { withCause, pluralize, isBlockingCause, type Cause, type WhyContext, type Why } from '../why.ts';

export interface RunningWorkflow {
  readonly workflow: Workflow;
  readonly status: WorkflowStatus;
  /** The message of the condition Succeeded, which names what the operator has detected. */
  readonly message: string;
}

/** Anything that needs a person is reported first. */
export function whyRunning(run: RunningWorkflow, context: WhyContext): Why {
  const why =
    causeFromStatus(run, context) ??
    explainSameCall(run) ??
    explainTimer(run) ??
    withLimitingStage(run, explainSteps(run, context) ?? explainStoredWait(run), context);
  return withFailures(run, withPodsAhead(withLastError(run, why), run.workflow.metadata.name, context));
}

/**
 * The row of a map names only one of its queues, so the limiting stage replaces its cause, unless that needs a person
 * or is a limit of the run itself.
 */
function withLimitingStage({ status }: RunningWorkflow, why: Why, context: WhyContext): Why {
  if (context.queues === undefined || !hasPipeline(status) || why.cause === 'MaxParallel') return why;
  const limiting = whyLimitingStage(status, context);
  if (isBlockingCause(why)) return limiting !== undefined && isBlockingCause(limiting) ? limiting : why;
  return limiting ?? { ...why, sentence: `${why.sentence}; which stage limits the run is not known` };
}

/** Mentions the error of the first task that is being retried. */
function withLastError({ status: { steps = [] } }: RunningWorkflow, why: Why): Why {
  const row = steps.find(({ state, lastError }) => state !== 'Succeeded' && lastError !== undefined);
  if (row?.lastError === undefined || why.sentence.includes(row.lastError)) return why;
  return { ...why, sentence: `${why.sentence}; the last error of ${stepNameOf(row)} was ${row.lastError}` };
}

/** Mentions the tasks that have already failed, although the run continues. */
function withFailures({ workflow: { metadata }, status }: RunningWorkflow, why: Why): Why {
  const [first] = status.failures ?? [];
  if (first === undefined) return why;
  const { failed = 1 } = status;
  const message = first.message === undefined ? '' : `: ${first.message}`;
  const others = failed > 1 ? `, and ${failed - 1} more` : '';
  const sentence = `${why.sentence}; ${stepNameOf(first)} has failed with ${first.type}${message}${others}`;
  const isNeeded = why.command === undefined || why.command === pluginCommand('logs', metadata, '--follow');
  return { ...why, sentence, ...(isNeeded ? { command: pluginCommand('logs', metadata, '--failed') } : {}) };
}

/**
 * Reports an unresponsive worker, which only the operator can detect. If the queues or pools could not be read, also
 * reports the cause that the status names.
 */
function causeFromStatus(run: RunningWorkflow, context: WhyContext): Why | undefined {
  const { workflow, status } = run;
  if (status.silentWorker !== undefined)
    return unresponsiveWorkerCause(status.silentWorker, workflow.metadata.namespace, positionsInSpec(workflow.spec));
  const lacksContext = context.queues === undefined || context.pools === undefined;
  // The queue alone may reveal the cause, and is preferred because it also gives a command.
  const isOnlyInStatus = lacksContext && isRunBlocked(status) && !isBlockingCause(explainSteps(run, context));
  return isOnlyInStatus ? explainStoredWait(run) : undefined;
}

function explainStoredWait({ status, message }: RunningWorkflow): Why {
  const wait = storedWaitOf(status);
  return wait === undefined ? { sentence: message } : withCause("the run's tasks are waiting", wait);
}

/**
 * Reports a cached task that waits for the same call in another Workflow, while nothing else of the run is in progress.
 */
function explainSameCall({
  workflow: { metadata },
  status: { steps = [], running = 0 },
}: RunningWorkflow): Why | undefined {
  const row = running === 0 ? steps.find(({ waitsFor }) => waitsFor !== undefined) : undefined;
  if (row?.waitsFor === undefined) return undefined;
  const command = pluginCommand('why', { name: row.waitsFor, namespace: metadata.namespace });
  return { ...withCause(`${stepWithProgress(row)} waits`, sameCallCause(row.waitsFor)), command };
}

function explainTimer({ status: { nextDueAt, steps = [] } }: RunningWorkflow): Why | undefined {
  if (nextDueAt === undefined) return undefined;
  const next = steps.find(({ dueAt }) => dueAt === nextDueAt) ?? steps.find(({ dueAt }) => dueAt !== undefined);
  if (next?.lastError !== undefined)
    return { sentence: `${stepNameOf(next)} failed with ${next.lastError} and will be retried at ${nextDueAt}` };
  return { sentence: `${next === undefined ? 'the next task' : stepNameOf(next)} is due to start at ${nextDueAt}` };
}

function explainSteps(run: RunningWorkflow, context: WhyContext): Why | undefined {
  const all = stepActivitiesOf(run.status, context);
  const running = all.filter(({ runs }) => runs).map(({ row }) => row);
  const wait = worstWait(run, all);
  const [first] = running;
  if (first === undefined) return wait === undefined ? explainClaimed(all[0]?.row) : explainWait('', wait, context);
  const does = runningText(first, running.slice(1), context);
  const unstored = running.map((row) => storeTroubleOf(row, context)).find((cause) => cause !== undefined);
  if (unstored !== undefined && !isBlockingCause(wait?.cause))
    return withCause(`${does}, and large results of its queue cannot be stored`, unstored);
  if (wait !== undefined) return explainWait(`${does}, and `, wait, context);
  const long = longTaskAmong(
    running.map(({ taskId }) => taskId),
    context,
  );
  if (long?.cause === 'TaskOverdue') return withCause(does, long);
  return { sentence: does, command: pluginCommand('logs', run.workflow.metadata, '--follow') };
}

type Wait = StepActivity & { readonly cause: Cause };

/**
 * Picks the wait to report: one that needs a person, or else that of a task which was sent, because the run's own limit
 * blocks only unsent tasks.
 */
function worstWait(run: RunningWorkflow, all: readonly StepActivity[]): Wait | undefined {
  const waits = all.filter((each): each is Wait => each.cause !== undefined);
  const known = waits.filter(({ cause }) => cause.cause !== 'Unknown');
  const worst = known.find(({ cause }) => isBlockingCause(cause)) ?? known.find(({ row }) => row.state === 'Queued');
  return worst ?? limitOfRun(run, all) ?? known[0] ?? limitOfMap(run, all) ?? waits[0];
}

function limitOfMap({ workflow: { spec } }: RunningWorkflow, all: readonly StepActivity[]): Wait | undefined {
  const limited = all.find(({ row }) => row.heldBack !== undefined);
  if (limited === undefined) return undefined;
  const { path, heldBack = 0 } = limited.row;
  const positionOf = positionsInSpec(spec);
  const limit =
    positionOf(path) === undefined ? `${path}.map.maxParallel` : `maxParallel of ${positionOrPath(path, positionOf)}`;
  const sentence = `${limit} is reached, so ${pluralize(heldBack, 'member')} of the map cannot start yet`;
  return { ...limited, cause: { cause: 'MaxParallel', sentence } };
}

function limitOfRun({ workflow: { spec }, status }: RunningWorkflow, all: readonly StepActivity[]): Wait | undefined {
  const limit = (spec as { readonly maxParallel?: number } | undefined)?.maxParallel;
  const { running = 0, held = 0 } = status;
  const limited = all.find(({ row }) => row.state === 'Held') ?? all.find(({ runs }) => runs);
  if (limit === undefined || held === 0 || running < limit || limited === undefined) return undefined;
  const sentence = `spec.maxParallel limits the run to ${pluralize(limit, 'task')} at a time`;
  return { ...limited, cause: { cause: 'MaxParallel', sentence } };
}

function explainWait(prefix: string, { row, runs, cause }: Wait, { queues }: WhyContext): Why {
  const who = runs ? 'more tasks wait' : `${stepWithProgress(row)} waits`;
  // Without the queues, as in lists, no cause was looked for.
  if (queues === undefined && cause.cause === 'Unknown')
    return { sentence: `${prefix}${who}${row.queue === undefined ? '' : ` in TaskQueue ${row.queue}`}` };
  return withCause(prefix + who, cause);
}

/**
 * Explains a task that has left its queue but is not known to be running. Workers outside pools do not report that a
 * task has begun, and those of pools do so only after a second.
 */
function explainClaimed(row: StepSummary | undefined): Why | undefined {
  if (row === undefined) return undefined;
  const sent = `${stepWithProgress(row)} was sent, and no tasks are waiting in TaskQueue ${row.queue ?? ''}`;
  return { sentence: `${sent}; no worker has reported starting it yet` };
}

function storeTroubleOf(row: StepSummary, context: WhyContext): Cause | undefined {
  const queue = queueNamed(row.queue, context);
  return queue && valueStoreProblem(queue);
}

function runningText(first: StepSummary, others: readonly StepSummary[], context: WhyContext): string {
  const [pod, deadline] = firstStoppingPod([first, ...others], context);
  const stopping = deadline === undefined ? '' : `, and pod ${pod} ${stoppingText(deadline)}`;
  if (others.length > 0)
    return `${stepWithProgress(first)} and ${pluralize(others.length, 'other step')} are running${stopping}`;
  const { worker, state } = first;
  const again = state === 'Retrying' ? ', and its worker is retrying it' : '';
  if (worker === undefined) return `${stepWithProgress(first)} is running${again}${stopping}`;
  const stops = deadline === undefined ? '' : `, which ${stoppingText(deadline)}`;
  return `${stepWithProgress(first)} is running in pod ${worker}${stops}${again}`;
}

function firstStoppingPod(
  rows: readonly StepSummary[],
  { stoppingPods, memberPods = [] }: WhyContext,
): readonly [pod: string, deadline: string | undefined] {
  const pods = [...rows.flatMap(({ worker }) => worker ?? []), ...memberPods];
  const pod = pods.find((name) => stoppingPods?.get(name) !== undefined) ?? '';
  return [pod, stoppingPods?.get(pod)];
}

function stepNameOf({ name, task, path }: Pick<StepSummary, 'name' | 'task' | 'path'>): string {
  return name ?? task ?? path;
}

function stepWithProgress(row: StepSummary): string {
  return row.progress === undefined ? stepNameOf(row) : `${stepNameOf(row)} (${row.progress})`;
}
