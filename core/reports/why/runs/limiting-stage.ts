// Part of `kubectl arpeggio why`: finds the stage that limits how fast a map with several stages advances.
import type { StageStatus, WorkflowStatus } from '#core/resources/workflow/workflow-status.ts';
import { queueCauseOf } from '../queues/queue-cause.ts';
import { pluralize, waitingIn, withCause, type ObservedQueue, type Why, type WhyContext } from '../why.ts';
import { queueNamed } from './why-routing.ts';

interface Backlog {
  readonly stage: StageStatus;
  readonly queue: ObservedQueue;
  readonly items: number;
}

/** Whether a map is under way whose items pass through several tasks. */
export function hasPipeline({ stages = [] }: WorkflowStatus): boolean {
  return pipelineTasksOf(stages).some(({ queued, running }) => (queued ?? running) !== undefined);
}

/**
 * Names the last stage that has a backlog: it finishes items more slowly than they arrive, so a faster stage before it
 * would only add to that backlog. The largest backlog says nothing, because all items begin at the first stage.
 * Undefined if no stage is known to have one.
 */
export function whyLimitingStage({ stages = [] }: WorkflowStatus, context: WhyContext): Why | undefined {
  const backlogs = pipelineTasksOf(stages).flatMap((stage) => backlogOf(stage, context) ?? []);
  const [last] = backlogs
    .filter((one) => !backlogs.some((other) => precedes(one.stage, other.stage)))
    .toSorted((one, other) => other.items - one.items);
  if (last === undefined) return undefined;
  // Stages in one queue compete for its workers, so their backlogs do not show which is slower.
  const sharing = backlogs.filter(({ queue }) => queue === last.queue);
  const names = sharing.map(({ stage }) => stage.name ?? stage.task).join(' and ');
  const queued = sharing.reduce((sum, { stage }) => sum + (stage.queued ?? 0), 0);
  const subject = sharing.length === 1 ? `stage ${names} limits the run` : `stages ${names} limit the run together`;
  const fact = `${subject}, with ${pluralize(queued, 'task')} queued for TaskQueue ${last.queue.metadata.name}`;
  return withCause(fact, queueCauseOf(last.queue, context));
}

/** The tasks of those outermost maps that have several. */
function pipelineTasksOf(stages: readonly StageStatus[]): readonly StageStatus[] {
  const tasks = stages.filter(({ task }) => task !== undefined);
  const byMap = Map.groupBy(tasks, ({ path }) => path.slice(0, path.indexOf('.map')));
  return [...byMap.values()].filter(({ length }) => length > 1).flat();
}

/**
 * A stage has a backlog if at least as many of its tasks wait as the queue's workers hold. Its own count would not do,
 * because it includes short tasks that are already running.
 */
function backlogOf(stage: StageStatus, context: WhyContext): Backlog | undefined {
  const queue = queueNamed(stage.queue, context);
  if (queue === undefined) return undefined;
  const items = Math.min(stage.queued ?? 0, waitingIn(queue) ?? 0);
  return items >= Math.max(1, queue.status?.inFlight ?? 0) ? { stage, queue, items } : undefined;
}

/** Whether an item passes through one stage before the other: their paths part at a chain or before a chord's body. */
function precedes(one: StageStatus, other: StageStatus): boolean {
  const segments = one.path.split('.');
  const parting = other.path.split('.').find((segment, at) => segment !== segments[at]) ?? '';
  return one.id < other.id && (parting.startsWith('chain[') || parting === 'body');
}
