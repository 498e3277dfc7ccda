// Counts the task attempts that a run could publish now, by queue and priority, within the run's `maxParallel`.
// Backpressure then decides how many of them are published, and only those are listed.
import { backoffMs } from '#core/base/backoff.ts';
import { defined } from '#core/base/defined.ts';
import { routingRepresentativesOf } from '#core/runs/canvas/routing-representatives.ts';
import { stepAt, type TaskStep } from '#core/runs/canvas/plan.ts';
import { maxListedDue, type DueTasks } from '#core/runs/workflow/evaluate/due-tasks.ts';
import { stepOfRoutingClass } from '#core/runs/workflow/evaluate/routing-class.ts';
import type { RunView } from '#core/runs/workflow/evaluate/run-view.ts';
import { forEachPage } from '#core/runs/workflow/evaluate/evaluation-cache.ts';
import { isInFlight, readSlot, slotStateAt, tickMs, type Slot } from '#core/runs/workflow/state/slots.ts';
import { stepMemberOfSlot } from '#core/runs/workflow/state/expanded-map.ts';
import { isRoute, type NoRoute, type Route, type RouteCache } from '../ports/route.ts';
import { defaultPriority } from './backpressure.ts';
import { withholdNewItems, type DueClass } from './new-items.ts';

/** A due step without a route, and why it has none. */
export interface Blocked extends NoRoute {
  readonly step: number;
}

/** One due attempt that has a route. */
export interface DueAttempt {
  readonly at: number;
  readonly step: TaskStep;
  readonly member: number;
  readonly route: Route;
  readonly priority: number;
  /** How long it has waited for its countdown, eta or backoff. */
  readonly delayMs?: number;
  /** Whether its message goes to the front of the queue. */
  readonly goesFirst?: boolean;
}

/** What a run wants to publish now. */
export interface DueAttempts {
  /** How many attempts may be published, by the queue's name on the wire and by priority. */
  readonly counts: ReadonlyMap<string, ReadonlyMap<number, number>>;
  /** The items of maps that wait to start until a queue has taken earlier results, by that queue. */
  readonly withheld: ReadonlyMap<string, number>;
  /**
   * Lists the first attempts of the classes for which `budgetOf` has a budget, and takes each from it. The most urgent
   * come first, then in the order of the canvas.
   */
  list(budgetOf: (dueClass: DueClass) => { left: number } | undefined): readonly DueAttempt[];
  readonly blocked?: Blocked;
  /** State slots of handlers that have just become due and have no route. */
  readonly stranded: readonly number[];
}

/** A selection of the due tasks. `counts` may exceed what `due` lists. */
export interface SendableTasks {
  readonly due: DueTasks;
  readonly counts: ReadonlyMap<number, number>;
}

export interface DueAttemptsContext {
  readonly routes: RouteCache;
  readonly suspended: boolean;
  readonly maxParallel?: number | undefined;
  /** Default: all due tasks. */
  readonly sendable?: SendableTasks | undefined;
  /** How many more messages backpressure allows in a queue now. */
  readonly publishCapacityOf: (queue: string) => number;
}

/** Counts the attempts that a run may publish, before backpressure limits them. */
export function dueAttemptsOf(view: RunView, context: DueAttemptsContext): DueAttempts {
  const { routes, suspended, maxParallel, publishCapacityOf } = context;
  const { due, counts: byClass } = context.sendable ?? {
    due: view.evaluation.due,
    counts: view.evaluation.due.counts(),
  };
  const classes = new Map<number, DueClass>();
  const unrouted = new Map<number, NoRoute>();
  for (const [routingClass, count] of suspended ? [] : byClass) {
    const { step, route } = routeOfClass(view, routingClass, routes);
    if (isRoute(route)) classes.set(routingClass, { step, route, priority: priorityOf(step, route), count });
    else unrouted.set(routingClass, route);
  }
  const withheld = withholdNewItems(view, classes, publishCapacityOf);
  if (maxParallel !== undefined) {
    let left = limitMembers(due, classes, maxParallel - membersInFlight(view));
    // Pools must not scale for more tasks than the run may have in flight.
    for (const [queue, count] of withheld) {
      withheld.set(queue, Math.min(count, left));
      left -= Math.min(count, left);
    }
  }
  const counts = new Map<string, Map<number, number>>();
  for (const { route, priority, count } of classes.values()) {
    if (count === 0) continue;
    const ofQueue = counts.getOrInsertComputed(route.queue, () => new Map());
    ofQueue.set(priority, (ofQueue.get(priority) ?? 0) + count);
  }
  const list: DueAttempts['list'] = (budgetOf) => listAttempts(view, { due, classes }, budgetOf);
  return { counts, withheld, list, ...findUnrouted(view, due, unrouted) };
}

/**
 * Enforces the run's `maxParallel`: only the first `permits` tasks of the canvas count. Handlers are always allowed.
 * Returns how many permits are left.
 */
