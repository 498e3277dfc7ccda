// Exports the problems that `kubectl arpeggio why` finds in CronWorkflows, WorkflowTemplates, Celery beats and the
// tasks of TaskQueues as the Prometheus gauge `arpeggio_trouble`, so that alerts can use them.
import type { ResourceKind } from '#core/resources/api-group.ts';
import { beatTroubles } from '../why/pools/beat-trouble.ts';
import { describeRecordBefore, failingTaskTroubles, releaseNamesOf } from '../why/pools/failing-tasks.ts';
import { diagnosedTroubles } from '../why/queues/why-queue.ts';
import { scheduleTroubles } from '../why/why-schedule.ts';
import { templateTroubles } from '../why/why-template.ts';
import type { ObservedNamespace } from '../why/doctor/troubles.ts';
import type { ObjectIdentity, ObservedPool, ObservedQueue, Trouble } from '../why/why.ts';
import type { SetGauge } from './cluster-gauges.ts';

/** Covers the problems that have no gauge of their own. The objects may be from any namespace. */
export function setTroubleGauges(
  { schedules = [], templates = [], pools = [], queues = [] }: ObservedNamespace,
  set: SetGauge,
): void {
  const report = (kind: ResourceKind, { namespace, name }: ObjectIdentity, troubles: readonly Trouble[]): void => {
    for (const { why } of troubles)
      set('arpeggio_trouble', { namespace, kind, name, cause: why.cause ?? 'Unknown' }, 1);
  };
  for (const schedule of schedules) report('CronWorkflow', schedule.metadata, scheduleTroubles(schedule));
  for (const template of templates) report('WorkflowTemplate', template.metadata, templateTroubles(template));
  for (const pool of pools) {
    report('WorkerPool', pool.metadata, [...beatTroubles(pool), ...failingTaskTroubles(pool)]);
    setReleaseGauge(pool, set);
  }
  for (const [queue, troubles] of backlogCulprits(queues, pools)) report('TaskQueue', queue.metadata, troubles);
}

function setReleaseGauge({ metadata: { namespace, name: pool }, status }: ObservedPool, set: SetGauge): void {
  const health = status?.releaseHealth;
  if (health?.verdict === undefined) return;
  const ofRelease = { namespace, pool, release: releaseNamesOf(health).current, state: health.verdict };
  for (const task of health.tasks ?? []) {
    const labels = { ...ofRelease, task: task.name, failed_before: describeRecordBefore(task) };
    set('arpeggio_pool_release_failures', labels, task.failed);
  }
}

function backlogCulprits(
  queues: readonly ObservedQueue[],
  pools: readonly ObservedPool[],
): readonly (readonly [ObservedQueue, readonly Trouble[]])[] {
  const poolsIn = Map.groupBy(pools, ({ metadata }) => metadata.namespace);
  return [...Map.groupBy(queues, ({ metadata }) => metadata.namespace)].flatMap(([namespace, own]) => {
    const context = { queues: own, pools: poolsIn.get(namespace) ?? [] };
    return own.map(
      (queue) => [queue, diagnosedTroubles(queue, context).filter(({ level }) => level === undefined)] as const,
    );
  });
}
