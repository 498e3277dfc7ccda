// A Workflow for a canvas that a Celery client sent holds the canvas twice: as stored text, which runs, and as a spec,
// which people read. This file decodes the text and verifies that the spec really describes it, so that a Workflow
// cannot run something other than it shows.
import { defined } from '#core/base/defined.ts';
import { fail, ok, type Result } from '#core/base/result.ts';
import type { BodyCall } from '#core/runs/canvas/sent-options.ts';
import type { Canvas, Element, TaskElement } from '#core/runs/canvas/element.ts';
import { elementsIn, tasksIn, withTasks } from '#core/runs/canvas/traverse-elements.ts';
import { decodeSentCanvas } from '#core/runs/canvas/sent-canvas-codec.ts';
import { runFields, type WorkflowSpec } from '#core/resources/workflow/workflow.ts';
import { redactHiddenSteps } from './hidden-arguments.ts';
import { stepsToSpec, type ShowValue } from './canvas-to-spec.ts';
import { isSameInSpec, specValuesWithinBudget } from './spec-value.ts';

/** Returns the stored canvas if it matches the spec. The error is a clause such as "is damaged". */
export function decodeCanvasMatchingSpec(spec: WorkflowSpec, text: string): Result<Canvas, string> {
  const decoded = decodeSentCanvas(text);
  if (!decoded.ok) return decoded;
  if (![decoded.value.root, ...decoded.value.finally].every(hasAllMembers)) return fail('is damaged');
  const visible = redactHiddenSteps(decoded.value);
  const steps = Object.entries(spec).filter(([key]) => key === 'finally' || !Object.hasOwn(runFields, key));
  const isShownBy = (show: ShowValue): boolean => isSameInSpec(stepsToSpec(visible, show), Object.fromEntries(steps));
  const { show, isFull } = specValuesWithinBudget();
  const isShown = isShownBy(undefined) || (isShownBy(show) && !isFull());
  return isShown ? ok(decoded.value) : fail('contains tasks or arguments that differ from the rest of the spec');
}

/** Whether each per-member list of a collapsed group has one entry per member, and no other task has such lists. */
function hasAllMembers(root: Element): boolean {
  const counts = new Map<TaskElement, number>();
  for (const map of elementsIn(root)) {
    if (map.kind !== 'Map') continue;
    if ((map.isFolded === true) !== (map.over.from === 'Range')) return false;
    if (map.over.from === 'Range') for (const task of tasksIn(map.each)) counts.set(task, map.over.stop);
  }
  return tasksIn(root).every((task) => {
    const { headers = {}, ...lists } = task.byMember ?? {};
    return [...Object.values(lists), ...Object.values(headers)].every(({ length }) => length === counts.get(task));
  });
}

/**
 * Copies a canvas for a run that no client waits for. The client ids stay with the original, whose results they
 * identify.
 */
export function copyCanvasWithoutClientIds({ root, finally: last, sent }: Canvas, id: string): Canvas {
  const withoutIds = withTasks(root, ({ sent: taskMessage, byMember, ...task }) => {
    const { id: _, ...message } = taskMessage ?? {};
    const { ids: __, ...lists } = byMember ?? {};
    const inPlaceOf = message.inPlaceOf && withoutId(message.inPlaceOf);
    return {
      ...task,
      ...defined({ sent: taskMessage && { ...message, ...defined({ inPlaceOf }) }, byMember: byMember && lists }),
    };
  });
  return { root: withoutIds, finally: last, sent: { ...sent, id } };
}

function withoutId({ id: _, ...call }: BodyCall): BodyCall {
  return call;
}
