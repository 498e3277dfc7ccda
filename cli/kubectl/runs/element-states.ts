// Computes the state of every element of a run's canvas (tasks, chains, groups, chords and maps) from the Workflow's
// status and the tasks that the data API lists. `kubectl arpeggio get` and `watch` draw their tree from it.
import { shorten } from '#core/base/truncate.ts';
import type { WorkflowTaskFields } from '#core/resources/queue-contents/workflow-task.ts';
import type { StepFailure, StepStatus, WorkflowStatus } from '#core/resources/workflow/workflow-status.ts';
import type { GraphElement } from '#core/runs/canvas/graph-element.ts';
import { formatStageCounts, shownStagesOf } from '#core/runs/workflow/status/describe-stage.ts';

/** The observed state of one element of a canvas. */
export interface ObservedElement extends Partial<Omit<StepStatus, 'id' | 'path' | 'name' | 'task' | 'state'>> {
  readonly state: string;
  /** The error type and message, if the task failed. */
  readonly error?: string;
  /** The time from the start of the element's first task to the end of its last one, or until now. */
  readonly spentMs?: number;
  /** For a step within `each`: how many of its items are in each state. */
  readonly counts?: string;
  /** The images that its tasks ran. */
  readonly image?: string;
  /** Replaces the explanation of the state. */
  readonly note?: string;
}
export type ObservedElements = ReadonlyMap<string, ObservedElement>;

export interface ObservedRun {
  readonly graph: GraphElement;
  readonly status: WorkflowStatus;
  /** From the data API. Empty if it is not installed or denies access. */
  readonly tasks: readonly WorkflowTaskFields[];
  readonly nowMs: number;
  /** Whether `tasks` lacks some. Default: no. */
  readonly isPartial?: boolean;
}

/**
 * Returns the state of each element, by its path. The status lists up to a hundred tasks. The state of a composite
 * element is derived from its children.
 */
export function elementStates({ graph, status, tasks, nowMs, isPartial }: ObservedRun): ObservedElements {
  const byPath = mergeTasks(tasks, nowMs, isPartial);
  const { steps = [], handlers = [], failures = [] } = status;
  for (const row of [...steps, ...handlers]) byPath.set(row.path, { ...byPath.get(row.path), ...row });
  steps.forEach((row) => recordMapTime(byPath, row, tasks));
  recordStages(byPath, status);
  for (const failure of failures) recordFailure(byPath, withItem(failure, tasks));
  for (const { type, ...handler } of handlers) if (type !== undefined) recordFailure(byPath, { ...handler, type });
  derive(graph, byPath, status.state === 'Succeeded' ? 'Succeeded' : undefined, isPartial);
  return byPath;
}

/** The time of a step within `each` is known only if all tasks were read. */
function mergeTasks(tasks: ObservedRun['tasks'], nowMs: number, isPartial = false): Map<string, ObservedElement> {
  const byPath = new Map<string, ObservedElement>();
  for (const [path, members] of Map.groupBy(tasks, (task) => task.path)) {
    const merged = mergeMembers(members, nowMs);
    byPath.set(path, isPartial && path.includes('.map.each') ? { state: merged.state } : merged);
  }
  return byPath;
}

function recordStages(byPath: Map<string, ObservedElement>, status: WorkflowStatus): void {
  for (const [path, stage] of shownStagesOf(status)) {
    const known = { ...byPath.get(path), state: stage.state, counts: formatStageCounts(stage) };
    // The counts of an inner map over one task include its failed and cancelled items.
    const { failed: _failed, cancelled: _cancelled, ...withoutRepeats } = known;
    byPath.set(
      path,
      stage.counts.some(({ name }) => name === 'failed' || name === 'cancelled') ? withoutRepeats : known,
    );
  }
}

const maxValueLength = 40;

/** The error of a map's task begins with its item, whose value only the data API has. */
function withItem(failure: StepFailure, tasks: readonly WorkflowTaskFields[]): StepFailure {
  const { path, item, itemPath = [item], items = 1, taskId, type } = failure;
  if (item === undefined || taskId === undefined) return failure;
  const value = tasks.find((task) => task.taskId === taskId)?.failedItems?.[0]?.value;
  const shownValue = value === undefined ? '' : ` (${shorten(value, maxValueLength)})`;
  const which = `item ${itemPath.join('.')}${shownValue}${items > 1 ? ` and ${items - 1} more` : ''}`;
  return { ...failure, path: path.replace(/\.map$/, ''), type: `${which}: ${type}` };
}

/** A map of one task is one element of the tree. Its time is known only if all its members are listed. */
function recordMapTime(
  byPath: Map<string, ObservedElement>,
  { path, progress }: StepStatus,
  tasks: readonly WorkflowTaskFields[],
): void {
  const memberPath = `${path}.map`;
  const spentMs = byPath.get(memberPath)?.spentMs;
  const known = byPath.get(path);
  if (spentMs === undefined || known === undefined) return;
  const listed = tasks.filter((task) => task.path === memberPath).length;
  if (progress?.endsWith(`/${listed}`) === true) byPath.set(path, { ...known, spentMs });
}

