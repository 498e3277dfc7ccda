// Part of `arpeggio check`: reports deduplication rules (`unique` in a TaskQueue) that would have no effect, because
// their task does not exist or is sent to another queue.
import type { ReportedRoute } from '#core/from-celery/declared-options.ts';
import { findingOf, type Finding } from '../manifest/finding.ts';
import { fieldsOf, type Manifest } from '../manifest/manifest.ts';
import { namesText, nearestTask, type KnownTasks } from './check-tasks.ts';
import { routedQueueOf } from './routed-queue.ts';

/** An entry of `unique` in a TaskQueue manifest. */
interface WrittenUnique {
  readonly queue: Manifest;
  readonly task: string;
  readonly finding: (said: Pick<Finding, 'severity' | 'message'>) => Finding;
}

function writtenUnique(queues: readonly Manifest[]): readonly WrittenUnique[] {
  return queues.flatMap((queue) => {
    const { unique } = fieldsOf(fieldsOf(queue.value)['spec']);
    return (Array.isArray(unique) ? unique : []).flatMap((entry: unknown, at): readonly WrittenUnique[] => {
      const { task } = fieldsOf(entry);
      if (typeof task !== 'string') return [];
      return [{ queue, task, finding: (said) => findingOf(queue, `spec.unique[${at}].task`, said) }];
    });
  });
}

/** Reports entries of `unique` whose task does not exist, so that they would deduplicate nothing. */
export function checkUniqueTasks(queues: readonly Manifest[], tasks: KnownTasks): readonly Finding[] {
  const { known, severity, missing, hasOthers } = tasks;
  const names = new Set([...known].filter((name) => !name.startsWith('celery.')));
  return writtenUnique(hasOthers === true ? [] : queues)
    .filter(({ task }) => !known.has(task))
    .map(({ task, finding }) => {
      const near = nearestTask(task, [...names]);
      if (near !== undefined) return finding({ severity, message: `${missing}; did you mean ${near}?` });
      // The queue may belong to another app.
      return finding({ severity: 'warning', message: `${missing}; there are ${namesText(names)}` });
    });
}

/** Reports entries of `unique` in a queue to which the app does not send their task. */
export function checkUniqueRoutes(
  queues: readonly Manifest[],
  routes: ReadonlyMap<string, ReportedRoute>,
): readonly Finding[] {
  const written = writtenUnique(queues);
  return written.flatMap(({ task, finding }) => {
    const { queue: sentTo, doubt } = routes.get(task) ?? {};
    const isRuled = written.some((each) => each.task === task && routedQueueOf(each.queue).queueName === sentTo);
    if (sentTo === undefined || doubt !== undefined || isRuled) return [];
    const message = `the app sends this task to its queue ${sentTo}, where its calls are not merged; list it under unique of the TaskQueue for ${sentTo}`;
    return [finding({ severity: 'warning', message })];
  });
}
