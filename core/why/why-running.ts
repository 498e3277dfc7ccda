// Implements `kubectl arpeggio why` for a running Workflow: says which step is running, or what the run waits for (a
// worker, a timer, a limit or another run), and mentions tasks that have already failed.
import type { WorkflowStatus } from '#core/resources/workflow-status.ts';
import type { Workflow } from '#core/resources/workflow.ts';
import { pluginCommand } from './commands.ts';
import { withPodsAhead } from './pods-ahead.ts';
import { valueStoreTrouble } from './queue-trouble.ts';
import { causeInMessage, isHeldUp } from './shown-cause.ts';
import { silenceCause } from './silent-worker.ts';
import { sameCallIn, whereaboutsOf, type Row, type Whereabouts } from './waiting-steps.ts';
import { queueNamed } from './why-routing.ts';
import { behind, counted, holdsUp, type Cause, type Surroundings, type Why } from './why.ts';

export interface RunningWorkflow {
  readonly workflow: Workflow;
  readonly status: WorkflowStatus;
  /** The message of the condition Succeeded, which names what the operator has detected. */
  readonly message: string;
}

/** Anything that needs a person is reported first. */
export function whyRunning(run: RunningWorkflow, around: Surroundings): Why {
  const why = noticed(run, around) ?? sameCall(run) ?? timer(run) ?? work(run, around) ?? { sentence: run.message };
  return withFailures(run, withPodsAhead(why, run.workflow.metadata.name, around));
}

/** Mentions the tasks that have already failed, although the run continues. */
function withFailures({ workflow: { metadata }, status }: RunningWorkflow, why: Why): Why {
  const [first] = status.failures ?? [];
  if (first === undefined) return why;
  const { failed = 1 } = status;
  const message = first.message === undefined ? '' : `: ${first.message}`;
  const others = failed > 1 ? `, and ${failed - 1} more` : '';
  const sentence = `${why.sentence}; ${called(first)} has failed with ${first.type}${message}${others}`;
  const isNeeded = why.command === undefined || why.command.endsWith('--follow');
  return { ...why, sentence, ...(isNeeded ? { command: pluginCommand('logs', metadata, '--failed') } : {}) };
}

/**
 * Reports an unresponsive worker, which only the operator can detect. If the queues or pools could not be read, also
 * reports the cause that the status names.
 */
function noticed(run: RunningWorkflow, around: Surroundings): Why | undefined {
  const { workflow, status, message } = run;
  if (status.silentWorker !== undefined) return silenceCause(status.silentWorker, workflow.metadata.namespace);
  const isBlind = around.queues === undefined || around.pools === undefined;
  // The queue alone may reveal the cause, and is preferred because it also gives a command.
  const shown = isBlind && isHeldUp(status) && !holdsUp(work(run, around)) ? causeInMessage(message) : undefined;
  return shown && behind('its tasks wait', shown);
}

/**
 * Reports a cached task that waits for the same call in another Workflow, while nothing else of the run is in progress.
 */
function sameCall({ workflow: { metadata }, status: { steps = [], running = 0 } }: RunningWorkflow): Why | undefined {
  const row = running === 0 ? steps.find(({ waitsFor }) => waitsFor !== undefined) : undefined;
  if (row?.waitsFor === undefined) return undefined;
  const command = pluginCommand('why', { name: row.waitsFor, namespace: metadata.namespace });
  return { ...behind(`${doing(row)} waits`, sameCallIn(row.waitsFor)), command };
}

function timer({ status: { nextDueAt, steps = [] } }: RunningWorkflow): Why | undefined {
  if (nextDueAt === undefined) return undefined;
  const next = steps.find(({ dueAt }) => dueAt === nextDueAt) ?? steps.find(({ dueAt }) => dueAt !== undefined);
  if (next?.lastError !== undefined)
    return { sentence: `${called(next)} is tried again at ${nextDueAt}, after it failed with ${next.lastError}` };
  return { sentence: `${next === undefined ? 'the next task' : called(next)} begins at ${nextDueAt}` };
}

