// Derives the state and task counts of every element in a run's graph from the Workflow's status. Status lists only
// tasks and maps, and a limited number of them, so chains, groups and chords are computed from their members.
import { limits } from '#core/base/limits.ts';
import type { GraphElement, GraphRole } from '#core/runs/canvas/graph-element.ts';
import type { StepStatus, WorkflowStatus } from '#core/resources/workflow/workflow-status.ts';
import { shownStagesOf, type ShownStage } from '#core/runs/workflow/status/describe-stage.ts';
import { formatCount, type ProgressCounts } from '../../text/counts.ts';
import { hasEnded } from '../../text/state-styles.ts';

/** The state of a graph element. Anything but a single task also has the counts of its tasks. */
export interface ElementStatus {
  readonly state: string;
  readonly counts?: ProgressCounts;
  readonly row?: StepStatus;
  /** For a step within `each`. Absent if its counts are not known. */
  readonly stage?: ShownStage;
}

interface Tally extends ProgressCounts {
  readonly cancelled: number;
  /** Tasks and entire maps that were cancelled. An aborted map has cancelled members, but counts as failed. */
  readonly cancelledLeaves: number;
  readonly skipped: number;
  /** Failures that `maxFailures` or `onFailure` tolerates. */
  readonly allowed: number;
  /** Tasks that status does not list, because the Workflow has too many. */
  readonly unlisted: number;
}

const empty: Tally = {
  done: 0,
  total: 0,
  running: 0,
  failed: 0,
  cancelled: 0,
  cancelledLeaves: 0,
  skipped: 0,
  allowed: 0,
  unlisted: 0,
};
const notStartedStates: ReadonlySet<string> = new Set(['Waiting', 'Skipped', 'PassedOver']);
const skippedStates: ReadonlySet<string> = new Set(['Skipped', 'PassedOver']);
const failedStates: ReadonlySet<string> = new Set(['Failed', 'Lost', 'Continued']);
const finishedStates: ReadonlySet<string> = new Set(['Succeeded', 'Failed', 'Lost', 'Continued', 'Cancelled']);
const activeStates: ReadonlySet<string> = new Set(['Running', 'Retrying', 'Queued', 'WaitingForSignal']);
const handlerRoles: ReadonlySet<string> = new Set(['link', 'linkError', 'finally']);

/**
 * The status of every element, keyed by path. The Workflow's status lists up to a hundred tasks, failed and running
 * ones first, and only counts the others. Those counts are exact for a group that contains all the unlisted tasks.
 */
export function elementStatusesOf(root: GraphElement, status: WorkflowStatus): ReadonlyMap<string, ElementStatus> {
  const rows = new Map<string, StepStatus>();
  // A map or wait with `retry` has two rows, of which the first has its pass.
  for (const row of status.steps ?? []) rows.set(row.path, { ...rows.get(row.path), ...row });
  const handlerState = handlerStates(status);
  const tallies = new Map<string, Tally>();
  const abortedPaths = new Set(
    status.failures?.filter(({ type }) => type === 'TooManyFailures').map(({ path }) => path),
  );
  const rootTally = tally(root, { rows, abortedPaths }, tallies);
  const rest = {
    unlisted: rootTally.unlisted,
    done: clampCount((status.done ?? 0) - rootTally.done, rootTally.unlisted),
    failed: clampCount((status.failed ?? 0) - rootTally.failed, rootTally.unlisted),
    running: clampCount((status.running ?? 0) - rootTally.running, rootTally.unlisted),
  };
  const statuses = new Map<string, ElementStatus>();
  const context = { rows, tallies, rest };
  const stages = shownStagesOf(status, formatCount);
  const visit = (element: GraphElement, parentState: string): void => {
    if (handlerRoles.has(element.role)) recordHandlerStatus(element, handlerState, statuses);
    else {
      const stage = stages.get(element.path);
      const elementStatus = {
        ...elementStatusOf(element, context, parentState),
        ...(stage && { state: stage.state, stage }),
      };
      statuses.set(element.path, elementStatus);
      const header = headerPathOf(element);
      if (tallies.has(header))
        statuses.set(header, elementStatusOf({ path: header, kind: 'group' }, context, parentState));
      for (const child of element.children) visit(child, elementStatus.state);
    }
  };
  visit(root, 'Waiting');
  return statuses;
}

