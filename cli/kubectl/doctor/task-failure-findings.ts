// Part of `kubectl arpeggio doctor`: reports tasks whose process or pod died in the last day, and tasks that failed in
// the last hour.
import type { TaskFailure } from '#core/tasks/attempts/show/show-failure.ts';
import { findDeathCause, deathErrorTypes, isMemoryDeath } from '#core/pools/death-cause.ts';
import { ageText } from '#core/queues/contents/table.ts';
import { shellQuote } from '#core/reports/why/suggested-commands.ts';
import { isKubeError } from '#io/kube/kube-error.ts';
import { listObjects } from '#io/kube/list.ts';
import type { KubeObject } from '#io/kube/object.ts';
import { isSet, type Invocation } from '../invocation.ts';
import { taskViews } from '../tasks/task-views.ts';
import type { Finding } from './finding.ts';

interface ReportOptions {
  readonly isAllNamespaces: boolean;
  readonly nowMs: number;
}

const hourMs = 3_600_000;
const maxTasksNamed = 5;

/** Reads the failures from the data API, because no Kubernetes object records a death once the pod is deleted. */
export async function taskFailureFindings(call: Invocation): Promise<readonly Finding[]> {
  const isAllNamespaces = isSet(call, 'allNamespaces');
  const where = isAllNamespaces ? {} : { namespace: call.cluster.namespace };
  const scope = { resource: taskViews.failures.resource, ...where, fieldSelector: 'since=24h' };
  try {
    const { objects } = await listObjects<TaskFailure & KubeObject>(call.cluster.client, scope, call.signal);
    const view = { isAllNamespaces, nowMs: Date.now() };
    return [...findingsOfDeaths(objects, view), ...findingsOfErrors(objects, view)];
  } catch (error) {
    // The checks of the data API and of the user's permissions report this error.
    if (isKubeError(error)) return [];
    throw error;
  }
}

/** Returns one finding for each task and cause of death, with the latest error. */
function findingsOfDeaths(
  failures: readonly TaskFailure[],
  { isAllNamespaces, nowMs }: ReportOptions,
): readonly Finding[] {
  const deaths = failures
    .filter(({ errorType }) => deathErrorTypes.has(errorType))
    .toSorted((one, other) => other.lastSeenTime.localeCompare(one.lastSeenTime));
  const keyOf = ({ metadata, task, examples }: TaskFailure): string =>
    [metadata.namespace, task, findDeathCause(examples[0]?.error ?? '')].join('\n');
  return [...Map.groupBy(deaths, keyOf).values()].flatMap((group) =>
    group.slice(0, 1).map(({ task, metadata: { namespace }, examples: [latest], error, lastSeenTime }) => ({
      about: `task/${task}${isAllNamespaces ? ` in ${namespace}` : ''}`,
      state: 'Note' as const,
      sentence: `its process or pod died ${ageText(lastSeenTime, nowMs)} ago: ${latest?.error ?? error}${leakAdvice(group)}`,
      command: `kubectl arpeggio tasks failures --task ${shellQuote(task)} -n ${namespace}`,
    })),
  );
}

/** A task that became a poison message has killed a worker while it ran alone, so it is no bystander. */
function leakAdvice(deaths: readonly TaskFailure[]): string {
  const mayBeBystander = ({ errorType, examples }: TaskFailure): boolean =>
    errorType !== 'PoisonMessage' && isMemoryDeath(examples[0]?.error ?? '');
  return deaths.every(mayBeBystander)
    ? "; if some inputs need that memory, raise the pool's memory limit; but the task that dies is not always " +
        'the one that used the memory: if memory grows from task to task, set ' +
        'maxMemoryPerChild of the pool (celery.maxMemoryPerChild with runtime Celery)'
    : '';
}

/**
 * Returns one finding for each namespace, since a busy one always has some failures. Attempts that were retried do not
 * count.
 */
function findingsOfErrors(
  failures: readonly TaskFailure[],
  { isAllNamespaces, nowMs }: ReportOptions,
): readonly Finding[] {
  const isRecent = ({ state, endTime }: TaskFailure['examples'][number]): boolean =>
    state === 'Failed' && nowMs - Date.parse(endTime) < hourMs;
  const errors = failures
    .filter(({ errorType, examples }) => !deathErrorTypes.has(errorType) && examples.some(isRecent))
    .toSorted((one, other) => other.lastSeenTime.localeCompare(one.lastSeenTime));
  return [...Map.groupBy(errors, ({ metadata }) => metadata.namespace)].map(([namespace, group]) => {
    const names = [...new Set(group.map(({ task, errorType }) => `${task} with ${errorType}`))];
    const more = names.length > maxTasksNamed ? `, and ${names.length - maxTasksNamed} more` : '';
    return {
      about: `tasks${isAllNamespaces ? ` in ${namespace}` : ''}`,
      state: 'Note' as const,
      sentence: `failed within the last hour: ${names.slice(0, maxTasksNamed).join(', ')}${more}`,
      command: `kubectl arpeggio tasks failures --since 1h -n ${namespace}`,
    };
  });
}
