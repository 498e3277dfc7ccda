// Checks every change of a stored run against the settings of its Workflow: cancel, `maxParallel`, `maxFailures`,
// `suspend` and `deadline`. It also checks that completed tasks are not sent again after a data loss.
import { signalKeyOf } from '#core/runs/workflow/signals/signal.ts';
import type { AdvanceRequest, StoredRun } from '#core/runs/workflow/state/advance.ts';
import { stepMemberOfSlot } from '#core/runs/workflow/state/expanded-map.ts';
import { forEachTaskSlot } from '#core/runs/workflow/state/layout.ts';
import { positionsOf } from '#core/runs/workflow/state/map-instance.ts';
import { isInFlight, slotStateAt, tickMs } from '#core/runs/workflow/state/slots.ts';
import { operatorAffectingFaults, type Aftermath } from '../aftermath.ts';
import type { Findings } from '../findings.ts';
import { checkNothingSentAfterAbort, checkMapParallel } from './check-element-limits.ts';
import type { WorkflowCase } from '../workflow-case.ts';

/** One change of a run, and the state of its world at that time. */
export interface CheckedChange {
  readonly workflow: WorkflowCase;
  readonly request: AdvanceRequest;
  readonly before: StoredRun;
  readonly after: StoredRun;
  readonly nowMs: number;
  readonly latencyMs: number;
  readonly aftermath: Aftermath;
  /** When the engine that makes the change learned that the run is suspended. Undefined if it is not. */
  readonly suspendedAtMs: number | undefined;
}

/** Throws a `Violation` if the change breaks an invariant. */
export function checkChange(change: CheckedChange, findings: Findings): void {
  checkCancelled(change, findings);
  checkParallel(change, findings);
  checkNothingSentAfterAbort(change, findings);
  checkMapParallel(change, findings);
  checkSuspended(change, findings);
  checkDeadline(change, findings);
  checkDoneNotResent(change, findings);
  checkSignalsCount(change, findings);
}

/** A wait ends by its signal if the store has accepted one, and never succeeds without one. */
function checkSignalsCount({ workflow: { plan }, request, before, after }: CheckedChange, findings: Findings): void {
  for (const { at, slot, keep = '' } of plan.hasWaits === true ? request.records : []) {
    const member = stepMemberOfSlot(after.maps, at);
    if (plan.steps[member.step]?.kind !== 'Wait' || slot.state === 'Scheduled' || slot.state === 'PassedOver') continue;
    const hasSignal =
      before.signals?.has(signalKeyOf({ ...member, positions: positionsOf(plan, after.maps, member) })) === true;
    const why = (): string =>
      `wait ${member.step}/${member.member} ended as ${slot.state} ${hasSignal ? 'despite its' : 'without a'} signal`;
    findings.assert('P2', hasSignal !== keep.includes('WaitLimitExceeded'), why);
  }
}

function checkDoneNotResent(
  { workflow: { doneBeforeLoss, retryFailed, wasRestoredAmongLeaders }, request }: CheckedChange,
  findings: Findings,
): void {
  if (doneBeforeLoss.size === 0) return;
  const again = request.publishes.find(({ at }) => doneBeforeLoss.has(at));
  findings.assert(
    'P33',
    again === undefined,
    () => `step ${again?.at} was sent again, though status showed that it had succeeded`,
    {
      NewRound: retryFailed > 0,
      RestoredTwice: wasRestoredAmongLeaders,
    },
  );
}

function checkCancelled({ request, before }: CheckedChange, findings: Findings): void {
  if (before.head.cancelled === '') return;
  const isAllowed = request.publishes.every(({ isCleanUp }) => isCleanUp);
  findings.assert('P6', isAllowed, () => 'a task was sent after the cancel was recorded');
}

function checkParallel({ workflow, after }: CheckedChange, findings: Findings): void {
  const { maxParallel } = workflow.canvas;
  if (maxParallel === undefined) return;
  let inFlight = 0;
  forEachTaskSlot(workflow.plan, after.maps, ({ role }, _member, at) => {
    if (role === 'Member' && isInFlight(slotStateAt(after.slots, at))) inFlight += 1;
  });
  findings.assert(
    'P16',
    inFlight <= maxParallel,
    () => `${inFlight} tasks are in flight, and maxParallel is ${maxParallel}`,
  );
}

/**
 * A cancel overrides `suspend`. A change that was decided just before the engine learned of the suspension may still
 * arrive.
 */
function checkSuspended({ request, before, suspendedAtMs, nowMs, latencyMs }: CheckedChange, findings: Findings): void {
  if (suspendedAtMs === undefined || before.head.cancelled !== '') return;
  const afterMs = nowMs - suspendedAtMs;
  const isAllowed = request.publishes.length === 0 || nowMs <= suspendedAtMs + 2 * latencyMs;
  findings.assert('P17', isAllowed, () => `a task was sent ${afterMs.toFixed(1)} ms after the run was suspended`);
}

function checkDeadline(
  { workflow, request, before, nowMs, latencyMs, aftermath }: CheckedChange,
  findings: Findings,
): void {
  // The simulated user removes the deadline when it requests another round.
  if (workflow.deadlineMs === undefined || findings.excuses('P15', { NewRound: before.head.round > 0 })) return;
  const lateMs = nowMs - (workflow.virtualMsOf(before.head.begunAtMs) + workflow.deadlineMs);
  if (request.cancel === 'DeadlineExceeded')
    findings.assert(
      'P15',
      -lateMs <= tickMs + latencyMs,
      () => `the deadline struck ${(-lateMs).toFixed(1)} ms too early`,
    );
  if (before.head.cancelled !== '' || request.publishes.every(({ isCleanUp }) => isCleanUp)) return;
  const why = (): string => `a task was sent ${lateMs.toFixed(1)} ms after the deadline`;
  findings.assert('P32', lateMs <= 100 + 20 * latencyMs, why, {
    LateAfterFault: aftermath.isActive(operatorAffectingFaults),
  });
}
