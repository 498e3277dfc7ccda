// Part of `arpeggio check`: reports deduplication rules (`unique` in a TaskQueue) that would have no effect, because
// their task does not exist or is sent to another queue.
import type { ReportedRoute } from '#core/runs/from-celery/app/declared-options.ts';
import { findingOf, type Finding } from '../manifest/finding.ts';
import { fieldsOf, type Manifest } from '../manifest/manifest.ts';
import { formatTaskNames, nearestTask, type KnownTasks } from './check-tasks.ts';
import { routedQueueOf } from './routed-queue.ts';

/** An entry of `unique` in a TaskQueue manifest. */
interface UniqueEntry {
  readonly queue: Manifest;
  readonly task: string;
  readonly finding: (report: Pick<Finding, 'severity' | 'message'>) => Finding;
}

function uniqueEntries(queues: readonly Manifest[]): readonly UniqueEntry[] {
  return queues.flatMap((queue) => {
    const { unique } = fieldsOf(fieldsOf(queue.value)['spec']);
    return (Array.isArray(unique) ? unique : []).flatMap((entry: unknown, at): readonly UniqueEntry[] => {
      const { task } = fieldsOf(entry);
      if (typeof task !== 'string') return [];
      return [{ queue, task, finding: (report) => findingOf(queue, `spec.unique[${at}].task`, report) }];
    });
  });
}

/** Reports entries of `unique` whose task does not exist, so that they would deduplicate nothing. */
export function checkUniqueTasks(queues: readonly Manifest[], tasks: KnownTasks): readonly Finding[] {
  const { known, severity, missing, hasOthers } = tasks;
  const names = new Set([...known].filter((name) => !name.startsWith('celery.')));
  return uniqueEntries(hasOthers === true ? [] : queues)
    .filter(({ task }) => !known.has(task))
    .map(({ task, finding }) => {
      const near = nearestTask(task, [...names]);
      if (near !== undefined) return finding({ severity, message: `${missing}; did you mean ${near}?` });
      // The queue may belong to another app.
      return finding({ severity: 'warning', message: `${missing}; the known tasks are: ${formatTaskNames(names)}` });
    });
}

/** Reports entries of `unique` in a queue to which the app does not send their task. */
export function checkUniqueRoutes(
  queues: readonly Manifest[],
  routes: ReadonlyMap<string, ReportedRoute>,
): readonly Finding[] {
  const entries = uniqueEntries(queues);
  return entries.flatMap(({ task, finding }) => {
    const { queue: sentTo, doubt } = routes.get(task) ?? {};
    const hasRuleInTargetQueue = entries.some(
      (each) => each.task === task && routedQueueOf(each.queue).queueName === sentTo,
    );
    if (sentTo === undefined || doubt !== undefined || hasRuleInTargetQueue) return [];
    const message =
      `the app sends this task to its queue ${sentTo}, where its calls are not deduplicated; list it under ` +
      `unique of the TaskQueue for ${sentTo}`;
    return [finding({ severity: 'warning', message })];
  });
}
