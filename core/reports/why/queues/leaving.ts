// Explains the state of a namespace that leaves Arpeggio (`kubectl arpeggio leave`): which work would still be lost,
// what the uninstall ends, and, for `doctor`, that a TaskQueue has `spec.leaving`.
import type { BacklogFields } from '#core/resources/queue-contents/backlog.ts';
import type { CronWorkflow } from '#core/resources/schedules/cron-workflow.ts';
import type { TaskQueue } from '#core/resources/task-queue/task-queue.ts';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import { workloadKindOf } from '#core/resources/worker-pool/workload-ref.ts';
import { CLIENT_CACHE_MS } from '#core/runs/from-celery/leaving.ts';
import { doctorCommand, patchCommand, pluginCommand } from '../suggested-commands.ts';
import { pluralize, type ObjectIdentity, type ObservedQueue, type Trouble, type Why } from '../why.ts';

/** A TaskQueue, and its counts after the data API has prepared it for the uninstall. */
export interface LeavingQueue {
  readonly queue: Pick<TaskQueue, 'metadata' | 'spec'>;
  readonly backlog: BacklogFields;
}

/** A forgotten `spec.leaving` breaks nothing, but silently turns features off. A namespace gets one finding. */
export function leavingTroubles({ metadata, spec }: ObservedQueue): readonly Trouble[] {
  if (spec.leaving !== true) return [];
  const sentence =
    `TaskQueue ${metadata.name} has spec.leaving, which kubectl arpeggio leave sets before an uninstall: clients ` +
    'run canvases natively, workers hold delayed tasks, and perKey and unique are not enforced; undo this if you stay';
  const command = `kubectl arpeggio leave --undo -n ${metadata.namespace}`;
  return [{ why: { sentence, command }, root: 'spec.leaving', level: 'Warning' }];
}

/** Returns what a queue still has that a plain Celery worker would never get. */
export function unfinishedInQueue({ queue: { metadata, spec }, backlog }: LeavingQueue): readonly Why[] {
  return spec.canvases === undefined ? unfinishedTasks(metadata, backlog) : unfinishedCanvases(metadata, backlog);
}

function unfinishedCanvases(metadata: ObjectIdentity, { waiting, acceptsCanvases }: BacklogFields): readonly Why[] {
  const name = `TaskQueue ${nameOf(metadata)}`;
  const all: readonly (Why | false)[] = [
    waiting > 0 && {
      sentence:
        `${name} has ${waiting} unread ${waiting === 1 ? 'canvas' : 'canvases'}, which only the operator can ` +
        `start; to drop them instead, run kubectl delete backlog ${metadata.name} -n ${metadata.namespace}`,
      command: doctorCommand(metadata),
    },
    acceptsCanvases === true &&
      waiting === 0 && {
        sentence:
          `${name} still gets canvases, from clients that fall back only once its RabbitMQ queue is deleted: ` +
          'those with an older arpeggio_celery, or with results outside Redis. A deletion would lose ' +
          `canvases unless they send none for ${CLIENT_CACHE_MS / 1000} s; pause them, or remove install(app) ` +
          'from them',
      },
  ];
  return all.filter((each) => each !== false);
}

function unfinishedTasks(
  metadata: ObjectIdentity,
  { scheduled, parked, deadWorkers = 0 }: BacklogFields,
): readonly Why[] {
  const name = `TaskQueue ${nameOf(metadata)}`;
  const all: readonly (Why | false)[] = [
    (scheduled > 0 || parked !== undefined) && {
      sentence: `${name} is still returning ${pluralize(scheduled + (parked ?? 0), 'scheduled or keyed message')} from Redis`,
      command: doctorCommand(metadata),
    },
    deadWorkers > 0 && {
      sentence: `${name} has messages in flight at ${pluralize(deadWorkers, 'dead worker')}, which only the operator can requeue`,
      command: doctorCommand(metadata),
    },
  ];
  return all.filter((each) => each !== false);
}

