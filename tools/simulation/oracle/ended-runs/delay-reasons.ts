// Finds the legitimate reasons for which the operator may have sent a task late, such as `maxParallel`, `suspend` or a
// full queue. The timing checker uses them as allowances for invariant P32.
import { memberSlotOf } from '#core/runs/workflow/state/layout.ts';
import type { Allowed } from '../allowances.ts';
import type { EndedRun } from './ended-run.ts';
import { baseBackpressureLimit } from '../runs/backpressure-limit.ts';
import { attemptKey, type SentMessage, type WorkflowCase } from '../workflow-case.ts';
import { cacheMsOf, mayWaitFor } from './check-cache.ts';

/** The minimum time between two writes of a status. */
const statusIntervalMs = 1_000;

/** A reason counts only if it lasted until `withinMs` before the message was sent. */
export function delayAllowancesOf(ended: EndedRun, sent: SentMessage, withinMs: number, dueMs: number): Allowed<'P32'> {
  const { workflow, cases, queuesKnownAtMs } = ended;
  const sinceMs = sent.atMs - withinMs;
  // Permits that were granted at the same time count, although their messages arrive a little later.
  const inFlight = (of: WorkflowCase): readonly SentMessage[] =>
    of.sent.filter((each) => each !== sent && each.atMs <= sent.atMs + withinMs && endMsOf(of, each) >= sinceMs);
  return {
    QueueUnknown: queuesKnownAtMs >= sinceMs,
    Suspended: workflow.resumedAtMs >= sinceMs,
    MaxParallel: inFlight(workflow).length >= (workflow.canvas.maxParallel ?? Infinity),
    QueueFull: cases.flatMap(inFlight).filter(({ queue }) => queue === sent.queue).length >= baseBackpressureLimit(1),
    BatchesNoted:
      isOfCachedItems(workflow, sent) && Math.max(dueMs, workflow.resumedAtMs) + statusIntervalMs >= sinceMs,
    SameCall: cases.some((of) => inFlight(of).some((other) => mayWaitFor([workflow, sent], [of, other]))),
  };
}

function isOfCachedItems(workflow: WorkflowCase, { step }: SentMessage): boolean {
  const { steps } = workflow.plan;
  return !workflow.noCache && cacheMsOf(workflow, step) !== undefined && 'chunk' in (steps[steps[step]!.map] ?? {});
}

/** When a message released its permit. Infinity if the record does not say. */
function endMsOf(workflow: WorkflowCase, sent: SentMessage): number {
  const { plan, stored, again, endedAtMs, isDeleted, deletedAtMs } = workflow;
  const at = (stored && memberSlotOf(plan, stored.maps, sent)) ?? -1;
  const endMs = again.get(attemptKey(sent.round, at, sent.attempt + 1))?.atMs ?? endedAtMs.get(at) ?? -Infinity;
  if (endMs >= sent.atMs) return endMs;
  return isDeleted ? deletedAtMs : Infinity;
}
