// Computes the `children` of a task's result in a canvas that a Celery client sent. Celery's worker records there the
// results of the tasks that it sends next. Here the engine sends those tasks, so it derives the same structure from the
// plan and the task ids that the client chose.
import { sentMessageOf, stepAt, type Plan, type PlanStep } from '#core/runs/canvas/plan.ts';
import { clientIdOf } from './client-id.ts';

/** A result as Celery stores it among `children`: its id and its parent, and the members if it is a group's. */
type ResultTuple = readonly [readonly [id: string | null, parent: ResultTuple | null], readonly ResultTuple[] | null];

interface MemberContext {
  readonly plan: Plan;
  readonly member: number;
}

/** Limits the chain of parents, because Python parses it recursively. */
const maxParents = 50;

/**
 * Returns the results that Celery's worker would record as children when it starts these elements, or undefined if one
 * of their tasks has no client id. Several callbacks form a group whose id Celery generates, which is null here.
 */
export function childrenOf(plan: Plan, started: readonly number[], member: number): readonly ResultTuple[] | undefined {
  const context = { plan, member };
  const steps = started.map((index) => stepAt(plan, index));
  const [only] = steps;
  if (only !== undefined && steps.length === 1) return allOrNone([firstOf(only, context)]);
  const isGroup = ({ kind }: PlanStep): boolean => kind === 'Group';
  const others = allOrNone(steps.filter((step) => !isGroup(step)).map((step) => resultOf(step, context)));
  const groups = allOrNone(steps.filter(isGroup).map((step) => resultOf(step, context)));
  return others && groups && (others.length === 0 ? groups : [...groups, [[null, null], others]]);
}

/** Returns the id of the result that the client holds for an element, or null if it chose none. */
export function resultIdOf(plan: Plan, index: number, member: number): string | null {
  const step = stepAt(plan, index);
  switch (step.kind) {
    case 'Task':
      return clientIdOf(plan, { step: index, member }) ?? null;
    case 'Chain': {
      const last = step.members.at(-1);
      return last === undefined ? null : resultIdOf(plan, last, member);
    }
    case 'Chord':
      return resultIdOf(plan, step.body, member);
    case 'Group': {
      const [first] = membersOf(step.members.slice(0, 1), { plan, member });
      return first === undefined ? null : groupIdOf(first);
    }
    case 'Map':
      return groupIdOf({ step: stepAt(plan, step.each), context: { plan, member: 0 } });
    default:
      return null;
  }
}

export function isEmptyGroup(step: PlanStep): boolean {
  return step.kind === 'Group' && step.members.length === 0;
}

/** The result of what is sent first: of a chain its first step, and of a chord its header, or its body if that is empty. */
function firstOf(step: PlanStep, context: MemberContext): ResultTuple | undefined {
  const { plan } = context;
  if (step.kind === 'Chord')
    return step.header.length === 0
      ? firstOf(stepAt(plan, step.body), context)
      : groupOf(membersOf(step.header, context), null);
  const first = step.kind === 'Chain' ? step.members.find((index) => !isEmptyGroup(stepAt(plan, index))) : undefined;
  return first === undefined ? resultOf(step, context) : firstOf(stepAt(plan, first), context);
}

function resultOf(step: PlanStep, context: MemberContext, parent: ResultTuple | null = null): ResultTuple | undefined {
  const { plan, member } = context;
  switch (step.kind) {
    case 'Task': {
      const id = clientIdOf(plan, { step: step.index, member });
      return id === undefined ? undefined : [[id, parent], null];
    }
    case 'Chain':
      return lastOf(step.members.slice(-maxParents), context, parent);
    case 'Group':
      return groupOf(membersOf(step.members, context), parent);
    case 'Chord':
      return resultOf(stepAt(plan, step.body), context, groupOf(membersOf(step.header, context), parent) ?? null);
    case 'Map': {
      // A map has client ids only if it is a wide group that was collapsed into a map.
      const each = stepAt(plan, step.each);
      const length = step.over.from === 'Range' ? step.over.stop : 0;
      const members = Array.from({ length }, (_, at) => ({ step: each, context: { plan, member: at } }));
      return groupOf(members, parent);
    }
    default:
      return undefined;
  }
}

function lastOf(steps: readonly number[], context: MemberContext, parent: ResultTuple | null): ResultTuple | undefined {
  let last = parent;
  for (const index of steps) last = resultOf(stepAt(context.plan, index), context, last) ?? null;
  return last ?? undefined;
}

interface Member {
  readonly step: PlanStep;
  readonly context: MemberContext;
}

function membersOf(steps: readonly number[], context: MemberContext): readonly Member[] {
  return steps.map((index) => ({ step: stepAt(context.plan, index), context }));
}

function groupOf(members: readonly Member[], parent: ResultTuple | null): ResultTuple | undefined {
  const results = allOrNone(members.map(({ step, context }) => resultOf(step, context)));
  const [first] = members;
  return results && first && [[groupIdOf(first), parent], results];
}

/** The last task of a member has the id of the group as a header. */
function groupIdOf({ step, context }: Member): string | null {
  const { plan, member } = context;
  const last = step.kind === 'Chain' ? step.members.at(-1) : step.kind === 'Chord' ? step.body : undefined;
  if (last !== undefined) return groupIdOf({ step: stepAt(plan, last), context });
  const text = sentMessageOf(plan, { step: step.index, member })?.headers?.['group'];
  return text?.startsWith('"') === true ? (JSON.parse(text) as string) : null;
}

function allOrNone(results: readonly (ResultTuple | undefined)[]): readonly ResultTuple[] | undefined {
  return results.every((each) => each !== undefined) ? results : undefined;
}
