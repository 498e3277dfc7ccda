// Computes Celery's `parent_id` and `root_id` for the tasks of a canvas that a Celery client sent. In Celery each
// worker sends the next task, whereas here the engine does, so it derives which task would have been the sender.
import { isHandler, membersOf } from '#core/runs/canvas/members.ts';
import { sentMessageOf, stepAt, type MapStep, type Plan, type PlanStep } from '#core/runs/canvas/plan.ts';
import type { RunView } from '../evaluate/run-view.ts';
import { membersAt } from '../state/map-instance.ts';
import { stepMemberOfSlot, type StepMember } from '../state/expanded-map.ts';
import { slotOf } from '../state/layout.ts';
import { hasEnded, slotStateAt, ticksAt } from '../state/slots.ts';

type View = Pick<RunView, 'plan' | 'state'>;

/**
 * Returns the task whose worker would have sent this one in Celery. For the body of a chord, that is the header task
 * that ended last. Returns undefined for the tasks that the client would have sent.
 */
export function senderOf(view: View, { step, member }: StepMember): StepMember | undefined {
  const { plan } = view;
  for (let inner = stepAt(plan, step); inner.parent !== -1; inner = stepAt(plan, inner.parent)) {
    const outer = stepAt(plan, inner.parent);
    const found = isHandler(plan, inner) ? lastOf(view, outer, member) : lastBefore(view, { outer, inner }, member);
    if (found !== undefined) return found;
  }
  return undefined;
}

interface Nesting {
  readonly outer: PlanStep;
  readonly inner: PlanStep;
}

function lastBefore(view: View, { outer, inner }: Nesting, member: number): StepMember | undefined {
  if (inner.dependsOn !== undefined) return latestOf(view, inner.dependsOn, member);
  if (outer.kind === 'Chord' && outer.body === inner.index) return latestOf(view, outer.header, member);
  if (outer.kind !== 'Chain') return undefined;
  return lastInOrder(view, outer.members.slice(0, outer.members.indexOf(inner.index)), member);
}

/** The task of an element that ended last. Undefined if none of them has ended. */
function lastOf(view: View, step: PlanStep, member: number): StepMember | undefined {
  switch (step.kind) {
    case 'Task': {
      // `member` may be that of an inner map.
      const slot = slotAt(view, { step: step.index, member });
      return hasEnded(slotStateAt(view.state.slots, slot)) ? stepMemberOfSlot(view.state.maps, slot) : undefined;
    }
    case 'Chain':
      return lastInOrder(view, step.members, member);
    case 'Chord':
      return lastOf(view, stepAt(view.plan, step.body), member) ?? latestOf(view, step.header, member);
    case 'Group':
      return latestOf(view, step.members, member);
    case 'Map':
      return latestItemOf(view, step, member);
    default:
      return undefined;
  }
}

function latestItemOf(view: View, { index, each }: MapStep, member: number): StepMember | undefined {
  const { count, at } = membersAt(view.plan, view.state.maps, { step: index, member });
  return latest(view, { length: count }, (nth) => lastOf(view, stepAt(view.plan, each), at(nth).member));
}

function lastInOrder(view: View, steps: readonly number[], member: number): StepMember | undefined {
  for (const step of steps.toReversed()) {
    const found = lastOf(view, stepAt(view.plan, step), member);
    if (found !== undefined) return found;
  }
  return undefined;
}

function latestOf(view: View, steps: readonly number[], member: number): StepMember | undefined {
  return latest(view, steps, (at) => lastOf(view, stepAt(view.plan, steps[at] ?? 0), member));
}

/**
 * Maximum number of members at the end of a wide header that are compared, because each task of a wide body repeats the
 * search.
 */
const maxCompared = 32;

function latest(
  view: View,
  { length }: { readonly length: number },
  lastAt: (index: number) => StepMember | undefined,
): StepMember | undefined {
  const ticksOf = (at: StepMember): number => ticksAt(view.state.slots, slotAt(view, at));
  let found: StepMember | undefined;
  for (let index = Math.max(0, length - maxCompared); index < length; index += 1) {
    const each = lastAt(index);
    if (each !== undefined && (found === undefined || ticksOf(each) >= ticksOf(found))) found = each;
  }
  return found;
}

function slotAt({ plan, state }: View, { step, member }: StepMember): number {
  return slotOf(plan, state.maps, step, member);
}

/** The task that the client would have sent first. Undefined for a canvas without tasks at its beginning. */
function firstTaskOf(plan: Plan, step: PlanStep): PlanStep | undefined {
  if (step.kind === 'Task') return step;
  for (const index of membersOf(step)) {
    const found = firstTaskOf(plan, stepAt(plan, index));
    if (found !== undefined) return found;
  }
  return undefined;
}

const rootIds = new WeakMap<Plan, string | undefined>();

/**
 * Returns Celery's `root_id` for a task of a sent canvas, or undefined if the client gave no id from which it follows.
 */
export function sentRootIdOf(view: View, at: StepMember): string | undefined {
  const { plan } = view;
  if (!rootIds.has(plan)) rootIds.set(plan, rootOfCanvas(plan));
  const root = rootIds.get(plan);
  for (let each = at; ;) {
    const own = sentMessageOf(plan, each)?.rootId;
    if (own === undefined || own === root) return root;
    // A Celery worker passes its own root id to the tasks that it sends, whatever their options say.
    const sender = senderOf(view, each);
    if (sender === undefined) return own;
    each = sender;
  }
}

function rootOfCanvas(plan: Plan): string | undefined {
  const first = firstTaskOf(plan, stepAt(plan, 0));
  const sent = first === undefined ? undefined : sentMessageOf(plan, { step: first.index, member: 0 });
  return sent?.rootId ?? plan.sent?.rootId ?? sent?.id;
}
