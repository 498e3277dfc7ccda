// Flattens a canvas that a Celery client sent into a sequence of stages, each one task or one flat group. Only a canvas
// of that shape fits into Celery's own `chain` and `chord` fields, and so can run with workers sending each next step.
import { limits } from '#core/base/limits.ts';
import type { Canvas, Element, TaskElement } from '#core/runs/canvas/element.ts';
import { elementsIn } from '#core/runs/canvas/traverse-elements.ts';

/** A task with its index in the plan of the run. */
export interface PlannedTask {
  readonly index: number;
  readonly task: TaskElement;
}

export interface StageTask extends PlannedTask {
  readonly callbacks: readonly PlannedTask[];
  /** The errbacks that its worker calls. */
  readonly errbacks: readonly TaskElement[];
}

/** One task, or a group of tasks. A group with a next stage is the header of a chord. */
export interface Stage {
  readonly isGroup: boolean;
  readonly tasks: readonly StageTask[];
}

/**
 * The stages of a chain of tasks and flat groups. Undefined for any other canvas.
 *
 * Workers call errbacks only for `arpeggio_celery`, whose callers expect Celery's rules. The errbacks of other senders
 * follow the rules of a Workflow, so the engine calls them.
 */
export function stagesOf({ root, finally: last, sent }: Canvas): readonly Stage[] | undefined {
  const all = elementsIn(root);
  if (last.length > 0 || all.length > limits.workerDrivenSteps || !all.every(hasNoEngineOnlyOptions)) return undefined;
  const hasWorkerErrbacks = sent?.asCelery === true;
  if (hasWorkerErrbacks && !all.every(({ linkError }) => linkError.every(isBareTask))) return undefined;
  const planned = (task: TaskElement): PlannedTask => ({ index: all.indexOf(task), task });
  const parts = partsOf(root, []);
  // An element that occurs twice would get only one index.
  if (parts === undefined || new Set(parts.flatMap(tasksOfPart)).size < parts.flatMap(tasksOfPart).length)
    return undefined;
  if (parts.some(({ isGroup }, at) => isGroup && parts[at + 1]?.isGroup === true)) return undefined;
  return parts.map(({ isGroup, tasks, callbacks }) => ({
    isGroup,
    tasks: tasks.map((task) => ({
      ...planned(task),
      callbacks: [...(task.link as readonly TaskElement[]), ...callbacks].map(planned),
      errbacks: hasWorkerErrbacks ? (task.linkError as readonly TaskElement[]) : [],
    })),
  }));
}

interface Part {
  readonly isGroup: boolean;
  readonly tasks: readonly TaskElement[];
  /** The callbacks of the enclosing elements that end with this part. */
  readonly callbacks: readonly TaskElement[];
}

function tasksOfPart({ tasks, callbacks }: Part): readonly Element[] {
  return [...tasks, ...callbacks, ...tasks.flatMap(({ link }) => link)];
}

function partsOf(element: Element, outer: readonly TaskElement[]): readonly Part[] | undefined {
  if (!element.link.every(isBareTask)) return undefined;
  if (element.kind === 'Task') return [{ isGroup: false, tasks: [element], callbacks: outer }];
  const callbacks = [...element.link, ...outer];
  switch (element.kind) {
    case 'Chain':
      return concatParts(element.members.map((each, at, all) => partsOf(each, at === all.length - 1 ? callbacks : [])));
    case 'Chord':
      return concatParts([groupOf(element.header), partsOf(element.body, callbacks)]);
    case 'Group':
      // Celery has no callback that gets the list of a group's results.
      return callbacks.length > 0 ? undefined : groupOf(element.members);
    default:
      return undefined;
  }
}

function groupOf(members: readonly Element[]): readonly Part[] | undefined {
  const tasks = members.filter((each) => each.kind === 'Task');
  const isFlat = tasks.length === members.length && tasks.every(({ link }) => link.every(isBareTask));
  return isFlat && tasks.length > 0 ? [{ isGroup: true, tasks, callbacks: [] }] : undefined;
}

function concatParts(lists: readonly (readonly Part[] | undefined)[]): readonly Part[] | undefined {
  return lists.length > 0 && lists.every((each) => each !== undefined) ? lists.flat() : undefined;
}

function isBareTask(element: Element): element is TaskElement {
  return element.kind === 'Task' && element.link.length + element.linkError.length === 0;
}

/** Whether the element avoids all options that only the engine implements. */
function hasNoEngineOnlyOptions(element: Element): boolean {
  if (element.kind === 'Map' || (element.when ?? element.dependsOn) !== undefined) return false;
  if (element.kind === 'Task') return (element.cache ?? element.retry) === undefined;
  return (element.kind !== 'Group' && element.kind !== 'Chord') || element.maxFailures === undefined;
}

/** The tasks that workers send, without errbacks. */
export function tasksOfStages(stages: readonly Stage[]): readonly PlannedTask[] {
  return stages.flatMap(({ tasks }) => tasks.flatMap((each) => [each, ...each.callbacks]));
}