function limitMembers(due: DueTasks, classes: ReadonlyMap<number, DueClass>, permits: number): number {
  const members = [...classes].filter(([, { step }]) => step.role === 'Member');
  const total = members.reduce((sum, [, { count }]) => sum + count, 0);
  if (total <= permits) return permits - total;
  const counts = new Map(members.map(([routingClass, { count }]) => [routingClass, { count, taken: 0 }]));
  let left = Math.max(0, permits);
  const isWanted = (routingClass: number): boolean => {
    const { count = 0, taken = 0 } = counts.get(routingClass) ?? {};
    return left > 0 && taken < Math.min(count, maxListedDue);
  };
  if (members.length > 1)
    due.forEach(isWanted, (_slot, routingClass) => {
      counts.getOrInsert(routingClass, { count: 0, taken: 0 }).taken += 1;
      left -= 1;
    });
  for (const [routingClass, dueClass] of members) {
    const taken = counts.get(routingClass)?.taken ?? 0;
    const unlisted = Math.min(left, dueClass.count - taken);
    dueClass.count = taken + unlisted;
    left -= unlisted;
  }
  return 0;
}

function listAttempts(
  view: RunView,
  { due, classes }: { readonly due: DueTasks; readonly classes: ReadonlyMap<number, DueClass> },
  budgetOf: Parameters<DueAttempts['list']>[0],
): readonly DueAttempt[] {
  const open = new Map<number, DueClass & { readonly budget: { left: number } }>();
  for (const [routingClass, dueClass] of classes) {
    const budget = budgetOf(dueClass);
    if (budget !== undefined && budget.left > 0 && dueClass.count > 0) open.set(routingClass, { ...dueClass, budget });
  }
  const isWanted = (routingClass: number): boolean => {
    const found = open.get(routingClass);
    return found !== undefined && found.count > 0 && found.budget.left > 0;
  };
  const attempts: DueAttempt[] = [];
  due.forEach(isWanted, (at, routingClass) => {
    const found = open.get(routingClass);
    if (found === undefined) return;
    found.count -= 1;
    found.budget.left -= 1;
    const { route, priority } = found;
    const { step: index, member } = stepMemberOfSlot(view.state.maps, at);
    const step = taskAt(view, index);
    attempts.push({ at, step, member, route, priority, delayMs: delayOf(step, readSlot(view.state.slots, at), route) });
  });
  return attempts.sort((a, b) => b.priority - a.priority);
}

/** Finds the first due task without a route, and all such handlers. */
function findUnrouted(
  view: RunView,
  due: DueTasks,
  unrouted: ReadonlyMap<number, NoRoute>,
): Pick<DueAttempts, 'blocked' | 'stranded'> {
  const stranded: number[] = [];
  if (unrouted.size === 0) return { stranded };
  let blocked: Blocked | undefined;
  const isHandler = (routingClass: number): boolean => stepOfClass(view, routingClass).step.role !== 'Member';
  const isWanted = (routingClass: number): boolean =>
    unrouted.has(routingClass) &&
    (blocked === undefined || (isHandler(routingClass) && stranded.length < maxListedDue));
  due.forEach(isWanted, (at, routingClass) => {
    const noRoute = unrouted.get(routingClass);
    blocked ??= noRoute && { step: stepMemberOfSlot(view.state.maps, at).step, ...noRoute };
    if (isHandler(routingClass) && slotStateAt(view.state.slots, at) === 'Waiting') stranded.push(at);
  });
  return { stranded, ...defined({ blocked }) };
}

function stepOfClass(view: RunView, routingClass: number): { step: TaskStep; escalated: boolean } {
  const { step, escalated } = stepOfRoutingClass(routingRepresentativesOf(view.plan), routingClass);
  return { step: taskAt(view, step), escalated };
}

function routeOfClass(view: RunView, way: number, routes: RouteCache): { step: TaskStep; route: Route | NoRoute } {
  const { step, escalated } = stepOfClass(view, way);
  return { step, route: routes.find(step, { attempt: escalated ? 1 : 0, lost: 0 }) };
}

/** Jitter is ignored, and an eta counts from the start of the run. */
function delayOf(step: TaskStep, { state, attempt, lost, atTicks }: Slot, route: Route): number {
  if (state !== 'Scheduled') return 0;
  if (attempt === 0) return step.countdownMs ?? (step.etaMs === undefined ? 0 : atTicks * tickMs);
  const { backoffMs: baseMs = 0, maxBackoffMs: capMs = 0 } = step.retry ?? route.retry ?? {};
  return backoffMs({ baseMs, capMs }, attempt - lost, 1);
}

function priorityOf({ priority }: TaskStep, route: Route): number {
  return priority ?? route.defaultPriority ?? defaultPriority;
}

function taskAt({ plan }: RunView, index: number): TaskStep {
  const step = stepAt(plan, index);
  if (step.kind !== 'Task') throw new RangeError(`step ${index} is due but is not a task`);
  return step;
}

/** The number of tasks that count towards the run's `maxParallel`. */
export function membersInFlight(view: RunView): number {
  const { state, blocks } = view;
  let count = 0;
  forEachPage(state.slots, blocks, (from, to) => {
    count += blocks?.inFlight.find(from, to) ?? countInFlight(view, from, to);
  });
  return count;
}

function countInFlight({ plan, state, blocks }: RunView, from: number, to: number): number {
  let count = 0;
  for (let at = from; at < to; at += 1) {
    if (!isInFlight(slotStateAt(state.slots, at))) continue;
    if (plan.steps[stepMemberOfSlot(state.maps, at).step]?.role === 'Member') count += 1;
  }
  blocks?.inFlight.store(from, to, count);
  return count;
}
