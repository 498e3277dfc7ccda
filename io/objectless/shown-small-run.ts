import { secondsTimeOf } from '#core/base/iso-date.ts';
import { defaultPayloadLimits } from '#core/base/payload-limits.ts';
import { run48Of } from '#core/base/task-id.ts';
import { planOf } from '#core/canvas/compile.ts';
import type { Plan } from '#core/canvas/plan.ts';
import type { ObjectlessRun } from '#core/resources/objectless-run.ts';
import type { WorkflowSpec } from '#core/resources/workflow.ts';
import type { WorkflowStatus } from '#core/resources/workflow-status.ts';
import { evaluate } from '#core/workflow/evaluate/evaluate.ts';
import type { StoredRun } from '#core/workflow/state/advance.ts';
import { initialState } from '#core/workflow/state/initial-state.ts';
import { ticksSince } from '#core/workflow/state/slots.ts';
import { statusOf } from '#core/workflow/status/status.ts';
import { outlinedSpec, sentCanvasIn } from '../compression/packed-canvas.ts';
import { parseRun } from './objectless-text.ts';
import type { SmallRecord } from './small-run-store.ts';
import { parseSmallState, storedRunOf, type SmallState } from './small-state.ts';

export interface LiveSmallRun extends Pick<SmallState, 'queues' | 'workers' | 'reports'> {
  readonly plan: Plan;
  readonly stored: StoredRun;
  readonly lost?: WorkflowStatus['lost'];
}

/** A small run stores no status while it is live. It is made when somebody looks, or when the engine takes the run. */
export function liveSmallStatus(run: LiveSmallRun, nowMs: number): WorkflowStatus {
  const { plan, stored, queues, workers, reports, lost } = run;
  const { uid, rev, round, roundsAt, begunAtMs } = stored.head;
  const state = { ...initialState(begunAtMs), slots: stored.slots, kept: stored.kept };
  const found = evaluate(plan, state, { nowTicks: ticksSince(begunAtMs, nowMs), judge: () => 'Holds' });
  // An end is shown only when its result can be read.
  const evaluation = found.stage === 'Ended' ? { ...found, stage: 'Running' as const } : found;
  return statusOf(
    {
      identity: { uid, run48: run48Of(uid), round, roundsAt },
      view: { plan, state, evaluation, payloadLimits: defaultPayloadLimits },
      ...{ rev, begunAtMs, workers, lost, suspended: false, reports },
      queueOf: (slot) => queues.get(slot),
    },
    {
      ...{ generation: 1, nowMs, timeText: secondsTimeOf, showResult: reports.size > 0 },
      previous: { conditions: [{ ...goingOn, lastTransitionTime: secondsTimeOf(begunAtMs) }] },
    },
  );
}

const goingOn = { type: 'Succeeded', status: 'Unknown', reason: 'Running', message: '' } as const;

/** A live small run as readers get it. Undefined for what no operator of this version has written. */
export function shownSmallRun(record: Omit<SmallRecord, 'apart'>, nowMs: number): ObjectlessRun | undefined {
  const [run, state] = [parseRun(record.head, record.spec), parseSmallState(record.state)];
  if (run === undefined || state === undefined) return undefined;
  const { metadata, objectless } = run;
  try {
    const plan = planOf(sentCanvasIn((outlinedSpec(run.spec) as WorkflowSpec).celeryCanvas ?? ''));
    const stored = storedRunOf(state, { uid: metadata.uid, digest: '' });
    const home = { connection: objectless.connection, runId: '' };
    return {
      ...run,
      metadata: { ...metadata, resourceVersion: String(state.rev + 1) },
      status: { ...liveSmallStatus({ ...state, plan, stored }, nowMs), home },
      objectless: { ...objectless, isSmall: true },
    };
  } catch {
    return undefined;
  }
}
