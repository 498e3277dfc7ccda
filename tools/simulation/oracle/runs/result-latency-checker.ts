// Checks invariant P39: the operator records the result of a task promptly after a worker has stored it. P32 checks the
// timing of the tasks that follow.
import { decodeTaskId } from '#core/base/task-id.ts';
import { isFinalResult, statusOf } from '#core/celery/results/result-meta.ts';
import { memberSlotOf } from '#core/runs/workflow/state/layout.ts';
import { beginEventTimeoutMs, stateOfRevoked } from '#operator/engine/stopping/unstopped-tasks.ts';
import { operatorAffectingFaults, type Aftermath } from '../aftermath.ts';
import type { Findings } from '../findings.ts';
import { allowedDelayMs } from '../ended-runs/check-times.ts';
import { attemptKey, type WorkflowCase } from '../workflow-case.ts';

/** Faults that may delay a result. If its notification does not arrive in time, only the sweep finds it. */
export const resultDelayingFaults = new RegExp(`${operatorAffectingFaults.source}|^(HintLost|HintLate|SubscriberCut)`);

interface ResultLatencyContext {
  readonly nowMs: () => number;
  readonly latencyMs: number;
  /** Whether Redis has a result under this id now. */
  readonly hasResult: (id: string) => boolean;
  readonly aftermath: Aftermath;
  readonly findings: Findings;
}

export class ResultLatencyChecker {
  readonly #world: ResultLatencyContext;
  /** The stored results, by the UID of their run and `attemptKey`. */
  readonly #stored = new Map<string, { readonly id: string; readonly atMs: number; readonly waitMs: number }>();

  constructor(world: ResultLatencyContext) {
    this.#world = world;
  }

  /** Called when Redis has stored this text under the id of a task. */
  stored(id: string, text: string, caseOf: (run48: string) => WorkflowCase | undefined): void {
    const fields = decodeTaskId(id);
    const workflow = fields && caseOf(fields.run48);
    if (fields === undefined || workflow?.stored === undefined || !isFinalResult(text)) return;
    const at = memberSlotOf(workflow.plan, workflow.stored.maps, fields) ?? -1;
    // Any Celery worker may have stored this, so the operator first waits for an event from one that runs the task.
    const isUnconfirmed = statusOf(text) === 'REVOKED' && stateOfRevoked(text, undefined) === 'Unconfirmed';
    this.#stored.set(`${workflow.uid}/${attemptKey(fields.round, at, fields.attempt)}`, {
      id,
      atMs: this.#world.nowMs(),
      waitMs: isUnconfirmed ? beginEventTimeoutMs : 0,
    });
  }

  /** Called when the operator has recorded the end of an attempt. Throws a `Violation` if that was late. */
  onRecorded({ uid, key }: WorkflowCase, attempt: string): void {
    const { nowMs, hasResult, aftermath, findings } = this.#world;
    const stored = this.#stored.get(`${uid}/${attempt}`);
    // If the result is lost, the operator can only find out that it is missing.
    if (stored === undefined || !hasResult(stored.id)) return;
    const afterMs = nowMs() - stored.atMs;
    const why = (): string =>
      `${key}: the result of ${attempt} was recorded ${afterMs.toFixed(1)} ms after it was stored`;
    findings.assert('P39', afterMs <= stored.waitMs + allowedDelayMs(this.#world), why, {
      LateAfterFault: aftermath.isActive(resultDelayingFaults),
    });
  }
}
