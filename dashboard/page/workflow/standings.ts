// Derives the state and task counts of every element in a run's graph from the Workflow's status. Status lists only
// tasks and maps, and a limited number of them, so chains, groups and chords are computed from their members.
import { limits } from '#core/base/limits.ts';
import type { GraphElement, GraphRole } from '#core/canvas/graph-element.ts';
import type { StepStatus, WorkflowStatus } from '#core/resources/workflow-status.ts';
import type { Counts } from '../text/counts.ts';
import { hasEnded } from '../text/state-signs.ts';

/** The state of a graph element. Anything but a single task also has the counts of its tasks. */
export interface Standing {
  readonly state: string;
  readonly counts?: Counts;
  readonly row?: StepStatus;
}

interface Tally extends Counts {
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
const notBegun: ReadonlySet<string> = new Set(['Waiting', 'Skipped', 'PassedOver']);
const notRun: ReadonlySet<string> = new Set(['Skipped', 'PassedOver']);
const broken: ReadonlySet<string> = new Set(['Failed', 'Lost', 'Continued']);
const finished: ReadonlySet<string> = new Set(['Succeeded', 'Failed', 'Lost', 'Continued', 'Cancelled']);
const underWay: ReadonlySet<string> = new Set(['Running', 'Retrying', 'Queued']);
const handlerRoles: ReadonlySet<string> = new Set(['link', 'linkError', 'finally']);

/**
 * The status of every element, keyed by path. The Workflow's status lists up to a hundred tasks, failed and running
 * ones first, and only counts the others. Those counts are exact for a group that contains all the unlisted tasks.
 */
export function standingsOf(root: GraphElement, status: WorkflowStatus): ReadonlyMap<string, Standing> {
  const rows = new Map<string, StepStatus>((status.steps ?? []).map((row) => [row.path, row]));
  const handlerState = handlerStates(status);
  const tallies = new Map<string, Tally>();
  const abortedPaths = new Set(status.failures?.filter(({ type }) => type === 'TooManyFailures').map(({ path }) => path));
  const whole = tally(root, { rows, abortedPaths }, tallies);
  const rest = {
    unlisted: whole.unlisted,
    done: within((status.done ?? 0) - whole.done, whole.unlisted),
    failed: within((status.failed ?? 0) - whole.failed, whole.unlisted),
    running: within((status.running ?? 0) - whole.running, whole.unlisted),
  };
  const standings = new Map<string, Standing>();
  const known = { rows, tallies, rest };
  const visit = (element: GraphElement, around: string): void => {
    if (handlerRoles.has(element.role)) recordHandlerStatus(element, handlerState, standings);
    else {
      const own = standing(element, known, around);
      standings.set(element.path, own);
      const header = headerPathOf(element);
      if (tallies.has(header)) standings.set(header, standing({ path: header, kind: 'group' }, known, around));
      for (const child of element.children) visit(child, own.state);
    }
  };
  visit(root, 'Waiting');
  return standings;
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
function recordHandlerStatus(element: GraphElement, stateAt: HandlerState, found: Map<string, Standing>): Tally {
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

function within(count: number, max: number): number {
  return Math.min(max, Math.max(0, count));
}

interface Known {
  readonly rows: ReadonlyMap<string, StepStatus>;
  readonly tallies: ReadonlyMap<string, Tally>;
  readonly rest: Pick<Tally, 'unlisted' | 'done' | 'failed' | 'running'>;
}

/** `parentState` is the state of the enclosing element. */
function standing(
  { path, kind }: Pick<GraphElement, 'path' | 'kind'>,
  { rows, tallies, rest }: Known,
  around: string,
): Standing {
  const row = rows.get(path);
  const own = tallies.get(path);
  const listed = row === undefined ? {} : { row };
  // Among the elements that run for each item of a map, only a nested map has a state of its own.
  if (own === undefined)
    return row === undefined ? { state: stateWithin(around) } : { state: row.state, counts: leafTally(row), row };
  const counts = own.unlisted === 0 ? own : completed(own, rest);
  return { state: row?.state ?? stateOf(counts), ...(kind === 'task' ? {} : { counts }), ...listed };
}

/** The state of an element inside a map. Once the map has started, it differs for each item. */
function stateWithin(map: string): string {
  return notBegun.has(map) ? map : 'PerItem';
}

/**
 * Adds the counts of unlisted tasks. If several groups have unlisted tasks, each gets a proportional part, rounded
 * down.
 */
function completed(own: Tally, rest: Known['rest']): Tally {
  const fraction = own.unlisted / rest.unlisted;
  const add = (key: 'done' | 'failed' | 'running'): number => own[key] + Math.floor(rest[key] * fraction);
  // Failed tasks are listed first, so unlisted failures are assumed to be tolerated if all listed ones are.
  const allowed = own.allowed > 0 && own.allowed === own.failed ? add('failed') : own.allowed;
  // Status does not count the unlisted tasks that were cancelled.
  return { ...own, done: add('done'), failed: add('failed'), running: add('running'), allowed, cancelled: 0 };
}

interface Listed extends Pick<Known, 'rows'> {
  /** The paths of the elements that aborted, because they had more failures than they allow. */
  readonly abortedPaths: ReadonlySet<string>;
}

function tally(element: GraphElement, listed: Listed, found: Map<string, Tally>): Tally {
  const mayFail = element.hasMaxFailures === true && !listed.abortedPaths.has(element.path);
  const ofMember = (child: GraphElement): Tally => {
    const own = tally(child, listed, found);
    return mayFail && child.role !== 'body' ? { ...own, allowed: own.failed } : own;
  };
  const sumOf = (role: GraphRole): Tally =>
    element.children
      .filter((child) => child.role === role)
      .map(ofMember)
      .reduce(sum, empty);
  const header = sumOf('header');
  if (element.kind === 'chord') found.set(headerPathOf(element), header);
  const own = isLeaf(element)
    ? leafTally(listed.rows.get(element.path))
    : [sumOf('member'), sumOf('body')].reduce(sum, header);
  found.set(element.path, own);
  return own;
}

function isLeaf({ kind }: GraphElement): boolean {
  return kind === 'task' || kind === 'map';
}

function leafTally(row: Pick<StepStatus, 'state' | 'progress' | 'taskId' | 'failed' | 'cancelled'> | undefined): Tally {
  if (row === undefined) return { ...empty, total: 1, unlisted: 1 };
  const { state, progress = '' } = row;
  const [, ended, members] = /^(\d+)\/(\d+)$/.exec(row.taskId === undefined ? progress : '') ?? [];
  const total = members === undefined ? 1 : Number(members);
  const done = ended === undefined ? Number(finished.has(state)) : Number(ended);
  const { failed, cancelled } = badEndsOf(row);
  return {
    total,
    done,
    running: Number(underWay.has(state)),
    failed,
    cancelled,
    cancelledLeaves: Number(state === 'Cancelled'),
    // An aborted map has skipped its remaining members.
    skipped: finished.has(state) ? total - done : Number(notRun.has(state)),
    allowed: state === 'Failed' || state === 'Lost' ? 0 : failed,
    unlisted: 0,
  };
}

/**
 * The failed and cancelled counts of a step. A map reports them for its members. Otherwise the element itself counts as
 * one.
 */
export function badEndsOf(
  row: Pick<StepStatus, 'state' | 'progress' | 'failed' | 'cancelled'>,
): Pick<Tally, 'failed' | 'cancelled'> {
  const { state, progress, failed = Number(broken.has(state)) } = row;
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
