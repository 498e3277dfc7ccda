// Computes the `SettingsSafe` condition of a Celery WorkerPool from the concerns that its workers report about the
// app's settings.
import { describeUnsafeSettings, type Concerns } from '#core/celery/settings/setting-concerns.ts';
import { noticesOf } from '#core/celery/settings/setting-notices.ts';
import type { SettingsSafeReason } from '#core/resources/reasons.ts';
import { buildRouteTable, resolveQueue, type RoutedQueue } from '#core/queues/routing/route-table.ts';
import type { Verdict } from './condition-list.ts';

export type { Concerns };

/**
 * Returns whether the settings of a Celery app would lose, duplicate or hide work. Returns undefined until a worker has
 * reported them, and the previous condition then stays. Settings that are only overridden or unknown are listed, but do
 * not make the condition `False`.
 */
export function judgeSettingsSafe(concerns: Concerns | undefined): Verdict | undefined {
  if (concerns === undefined) return undefined;
  const problems = describeUnsafeSettings(concerns);
  const notices = noticesOf(concerns);
  const message = [...problems, ...notices].map(({ sentence }) => sentence).join('; ');
  const [problem] = problems;
  const [notice] = notices;
  const causes = problems.map(({ reason }) =>
    reason === 'QueueMissing' ? { reason, queues: [...(concerns[reason] ?? [])] } : { reason },
  );
  if (problem !== undefined) return { ...verdict('False', problem.reason, message), causes };
  const isUntested = notice?.reason === 'CeleryUntested' || notice?.reason === 'SignaturesDiffer';
  if (notice !== undefined) return verdict(isUntested ? 'Unknown' : 'True', notice.reason, message);
  return verdict(
    'True',
    'AllSafe',
    'no setting of the Celery app can cause tasks to be lost, duplicated or hidden from the operator',
  );
}

/**
 * Removes the queues that have a TaskQueue from `QueueMissing`. Workers report every queue that their app declares or
 * sends to.
 */
export function withoutServedQueues(concerns: Concerns, served: ReadonlySet<string>): Concerns {
  return { ...concerns, QueueMissing: (concerns['QueueMissing'] ?? []).filter((queue) => !served.has(queue)) };
}

/**
 * Keeps those of the app's routes, each reported as `TASK to QUEUE`, that a Workflow would not follow. `QueueMissing`
 * already names a queue without a TaskQueue.
 */
export function withoutMatchingRoutes(concerns: Concerns, queuesOf: () => readonly RoutedQueue[]): Concerns {
  if (concerns['RoutesDiffer'] === undefined) return concerns;
  const table = buildRouteTable(queuesOf());
  const differs = (route: string): boolean => {
    const [task = '', queue = ''] = route.split(' to ');
    const found = resolveQueue(table, { task });
    return !(found.ok && found.value.queueName === queue) && concerns['QueueMissing']?.includes(queue) !== true;
  };
  return { ...concerns, RoutesDiffer: concerns['RoutesDiffer'].filter(differs) };
}

/** Removes the condition from a pool whose runtime is no longer Celery, because nothing would ever update it. */
export function withoutStaleSettingsSafe<C extends { readonly type: string }>(
  conditions: readonly C[] | undefined,
  runtime: string | undefined,
): readonly C[] | undefined {
  return runtime === 'Celery' ? conditions : conditions?.filter(({ type }) => type !== 'SettingsSafe');
}

function verdict(status: Verdict['status'], reason: SettingsSafeReason, message: string): Verdict {
  return { type: 'SettingsSafe', status, reason, message };
}