function work(run: RunningWorkflow, around: Surroundings): Why | undefined {
  const all = whereaboutsOf(run.status, around);
  const running = all.filter(({ runs }) => runs).map(({ row }) => row);
  const wait = worstWait(run, all);
  const [first] = running;
  if (first === undefined) return wait === undefined ? taken(all[0]?.row) : waitText('', wait, around);
  const does = runningText(first, running.length - 1, around);
  const unstored = running.map((row) => storeTroubleOf(row, around)).find((cause) => cause !== undefined);
  if (unstored !== undefined && !holdsUp(wait?.cause))
    return behind(`${does}, and large results of its queue cannot be stored`, unstored);
  if (wait !== undefined) return waitText(`${does}, and `, wait, around);
  return { sentence: does, command: pluginCommand('logs', run.workflow.metadata, '--follow') };
}

type Wait = Whereabouts & { readonly cause: Cause };

/**
 * Picks the wait to report: one that needs a person, or else that of a task which was sent, because the run's own limit
 * blocks only unsent tasks.
 */
function worstWait(run: RunningWorkflow, all: readonly Whereabouts[]): Wait | undefined {
  const waits = all.filter((each): each is Wait => each.cause !== undefined);
  const known = waits.filter(({ cause }) => cause.cause !== 'Unknown');
  const worst = known.find(({ cause }) => holdsUp(cause)) ?? known.find(({ row }) => row.state === 'Queued');
  return worst ?? ownLimit(run, all) ?? known[0] ?? limitOfMap(all) ?? waits[0];
}

function limitOfMap(all: readonly Whereabouts[]): Wait | undefined {
  const limited = all.find(({ row }) => row.heldBack !== undefined);
  if (limited === undefined) return undefined;
  const { path, heldBack = 0 } = limited.row;
  const sentence = `${path}.map.maxParallel holds back ${counted(heldBack, 'member')}`;
  return { ...limited, cause: { cause: 'MaxParallel', sentence } };
}

function ownLimit({ workflow: { spec }, status }: RunningWorkflow, all: readonly Whereabouts[]): Wait | undefined {
  const limit = (spec as { readonly maxParallel?: number } | undefined)?.maxParallel;
  const { running = 0, held = 0 } = status;
  const limited = all.find(({ row }) => row.state === 'Held') ?? all.find(({ runs }) => runs);
  if (limit === undefined || held === 0 || running < limit || limited === undefined) return undefined;
  const sentence = `spec.maxParallel lets ${counted(limit, 'task')} run at once`;
  return { ...limited, cause: { cause: 'MaxParallel', sentence } };
}

function waitText(lead: string, { row, runs, cause }: Wait, { queues }: Surroundings): Why {
  const who = runs ? 'more tasks wait' : `${doing(row)} waits`;
  // Without the queues, as in lists, no cause was looked for.
  if (queues === undefined && cause.cause === 'Unknown')
    return { sentence: `${lead}${who}${row.queue === undefined ? '' : ` in TaskQueue ${row.queue}`}` };
  return behind(lead + who, cause);
}

/**
 * Explains a task that has left its queue but is not known to be running. Workers outside pools do not report that a
 * task has begun, and those of pools do so only after a second.
 */
function taken(row: Row | undefined): Why | undefined {
  if (row === undefined) return undefined;
  const sent = `${doing(row)} was sent, and nothing waits in TaskQueue ${row.queue ?? ''}`;
  return { sentence: `${sent}; no worker has reported yet that it runs` };
}

function storeTroubleOf(row: Row, around: Surroundings): Cause | undefined {
  const queue = queueNamed(row.queue, around);
  return queue && valueStoreTrouble(queue);
}

function runningText(first: Row, others: number, { stoppingPods = [] }: Surroundings): string {
  if (others > 0) return `${doing(first)} and ${counted(others, 'other step')} run`;
  const { worker, state } = first;
  const again = state === 'Retrying' ? ', and its worker tries it again' : '';
  if (worker === undefined) return `${doing(first)} runs${again}`;
  const stops = stoppingPods.includes(worker) ? ', which stops when the task has ended' : '';
  return `${doing(first)} runs in pod ${worker}${stops}${again}`;
}

function called({ name, task, path }: Pick<Row, 'name' | 'task' | 'path'>): string {
  return name ?? task ?? path;
}

function doing(row: Row): string {
  return row.progress === undefined ? called(row) : `${called(row)} (${row.progress})`;
}