export interface Remains {
  readonly queues: readonly LeavingQueue[];
  readonly pools: readonly Pick<WorkerPool, 'metadata' | 'spec'>[];
  readonly schedules: readonly Pick<CronWorkflow, 'metadata' | 'spec'>[];
  /** Whether the connection Secret of a queue belongs to the chart. Undefined if it may not be read. */
  readonly isOfChart: (queue: LeavingQueue['queue']) => boolean | undefined;
}

/** Returns what the uninstall deletes or stops, each with what to do about it first. */
export function uninstallEffects({ queues, pools, schedules, isOfChart }: Remains): readonly Why[] {
  const byConnection = Map.groupBy(queues, ({ queue }) => `${queue.metadata.namespace}/${queue.spec.connection}`);
  return [
    ...[...byConnection].flatMap(([name, same]) => connectionEffects(name, same, isOfChart)),
    ...queues.flatMap(queueEffects),
    ...schedules
      .filter(({ spec }) => spec.suspend !== true)
      .map(({ metadata }) => ({
        sentence: `CronWorkflow ${nameOf(metadata)} stops; suspend it now, or it may start a run that the uninstall strands`,
        command: patchCommand('cronworkflows', metadata, { suspend: true }),
      })),
    ...pools.map(({ metadata, spec }) => ({
      sentence:
        `WorkerPool ${nameOf(metadata)} is no longer scaled, and nothing requeues the tasks of a pod that dies; ` +
        `${startAdviceOf(spec)}${spec.celery?.beat === undefined ? '' : ', prepare to replace its celery beat'}, and ` +
        'delete the pool while the operator runs',
      command: `kubectl delete workerpools.arpeggio.dev ${metadata.name} -n ${metadata.namespace} --cascade=foreground`,
    })),
  ];
}

function startAdviceOf(spec: WorkerPool['spec']): string {
  if (spec.workloadRef === undefined) return 'start your own workers';
  return `give ${workloadKindOf(spec)} ${spec.workloadRef.name} replicas again, also in its chart or post-renderer`;
}

function connectionEffects(
  name: string,
  queues: readonly LeavingQueue[],
  isOfChart: Remains['isOfChart'],
): readonly Why[] {
  const verdicts = queues.map(({ queue }) => isOfChart(queue));
  if (verdicts.includes(false)) return [];
  const waiting = queues.reduce((sum, { backlog }) => sum + backlog.waiting, 0);
  const loss = `the chart's trial servers, with all results and ${pluralize(waiting, 'waiting task')}`;
  const sentence = verdicts.includes(true)
    ? `the connection Secret ${name} is deleted, and so are ${loss}; move the app to your own broker, and let the queues drain`
    : `you may not read the connection Secret ${name}; if the chart made it, it is deleted, and so are ${loss}`;
  return [{ sentence }];
}

function queueEffects({ queue: { metadata, spec }, backlog: { dead } }: LeavingQueue): readonly Why[] {
  const name = `TaskQueue ${nameOf(metadata)}`;
  const limits = (['paused', 'maxInFlight', 'rateLimit', 'perKey', 'unique'] as const).filter(
    (field) => spec[field] !== undefined && spec[field] !== false,
  );
  const all: readonly (Why | false)[] = [
    dead > 0 && {
      sentence: `${name} has ${pluralize(dead, 'dead letter')}, which nothing can list or send afterwards`,
      command: pluginCommand('dead list', metadata),
    },
    limits.length > 0 && { sentence: `${name} has ${limits.join(' and ')}, which plain Celery workers ignore` },
    spec.largeValues !== undefined && {
      sentence: `${name} has largeValues, and plain Celery cannot read results that were stored by reference`,
    },
  ];
  return all.filter((each) => each !== false);
}

function nameOf({ namespace, name }: ObjectIdentity): string {
  return `${namespace}/${name}`;
}
