// The Redis record of a worker-driven run (a small canvas whose workers send each next step): the steps that its sender
// listed, and the claims, with which its workers report the end of each step. The format is stored, and Python writes
// it too: add fields, but never change their meaning.
import { encodeTaskId, run48Of, type TaskId } from '#core/base/task-id.ts';
import type { DeclaredOptions } from '#core/runs/from-celery/app/declared-options.ts';
import type { StepOutcome } from './step-claim.ts';

/** A task that workers send. Errbacks are not listed. */
export interface RecordedStep {
  /** Its index in the plan of the run. */
  readonly step: number;
  /** The task id that the client chose. Without one, the message has the engine's id, which encodes run and step. */
  readonly id?: string;
  /** The name of its queue in the broker. */
  readonly queue: string;
  /** The steps that must succeed before it is sent. Empty for the first steps, which the sender publishes. */
  readonly needs: readonly number[];
  readonly isCallback?: true;
  /**
   * Set if the app stores no result for it. One is stored anyway until the run has succeeded, for a retry or a repair.
   */
  readonly ignoresResult?: true;
  /** The step is overdue once it has waited for `expiresMs`, or has run for `timeLimitMs`. */
  readonly expiresMs?: number;
  readonly timeLimitMs?: number;
}

export interface RecordMeta {
  readonly uid: string;
  /** The id of the canvas. */
  readonly id: string;
  /** The TaskQueue that takes the canvases of its sender. */
  readonly taskQueue: string;
  /** Empty for a canvas that only waits for the engine. */
  readonly steps: readonly RecordedStep[];
  /** Who stores the result under the id of the canvas. Absent if the sender does not read it. */
  readonly resultBy?: 'Workers' | 'Operator';
  /** The default options that the workers had declared for its tasks when it was sent. */
  readonly declared?: DeclaredOptions;
  /** How long the record is retained after the run's end. Default: as its TaskQueue says. */
  readonly ttlMs?: number;
}

export interface RecordedClaim {
  readonly outcome: StepOutcome;
  /** By the clock of Redis. */
  readonly atMs: number;
}

export interface RunRecord extends RecordMeta {
  readonly name: string;
  /** By the clock of Redis. */
  readonly sentAtMs: number;
  /**
   * `Workers`: workers drive the run. `Operator`: it was taken over, and no further claim is granted. `Finished`: it
   * has succeeded and was audited.
   */
  readonly owner: 'Workers' | 'Operator' | 'Finished';
  /** Whether the run has been promised a Workflow (promotion). */
  readonly isOwed: boolean;
  /** Whether a user has asked to cancel it. */
  readonly isCancelled: boolean;
  readonly claims: ReadonlyMap<number, RecordedClaim>;
  /** The `arpeggio.run` message of the canvas. Empty unless the reader requested it. */
  readonly message: string;
}

/**
 * A step whose worker has died between its claim and its result runs again within this time. After it, a missing result
 * counts as expired, and the claim alone says how the step has ended.
 */
export const RESULT_DEADLINE_MS = 60_000;

type Progress = Pick<RunRecord, 'steps' | 'claims'>;

/** The id under which the engine knows the first attempt of a step. */
export function encodedIdOf(uid: string, step: number): TaskId {
  return encodeTaskId({ run48: run48Of(uid), round: 0, step, member: 0, attempt: 0, kind: 'Message' });
}

/** The id of the step's message. */
export function wireIdOf(uid: string, { id, step }: Pick<RecordedStep, 'id' | 'step'>): string {
  return id ?? encodedIdOf(uid, step);
}

export function hasSucceeded({ claims }: Progress, step: number): boolean {
  return claims.get(step)?.outcome === 'Succeeded';
}

/** Whether the sender or a worker has sent the step, or is about to. */
export function isSent(record: Progress, { step, needs }: RecordedStep): boolean {
  return record.claims.has(step) || needs.every((each) => hasSucceeded(record, each));
}

/** The steps that were sent, and whose end no worker has claimed. */
export function stepsInFlight(record: Progress): readonly RecordedStep[] {
  return record.steps.filter((each) => !record.claims.has(each.step) && isSent(record, each));
}

export function isRecordComplete(record: Progress): boolean {
  return record.steps.length > 0 && record.steps.every(({ step }) => hasSucceeded(record, step));
}

/** The steps that nothing follows. */
export function finalSteps({ steps }: Pick<RecordMeta, 'steps'>): readonly RecordedStep[] {
  return steps.filter(({ step }) => !steps.some(({ needs }) => needs.includes(step)));
}

export function sentAtMsOf({ claims, sentAtMs }: RunRecord, { needs }: RecordedStep): number {
  return Math.max(sentAtMs, ...needs.map((each) => claims.get(each)?.atMs ?? 0));
}

export function lastClaimAtMs({ claims, sentAtMs }: RunRecord): number {
  return Math.max(sentAtMs, ...[...claims.values()].map(({ atMs }) => atMs));
}

/** The ids of the results that Celery would not have stored. They are deleted when the run has succeeded. */
export function surplusResultIds({ uid, steps }: RecordMeta): readonly string[] {
  return steps.flatMap(({ id, step, ignoresResult }) => {
    if (id === undefined) return [];
    return ignoresResult === true ? [encodedIdOf(uid, step), id] : [encodedIdOf(uid, step)];
  });
}
