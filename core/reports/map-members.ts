// Decides which step of a run the table of a map shows, and turns each of its members into the rows of that table.
import { defined } from '#core/base/defined.ts';
import { elements } from '#core/base/json-span.ts';
import { parseJson, type JsonText } from '#core/base/json-text.ts';
import { strictJson } from '#core/base/python-json.ts';
import { functionNameOf } from '#core/base/task-name.ts';
import { enclosingMapsOf, itemMapOf, stepAt, type Plan, type PlanStep, type TaskStep } from '#core/runs/canvas/plan.ts';
import { neutralizeReferences } from '#core/celery/values/large-value.ts';
import { taskPathName } from '#core/queues/contents/workflow-task-name.ts';
import type { MapItemView } from '#core/resources/queue-contents/workflow-task.ts';
import type { RunView } from '#core/runs/workflow/evaluate/run-view.ts';
import { itemPathOf } from '#core/runs/workflow/status/item-path.ts';
import type { InMap } from '#core/runs/workflow/status/member-items.ts';
import { failedWithin } from '#core/runs/workflow/evaluate/failed-member.ts';
import { slotOf } from '#core/runs/workflow/state/layout.ts';
import { positionsOf } from '#core/runs/workflow/state/map-instance.ts';
import { forEachCurrentSlotOf } from '#core/runs/workflow/state/passes.ts';
import type { ComparedValues } from './value-table.ts';

/** The tasks that run for each item of a map, without handlers. */
export function memberStepsOf(plan: Plan): readonly TaskStep[] {
  return plan.steps
    .filter((step) => step.kind === 'Task')
    .filter((step) => step.role === 'Member' && itemMapOf(plan, step) !== undefined);
}

/** A map stands for its last task, because that gives the result of each member. The empty text matches every step. */
export function findMemberStep(plan: Plan, wanted: string): TaskStep | undefined {
  const steps = memberStepsOf(plan);
  const isWanted = (step: PlanStep): boolean => ['', step.name, step.path, taskPathName(step, [])].includes(wanted);
  return (
    steps.findLast((step) => isWanted(step) || [step.task, functionNameOf(step.task)].includes(wanted)) ??
    steps.findLast((step) => enclosingMapsOf(plan, step).some(isWanted))
  );
}

/** A member that has a row in the table, with its state slot. */
export interface TableMember extends InMap {
  readonly at: number;
}

/**
 * Adds the items that failed before they reached an inner map or loop around the step. They have no task of the step,
 * and would be missing from its table. At most `limit` are added, and the members stay in the order of their items.
 */
export function withUnreachedItems(
  view: RunView,
  step: TaskStep,
  tasks: readonly TableMember[],
  limit: number,
): readonly TableMember[] {
  const { plan, state } = view;
  const unreached: TableMember[] = [];
  for (const map of enclosingMapsOf(plan, step))
    forEachCurrentSlotOf(plan, state, map, (_map, member, at) => {
      if (unreached.length < limit && !state.maps.has(at) && failingStepOf(view, { step: map, member }) !== undefined)
        unreached.push({ step: map, member, at });
    });
  if (unreached.length === 0) return tasks;
  return [...tasks, ...unreached]
    .map((each) => ({ each, positions: positionsOf(plan, state.maps, { step: each.step.index, member: each.member }) }))
    .sort((one, other) => one.positions.map((nth, at) => nth - (other.positions[at] ?? nth)).find(Boolean) ?? 0)
    .map(({ each }) => each);
}

/** Names the step that made the item of a member fail. Undefined if it has not failed, or has only one step. */
function failingStepOf(view: RunView, { step, member }: InMap): string | undefined {
  const { plan, state, evaluation } = view;
  const each = itemMapOf(plan, step)?.each;
  if (each === undefined || stepAt(plan, each).kind === 'Task') return undefined;
  const itemState = evaluation.states[slotOf(plan, state.maps, each, member)];
  if (itemState !== 'Failed' && itemState !== 'Continued') return undefined;
  const failed = stepAt(plan, failedWithin(view, { step: each, member }).step);
  return failed.name ?? (failed.kind === 'Task' ? failed.task : failed.path);
}

export interface MemberValues {
  readonly state: string;
  readonly items: readonly MapItemView[];
  /** Undefined if the member has no result, or if it was not read. */
  readonly result: JsonText | undefined;
}

/** A chunk or batch returns a list with an entry for each of its items, and gets a row for each. */
export function rowsOfMember(view: RunView, task: InMap, member: MemberValues): readonly ComparedValues[] {
  const { state, items, result } = member;
  const isList = itemMapOf(view.plan, task.step)?.chunk !== undefined;
  const results = isList ? (elements(result ?? '') ?? []) : [result];
  const { itemPath = [] } = itemPathOf(view, { step: task.step.index, member: task.member });
  const failedIn = state === 'Succeeded' ? undefined : failingStepOf(view, task);
  return items.map(({ index, value }, at) => ({
    label: [...itemPath.slice(0, -1), index].join('.'),
    state,
    ...defined({ failedIn }),
    input: parsedOrUnknown(value as JsonText | undefined),
    result: results.length === items.length ? parsedOrUnknown(results[at]) : undefined,
  }));
}

/** A text that was cut is not JSON, and counts as unknown. */
function parsedOrUnknown(text: JsonText | undefined): unknown {
  try {
    return text === undefined ? undefined : parseJson(strictJson(neutralizeReferences(text)));
  } catch {
    return undefined;
  }
}
