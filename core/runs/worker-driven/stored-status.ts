// Computes the Workflow status of a run that the engine does not drive, such as a small canvas whose workers send each
// next step. It is built on demand: when somebody requests it, or when the engine takes the run over.
import { secondsTimeOf } from '#core/base/iso-date.ts';
import type { JsonText } from '#core/base/json-text.ts';
import { defaultPayloadLimits } from '#core/base/payload-limits.ts';
import { run48Of } from '#core/base/task-id.ts';
import { planVersion, type Plan } from '#core/runs/canvas/plan.ts';
import type { WorkflowStatus } from '#core/resources/workflow/workflow-status.ts';
import type { Reports } from '#core/runs/workflow/decide/observation.ts';
import { evaluate } from '#core/runs/workflow/evaluate/evaluate.ts';
import type { RunView } from '#core/runs/workflow/evaluate/run-view.ts';
import type { RunIdentity } from '#core/runs/workflow/publish/message.ts';
import type { StoredRun } from '#core/runs/workflow/state/advance.ts';
import { initialState } from '#core/runs/workflow/state/initial-state.ts';
import { ticksSince, type Slots } from '#core/runs/workflow/state/slots.ts';
import { statusOf } from '#core/runs/workflow/status/status.ts';
import type { WorkersBySlot } from '#core/runs/workflow/status/task-locations.ts';

/** What a status shows in addition to the state slots. Each map is keyed by slot. */
export interface RunDetails {
  /** The names of TaskQueues. */
  readonly queues: ReadonlyMap<number, string>;
  readonly workers: WorkersBySlot;
  readonly reports: Reports;
}

export interface StoredWithPlan extends RunDetails {
  readonly plan: Plan;
  readonly stored: StoredRun;
  /** See `RunState`. */
  readonly clockOffsetMs?: number;
  readonly lost?: WorkflowStatus['lost'];
}

export interface StoredStatusOptions {
  readonly nowMs: number;
  readonly showResult: boolean;
  /**
   * Whether the run's outcome has been stored for its client. Until then the run is shown as running. Default: false.
   */
  readonly isConcluded?: boolean;
}

interface FirstRound {
  readonly uid: string;
  readonly rev: number;
  readonly begunAtMs: number;
  readonly slots: Slots;
  readonly kept: ReadonlyMap<number, JsonText>;
}

/** A run in its first round, as the engine stores it. The caller that passes it to the engine sets its digest. */
export function firstRoundOf({ uid, rev, begunAtMs, slots, kept }: FirstRound): StoredRun {
  const head = {
    uid,
    digest: '',
    rev,
    begunAtMs,
    planVersion,
    round: 0,
    roundsAt: [],
    retried: 0,
    cancelled: '',
  } as const;
  return { head, slots, kept, outbox: [], maps: new Map(), backlogCounts: new Map() };
}

export function identityOf({ head: { uid, round, roundsAt } }: StoredRun): RunIdentity {
  return { uid, run48: run48Of(uid), round, roundsAt };
}

export function viewOf(
  { plan, stored, clockOffsetMs }: Pick<StoredWithPlan, 'plan' | 'stored' | 'clockOffsetMs'>,
  nowMs: number,
): RunView {
  const { begunAtMs } = stored.head;
  const state = { ...initialState(begunAtMs), slots: stored.slots, kept: stored.kept, clockOffsetMs };
  const evaluation = evaluate(plan, state, { nowTicks: ticksSince(begunAtMs, nowMs), judge: () => 'Holds' });
  return { plan, state, evaluation, payloadLimits: defaultPayloadLimits };
}

export function statusOfStored(
  run: StoredWithPlan,
  { nowMs, showResult, isConcluded }: StoredStatusOptions,
): WorkflowStatus {
  const { stored, queues, workers, reports, lost, clockOffsetMs = 0 } = run;
  const { rev, begunAtMs } = stored.head;
  const found = viewOf(run, nowMs);
  const hidesEnd = found.evaluation.stage === 'Ended' && isConcluded !== true;
  const view = hidesEnd ? { ...found, evaluation: { ...found.evaluation, stage: 'Running' as const } } : found;
  const queueOf = (slot: number): string | undefined => queues.get(slot);
  const previous = { conditions: [{ ...running, lastTransitionTime: secondsTimeOf(begunAtMs - clockOffsetMs) }] };
  return statusOf(
    { identity: identityOf(stored), view, rev, begunAtMs, workers, lost, suspended: false, reports, queueOf },
    { generation: 1, nowMs: nowMs - clockOffsetMs, timeText: secondsTimeOf, showResult, previous },
  );
}

const running = { type: 'Succeeded', status: 'Unknown', reason: 'Running', message: '' } as const;