/** The key under which a chord's header has a status of its own, which excludes the body. */
export function headerPathOf({ path }: GraphElement): string {
  return `${path}.chord.header`;
}

/**
 * Status omits skipped handlers, but also the handlers of map items and those beyond its limit, so an absent handler
 * was not always skipped.
 */
function handlerStates({ handlers = [], state = 'Pending' }: WorkflowStatus): HandlerState {
  const listed = new Map(handlers.map((handler) => [handler.path, handler.state]));
  const unlisted = (path: string): string =>
    handlers.length >= limits.statusSteps || /\.map\b/.test(path) ? 'NotListed' : 'Skipped';
  return (path) => listed.get(path) ?? (hasEnded(state) ? unlisted(path) : 'Waiting');
}

type HandlerState = (path: string) => string;

/**
 * Records the status of a handler and everything inside it. Status lists only tasks, so the state of a composite
 * element is derived from its members.
 */
function recordHandlerStatus(element: GraphElement, stateAt: HandlerState, found: Map<string, ElementStatus>): Tally {
  const { path, kind, children } = element;
  const inner = children.map((child) => ({ role: child.role, tally: recordHandlerStatus(child, stateAt, found) }));
  if (isLeaf(element)) {
    const state = stateAt(kind === 'map' ? `${path}.map` : path);
    found.set(path, { state });
    return leafTally({ state });
  }
  const counts = inner.reduce((all, each) => (handlerRoles.has(each.role) ? all : sum(all, each.tally)), empty);
  found.set(path, { state: stateOf(counts), counts });
  return counts;
}

function clampCount(count: number, max: number): number {
  return Math.min(max, Math.max(0, count));
}

interface StatusContext {
  readonly rows: ReadonlyMap<string, StepStatus>;
  readonly tallies: ReadonlyMap<string, Tally>;
  readonly rest: Pick<Tally, 'unlisted' | 'done' | 'failed' | 'running'>;
}

/** `parentState` is the state of the enclosing element. */
function elementStatusOf(
  { path, kind }: Pick<GraphElement, 'path' | 'kind'>,
  { rows, tallies, rest }: StatusContext,
  parentState: string,
): ElementStatus {
  const row = rows.get(path);
  const elementTally = tallies.get(path);
  const listed = row === undefined ? {} : { row };
  // Among the elements that run for each item of a map, only a nested map has a row among the steps.
  if (elementTally === undefined)
    return row === undefined
      ? { state: stateInsideMap(parentState) }
      : { state: row.state, counts: leafTally(row), row };
  const counts = elementTally.unlisted === 0 ? elementTally : withUnlistedTasks(elementTally, rest);
  return { state: row?.state ?? stateOf(counts), ...(kind === 'task' || kind === 'wait' ? {} : { counts }), ...listed };
}

/** The state of an element inside a map that has no row among the stages. Once the map has started, it differs for each item. */
function stateInsideMap(map: string): string {
  return notStartedStates.has(map) ? map : 'PerItem';
}

/**
 * Adds the counts of unlisted tasks. If several groups have unlisted tasks, each gets a proportional part, rounded
 * down.
 */
function withUnlistedTasks(elementTally: Tally, rest: StatusContext['rest']): Tally {
  const fraction = elementTally.unlisted / rest.unlisted;
  const add = (key: 'done' | 'failed' | 'running'): number => elementTally[key] + Math.floor(rest[key] * fraction);
  // Failed tasks are listed first, so unlisted failures are assumed to be tolerated if all listed ones are.
  const allowed =
    elementTally.allowed > 0 && elementTally.allowed === elementTally.failed ? add('failed') : elementTally.allowed;
  // Status does not count the unlisted tasks that were cancelled.
  return { ...elementTally, done: add('done'), failed: add('failed'), running: add('running'), allowed, cancelled: 0 };
}

