// Finds the results that a large map deletes as soon as the next task of their chain has succeeded. Otherwise Redis
// would hold every result of every stage twice until the run ends. Smaller maps keep them for inspection.
import { limits } from '#core/base/limits.ts';
import { itemMapOf, namedValuesOf, type Plan, type PlanStep } from '#core/runs/canvas/plan.ts';
import { stepMemberOfSlot } from './expanded-map.ts';
import { mapInstanceAt } from './map-instance.ts';
import type { RunState } from './run-state.ts';
import { runsOnce } from './runs-once.ts';
import { slotStateAt } from './slots.ts';
import { retainedLengthOf } from './unfetched-texts.ts';

/** Deleting a shorter result frees little, and a reference to a large value is shorter. */
const minLength = 1024;

/** The state slot of the result to delete when the task in the slot `at` has succeeded. Undefined if there is none. */
export function resultConsumedBy(plan: Plan, { maps, kept }: RunState, at: number): number | undefined {
  if (maps.size === 0 || consumersOf(plan).size === 0) return undefined;
  const { step, member } = stepMemberOfSlot(maps, at);
  const producer = consumersOf(plan).get(step);
  if (producer === undefined) return undefined;
  const slot = at - step + producer.index;
  const length = retainedLengthOf(kept.get(slot));
  if (length < minLength) return undefined;
  const { count = 0, stride = 0 } = mapInstanceAt(plan, maps, { step: producer.map, member }) ?? {};
  return length * count * stride > limits.consumedResultBytes ? slot : undefined;
}

/** Whether the result in a state slot may have been deleted in this way. */
export function mayBeConsumed(plan: Plan, { maps, slots }: Pick<RunState, 'maps' | 'slots'>, at: number): boolean {
  if (consumersOf(plan).size === 0) return false;
  const { step } = stepMemberOfSlot(maps, at);
  return consumersOf(plan)
    .entries()
    .some(([consumer, { index }]) => index === step && slotStateAt(slots, at - step + consumer) === 'Succeeded');
}

const memo = new WeakMap<Plan, ReadonlyMap<number, PlanStep>>();

/** For each task that alone uses the result of the task before it, that task. Clients can read all of a sent canvas. */
function consumersOf(plan: Plan): ReadonlyMap<number, PlanStep> {
  return memo.getOrInsertComputed(plan, () => (plan.sent === undefined ? findConsumers(plan) : new Map()));
}

function findConsumers(plan: Plan): ReadonlyMap<number, PlanStep> {
  const referred = new Set(
    plan.steps.flatMap((step) => [
      ...namedValuesOf(step).map((named) => named.step),
      ...(step.when?.steps.values() ?? []),
    ]),
  );
  // A result that is lost after all must be computed again.
  const isDeletable = (step: PlanStep): boolean =>
    step.links.length === 0 && !referred.has(step.index) && !runsOnce(step);
  const consumers = new Map<number, PlanStep>();
  for (const chain of plan.steps) {
    if (chain.kind !== 'Chain' || itemMapOf(plan, chain) === undefined) continue;
    for (const [nth, consumer] of chain.members.entries()) {
      const producer = plan.steps[chain.members[nth - 1] ?? -1];
      if (isUncachedTask(plan.steps[consumer]) && isUncachedTask(producer) && isDeletable(producer))
        consumers.set(consumer, producer);
    }
  }
  return consumers;
}

function isUncachedTask(step: PlanStep | undefined): step is PlanStep {
  return step?.kind === 'Task' && step.cache === undefined;
}
