// Prepares the diagnoses of a queue for its status: within the limits of the schema, and without a write for every
// change of a figure.
import { diagnosisLimits, isTrend, type Diagnosis } from '#core/resources/task-queue/diagnoses.ts';
import type { TaskQueueStatus } from '#core/resources/task-queue/task-queue.ts';

export interface PublishedDiagnoses {
  readonly diagnoses: readonly Diagnosis[];
  readonly atMs: number;
}

const refreshMs = 60_000;

/** A cause that uses this much of the capacity counts as a reason for a backlog. */
export const significantPercent = 15;

/** Returns `before` itself while the findings are the same, and their figures are recent. */
export function publishDiagnoses(
  before: PublishedDiagnoses | undefined,
  found: readonly Diagnosis[],
  nowMs: number,
): PublishedDiagnoses {
  const diagnoses = found.map(withinLimits);
  const isCurrent = before !== undefined && nowMs - before.atMs < refreshMs;
  return isCurrent && identityOf(before.diagnoses) === identityOf(diagnoses) ? before : { diagnoses, atMs: nowMs };
}

function identityOf(diagnoses: readonly Diagnosis[]): string {
  const identities = diagnoses.map(
    ({ cause, queue, task, taskIds, release, memory, percentOfPool = 0, percentOfQueue = 0 }) =>
      [
        cause,
        queue,
        task,
        taskIds,
        release,
        memory?.pattern,
        percentOfPool >= significantPercent,
        percentOfQueue >= significantPercent,
      ].join(),
  );
  return identities.sort().join('\n');
}

/** Names and ids come from messages. One that is too long would make the API server refuse the whole status. */
function withinLimits(diagnosis: Diagnosis): Diagnosis {
  const limited = (value: unknown): unknown => {
    if (Array.isArray(value)) return value.map(limited);
    if (typeof value === 'number') return Math.min(2 ** 31 - 1, Math.max(0, Math.round(value) || 0));
    if (typeof value === 'string') return value.slice(0, diagnosisLimits.characters).toWellFormed();
    return Object.fromEntries(Object.entries(value ?? {}).map(([name, each]) => [name, limited(each)]));
  };
  return limited(diagnosis) as Diagnosis;
}

/**
 * Fits the diagnoses to the counts of a status, which may be newer. A new backlog is `Undetermined` from its first
 * status on, so that nobody reads the lack of findings as proof that the pool is too small.
 */
export function diagnosesInStatus(
  diagnosed: readonly Diagnosis[] | undefined,
  { waiting = 0, held = 0, workers = 0 }: TaskQueueStatus,
): Pick<TaskQueueStatus, 'diagnoses'> {
  const found = diagnosed ?? [];
  const findings = found.filter((each) => !isTrend(each)).slice(0, diagnosisLimits.diagnoses - 1);
  const trend = found.find(isTrend) ?? ({ cause: 'Undetermined' } as const);
  const diagnoses = waiting + held > 0 && workers > 0 ? [...findings, trend] : findings;
  return diagnoses.length === 0 ? {} : { diagnoses };
}