interface ListedSteps extends Pick<StatusContext, 'rows'> {
  /** The paths of the elements that aborted, because they had more failures than they allow. */
  readonly abortedPaths: ReadonlySet<string>;
}

function tally(element: GraphElement, listed: ListedSteps, found: Map<string, Tally>): Tally {
  const mayFail = element.hasMaxFailures === true && !listed.abortedPaths.has(element.path);
  const memberTallyOf = (child: GraphElement): Tally => {
    const childTally = tally(child, listed, found);
    return mayFail && child.role !== 'body' ? { ...childTally, allowed: childTally.failed } : childTally;
  };
  const sumOf = (role: GraphRole): Tally =>
    element.children
      .filter((child) => child.role === role)
      .map(memberTallyOf)
      .reduce(sum, empty);
  const header = sumOf('header');
  if (element.kind === 'chord') found.set(headerPathOf(element), header);
  const elementTally = isLeaf(element)
    ? leafTally(listed.rows.get(element.path))
    : [sumOf('member'), sumOf('body')].reduce(sum, header);
  found.set(element.path, elementTally);
  return elementTally;
}

function isLeaf({ kind }: GraphElement): boolean {
  return kind === 'task' || kind === 'map' || kind === 'wait';
}

function leafTally(row: Pick<StepStatus, 'state' | 'progress' | 'taskId' | 'failed' | 'cancelled'> | undefined): Tally {
  if (row === undefined) return { ...empty, total: 1, unlisted: 1 };
  const { state, progress = '' } = row;
  const [, ended, members] = /^(\d+)\/(\d+)$/.exec(row.taskId === undefined ? progress : '') ?? [];
  const total = members === undefined ? 1 : Number(members);
  const done = ended === undefined ? Number(finishedStates.has(state)) : Number(ended);
  const { failed, cancelled } = failedAndCancelledOf(row);
  return {
    total,
    done,
    running: Number(activeStates.has(state)),
    failed,
    cancelled,
    cancelledLeaves: Number(state === 'Cancelled'),
    // An aborted map has skipped its remaining members.
    skipped: finishedStates.has(state) ? total - done : Number(skippedStates.has(state)),
    allowed: state === 'Failed' || state === 'Lost' ? 0 : failed,
    unlisted: 0,
  };
}

/**
 * The failed and cancelled counts of a step. A map reports them for its members. Otherwise the element itself counts as
 * one.
 */
export function failedAndCancelledOf(
  row: Pick<StepStatus, 'state' | 'progress' | 'failed' | 'cancelled'>,
): Pick<Tally, 'failed' | 'cancelled'> {
  const { state, progress, failed = Number(failedStates.has(state)) } = row;
  const { cancelled = Number(state === 'Cancelled' && progress === undefined) } = row;
  return { failed, cancelled };
}

function sum(a: Tally, b: Tally): Tally {
  return {
    done: a.done + b.done,
    total: a.total + b.total,
    running: a.running + b.running,
    failed: a.failed + b.failed,
    cancelled: a.cancelled + b.cancelled,
    cancelledLeaves: a.cancelledLeaves + b.cancelledLeaves,
    skipped: a.skipped + b.skipped,
    allowed: a.allowed + b.allowed,
    unlisted: a.unlisted + b.unlisted,
  };
}

function stateOf({ done, total, running, failed, cancelledLeaves, skipped, allowed }: Tally): string {
  if (total > 0 && skipped === total) return 'Skipped';
  if (done + skipped < total) return done + running > 0 ? 'Running' : 'Waiting';
  if (failed > allowed) return 'Failed';
  return cancelledLeaves > 0 ? 'Cancelled' : 'Succeeded';
}
