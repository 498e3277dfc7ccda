// Checks the limits on the elements of a canvas: nothing is sent after `maxFailures` has aborted an element, a map
// stays within its `maxParallel`, and a batch returns one result for each item.
import type { Plan } from '#core/runs/canvas/plan.ts';
import type { AdvanceRequest, StoredRun } from '#core/runs/workflow/state/advance.ts';
import { mapInstancesOf, type MapInstance } from '#core/runs/workflow/state/map-instance.ts';
import { hasAborted } from '#core/runs/workflow/state/aborted.ts';
import { forEachTaskSlot, slotOf } from '#core/runs/workflow/state/layout.ts';
import { stepMemberOfSlot } from '#core/runs/workflow/state/expanded-map.ts';
import { isInFlight, slotStateAt, type SlotState } from '#core/runs/workflow/state/slots.ts';
import type { EndedRun } from '../ended-runs/ended-run.ts';
import type { Reference } from '../reference/expectation.ts';
import type { Findings } from '../findings.ts';
import type { WorkflowCase } from '../workflow-case.ts';

interface RunChange {
  readonly workflow: WorkflowCase;
  readonly request: AdvanceRequest;
  readonly after: StoredRun;
}

/** P6: nothing is sent within an element that has aborted, not even by the change that records the abort. */
export function checkNothingSentAfterAbort(
  { workflow: { plan }, request, after }: RunChange,
  findings: Findings,
): void {
  if (plan.hasFailureLimits !== true) return;
  for (const { at, isCleanUp } of request.publishes) {
    const { step, member } = stepMemberOfSlot(after.maps, at);
    for (let { parent } = plan.steps[step]!; parent !== -1 && !isCleanUp; { parent } = plan.steps[parent]!) {
      const isAllowed = !hasAborted(after.slots, slotOf(plan, after.maps, parent, member));
      findings.assert('P6', isAllowed, () => `${step}/${member} was sent though an element around it had given up`);
    }
  }
}

/** P16: no more members of a map have a task in flight than its `maxParallel` allows. */
export function checkMapParallel({ workflow, after }: RunChange, findings: Findings): void {
  const { plan, elements, restored } = workflow;
  for (const [index, element] of elements.entries()) {
    if (element.kind !== 'map' || element.maxParallel === undefined) continue;
    for (const map of mapInstancesOf(plan, after.maps, index)) {
      const members = membersWith(isInFlight, map, { plan, run: after });
      // Earlier members that run again take their permits immediately. A later one only continues what it had begun.
      const surplus = members.slice(element.maxParallel);
      const hadBegun = (run: StoredRun): boolean => {
        const begun = membersWith((state) => state === 'Scheduled' || isInFlight(state), map, { plan, run });
        return surplus.every((member) => begun.includes(member));
      };
      const why = (): string =>
        `${members.length} members of step ${index} are in flight, of ${element.maxParallel} at most`;
      findings.assert('P16', surplus.length === 0, why, {
        MembersAgain: surplus.length > 0 && restored.some(hadBegun),
      });
    }
  }
}

/** The members of a map that have a task in a matching state, in order. */
function membersWith(
  matches: (state: SlotState) => boolean,
  { step: index, first, stride, count }: MapInstance,
  { plan, run }: { readonly plan: Plan; readonly run: StoredRun },
): readonly number[] {
  const isWithin = (step: number): boolean => step !== -1 && (step === index || isWithin(plan.steps[step]!.map));
  const members = new Set<number>();
  forEachTaskSlot(plan, run.maps, ({ role, map }, member, at) => {
    const isOwn = role === 'Member' && isWithin(map) && member % stride === first;
    if (isOwn && matches(slotStateAt(run.slots, at))) members.add(member % (stride * count));
  });
  return [...members].sort((one, other) => one - other);
}

/** P4: a batch without one result for each item must not succeed. */
export function checkBatches({ workflow, findings, losses }: EndedRun, { states }: Reference): void {
  for (const [key, state] of states) {
    const element = workflow.elements[Number.parseInt(key, 10)];
    if (element?.kind !== 'task' || (element.batched ?? 'Whole') === 'Whole') continue;
    const why = (): string => `batch ${key} succeeded with a result that is ${element.batched}`;
    // The length of the last batch is not known once the list is lost.
    findings.assert('P4', state !== 'Succeeded', why, { EarlierValues: losses > 0 && element.batched === 'TooLong' });
  }
}
