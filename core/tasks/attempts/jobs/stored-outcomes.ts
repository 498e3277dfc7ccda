// Reads how a step of a job has ended from Celery's result backend. A step that never reaches a worker of a pool has no
// attempt, such as the body of a failed chord, or the rest of a chain after a drop.
import { msOf } from '#core/base/iso-date.ts';
import { showTaskResult, type RawResult } from '#core/queues/contents/show-task-result.ts';
import type { JobStepState } from '#core/resources/queue-contents/celery-job.ts';
import { eventLimits } from '../attempt-event.ts';
import { leavesOf } from './canvas-links.ts';
import type { JobRecord } from './job-records.ts';

export interface StoredOutcome {
  readonly state: JobStepState;
  readonly error?: string | undefined;
  /** NaN if it is not known. */
  readonly doneAtMs: number;
}

/** How many results one lookup reads, and how much of each. */
export const storedOutcomeLimits = { results: 1_000, bytes: 8 * 1024 } as const;

const states = new Map<string, JobStepState>([
  ['SUCCESS', 'Succeeded'],
  ['FAILURE', 'Failed'],
  ['REVOKED', 'Revoked'],
]);

/** The ids for which no worker has recorded an end. Steps that were not sent come first. `records` are oldest first. */
export function idsWithoutOutcome(records: readonly JobRecord[]): readonly string[] {
  const latest = new Map(records.map(({ id, state }) => [id, state]));
  const named = [...new Set(records.map(({ canvas }) => canvas))]
    .flatMap((canvas) => leavesOf(canvas?.next))
    .flatMap((leaf) => (typeof leaf === 'number' || latest.has(leaf[1]) ? [] : leaf[1]));
  const unended = [...latest].flatMap(([id, state]) => ([...states.values(), 'Running'].includes(state) ? [] : id));
  return [...new Set([...named, ...unended])].slice(0, storedOutcomeLimits.results);
}

/** Undefined for a result that is not final, such as RETRY. */
export function storedOutcomeOf(raw: RawResult): StoredOutcome | undefined {
  const shown = showTaskResult(raw, { namespace: '', workflow: undefined, maxCharacters: eventLimits.errorCharacters });
  const state = states.get(shown.state);
  return (
    state && { state, error: state === 'Succeeded' ? undefined : shown.error, doneAtMs: msOf(shown.doneTime ?? '') }
  );
}
