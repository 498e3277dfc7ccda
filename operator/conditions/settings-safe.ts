import { troublesOf, type Concerns } from '#core/celery/settings/setting-concerns.ts';
import { noticesOf } from '#core/celery/settings/setting-notices.ts';
import type { SettingsSafeReason } from '#core/resources/reasons.ts';
import type { Verdict } from './condition-list.ts';

export type { Concerns };

/**
 * Judges whether the settings of a Celery app would lose, double or hide work. Undefined while no worker has told them:
 * the last judgement then stays. Settings that are only replaced or unknown are named, and make nothing `False`.
 */
export function judgeSettingsSafe(concerns: Concerns | undefined): Verdict | undefined {
  if (concerns === undefined) return undefined;
  const [troubles, notices] = [troublesOf(concerns), noticesOf(concerns)];
  const message = [...troubles, ...notices].map(({ sentence }) => sentence).join('; ');
  const [[trouble], [notice]] = [troubles, notices];
  if (trouble !== undefined) return verdict('False', trouble.reason, message);
  if (notice !== undefined)
    return verdict(notice.reason === 'CeleryUntested' ? 'Unknown' : 'True', notice.reason, message);
  return verdict('True', 'AllSafe', 'no setting of the Celery app loses, doubles or hides work');
}

/** Workers tell all queues that their app lists or sends to. Those that have a TaskQueue are no concern. */
export function withoutServedQueues(concerns: Concerns, served: ReadonlySet<string>): Concerns {
  return { ...concerns, QueueMissing: (concerns['QueueMissing'] ?? []).filter((queue) => !served.has(queue)) };
}

/** A pool that has become one of TypeScript has no settings of Celery, so nobody would judge them again. */
export function withoutOldSettings<C extends { readonly type: string }>(
  conditions: readonly C[] | undefined,
  runtime: string | undefined,
): readonly C[] | undefined {
  return runtime === 'Celery' ? conditions : conditions?.filter(({ type }) => type !== 'SettingsSafe');
}

function verdict(status: Verdict['status'], reason: SettingsSafeReason, message: string): Verdict {
  return { type: 'SettingsSafe', status, reason, message };
}
