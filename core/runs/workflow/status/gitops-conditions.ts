import type { Condition } from '#core/resources/condition.ts';
import { olderReleaseCondition } from '#core/resources/workflow/releases.ts';

/**
 * Adds a `Reconciling` or `Stalled` condition to a Workflow's status. With it kstatus, and so Flux, can tell a running
 * or failed Workflow from one that has succeeded. kstatus treats an object without these conditions as ready.
 */
export function withGitOpsCondition(conditions: readonly Condition[]): Condition[] {
  const succeeded = conditions.find(({ type }) => type === 'Succeeded');
  if (succeeded === undefined) return [...conditions];
  const older = conditions.filter(({ type }) => type === olderReleaseCondition);
  if (succeeded.status === 'True') return [succeeded, ...older];
  const type = succeeded.status === 'Unknown' ? 'Reconciling' : 'Stalled';
  // Do not repeat the message or its causes: they may be long, and status has a size limit.
  const { causes: _, ...brief } = succeeded;
  return [
    succeeded,
    { ...brief, type, status: 'True', message: `${succeeded.reason}; see the condition Succeeded` },
    ...older,
  ];
}