function recordFailure(
  byPath: Map<string, ObservedElement>,
  { path, type, message }: Pick<StepFailure, 'path' | 'type' | 'message'>,
): void {
  const known = byPath.get(path) ?? { state: 'Failed' };
  if (known.error !== undefined) return;
  byPath.set(path, { ...known, error: message === undefined ? type : `${type}: ${message}` });
}

/** Merges the members of a map, which share a path, into one state. */
function mergeMembers(members: readonly WorkflowTaskFields[], nowMs: number): ObservedElement {
  const spentMs = spentMsOf(members, nowMs);
  const [first] = members;
  const [taskId, worker] = members.length === 1 ? [first?.taskId, first?.worker] : [];
  return {
    state: combineStates(members.map(({ state }) => state)),
    ...(spentMs >= 0 ? { spentMs } : {}),
    ...(taskId === undefined ? {} : { taskId }),
    ...(worker === undefined ? {} : { worker }),
  };
}

/** Negative if unknown. The attempt's own end is preferred: a repeated one may begin after its step has ended. */
function spentMsOf(members: readonly WorkflowTaskFields[], nowMs: number): number {
  const begun = members.flatMap(({ startedAt }) => (startedAt === undefined ? [] : [Date.parse(startedAt)]));
  const ended = members.flatMap(({ dueAt, startedAt, finishedAt, runSeconds }) => {
    if (startedAt !== undefined && runSeconds !== undefined) return Date.parse(startedAt) + runSeconds * 1_000;
    if (finishedAt !== undefined) return Date.parse(finishedAt);
    return (dueAt ?? startedAt) === undefined ? [] : nowMs;
  });
  return Math.max(...ended) - Math.min(...begun);
}

export const handlerRoles: ReadonlySet<string> = new Set(['link', 'linkError', 'finally']);

/** Gives each element that has no status row the combined state of its children. */
function derive(
  element: GraphElement,
  byPath: Map<string, ObservedElement>,
  defaultState: string | undefined,
  isPartial = false,
): string | undefined {
  const below = element.children.flatMap((child) => {
    const isHandler = handlerRoles.has(child.role);
    const state = derive(
      child,
      byPath,
      isHandler ? undefined : defaultStateWithin(byPath.get(element.path), defaultState),
      isPartial,
    );
    return isHandler ? [] : [countedAs(state, element, child)];
  });
  const known = byPath.get(element.path)?.state;
  if (known !== undefined) return known;
  const states = below.filter((state) => state !== undefined);
  const state = states.length === 0 ? defaultState : combineStates(states);
  // One child can show that an element runs or has failed, but any other state needs them all.
  if (state === undefined || (isPartial && states.length < below.length && !statePrecedence.includes(state)))
    return undefined;
  byPath.set(element.path, { state });
  return state;
}

/** Returns the default state for children that have no status row. */
function defaultStateWithin(parent: ObservedElement | undefined, defaultState: string | undefined): string | undefined {
  if (parent === undefined) return defaultState;
  return parent.state === 'Skipped' || parent.state === 'PassedOver' || hadNoMembers(parent) ? 'Skipped' : defaultState;
}

/** Whether this is a map that succeeded with no items. */
export function hadNoMembers({ state, progress }: ObservedElement): boolean {
  return state === 'Succeeded' && progress === '0/0';
}

/**
 * Counts a failed member as succeeded if the element has `maxFailures`. Once the element aborts, it has its own entry
 * among the failures.
 */
function countedAs(
  state: string | undefined,
  { hasMaxFailures }: GraphElement,
  { role }: GraphElement,
): string | undefined {
  return hasMaxFailures === true && role !== 'body' && (state === 'Failed' || state === 'Continued')
    ? 'Succeeded'
    : state;
}

/** In order of precedence: if any member has one of these states, the first match is the combined state. */
const statePrecedence = [
  'Failed',
  'Lost',
  'Cancelled',
  'Running',
  'Retrying',
  'Queued',
  'Scheduled',
  'Held',
  'WaitingForSignal',
];
const successStates: ReadonlySet<string> = new Set(['Succeeded', 'Continued', 'PassedOver']);

export function combineStates(states: readonly string[]): string {
  const found = statePrecedence.find((state) => states.includes(state));
  if (found !== undefined) return found;
  if (states.every((state) => state === states[0])) return states[0] ?? 'Waiting';
  if (states.every((state) => successStates.has(state))) return 'Succeeded';
  // The others were skipped, as the steps after a tolerated failure are.
  if (!states.includes('Waiting')) return states.includes('Succeeded') ? 'Succeeded' : 'Continued';
  return states.some((state) => successStates.has(state)) ? 'Running' : 'Waiting';
}
