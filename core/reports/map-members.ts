// Decides which step of a run the table of a map shows, and turns each of its members into the rows of that table.
import { elements } from '#core/base/json-span.ts';
import { parseJson, type JsonText } from '#core/base/json-text.ts';
import { strictJson } from '#core/base/python-json.ts';
import { functionNameOf } from '#core/base/task-name.ts';
import { enclosingMapsOf, itemMapOf, type Plan, type PlanStep, type TaskStep } from '#core/runs/canvas/plan.ts';
import { neutralizeReferences } from '#core/celery/values/large-value.ts';
import { taskPathName } from '#core/queues/contents/workflow-task-name.ts';
import type { MapItemView } from '#core/resources/queue-contents/workflow-task.ts';
import type { RunView } from '#core/runs/workflow/evaluate/run-view.ts';
import { itemPathOf } from '#core/runs/workflow/status/item-path.ts';
import type { TaskSlot } from '#core/runs/workflow/status/step-rows.ts';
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

export interface MemberValues {
  readonly state: string;
  readonly items: readonly MapItemView[];
  /** Undefined if the member has no result, or if it was not read. */
  readonly result: JsonText | undefined;
}

/** A chunk or batch returns a list with an entry for each of its items, and gets a row for each. */
export function rowsOfMember(view: RunView, task: TaskSlot, member: MemberValues): readonly ComparedValues[] {
  const { state, items, result } = member;
  const isList = itemMapOf(view.plan, task.step)?.chunk !== undefined;
  const results = isList ? (elements(result ?? '') ?? []) : [result];
  const { itemPath = [] } = itemPathOf(view, { step: task.step.index, member: task.member });
  return items.map(({ index, value }, at) => ({
    label: [...itemPath.slice(0, -1), index].join('.'),
    state,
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
