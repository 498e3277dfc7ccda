// Collects the task attempts that a run could publish now, with their routes and priorities, within the run's
// `maxParallel`. Backpressure then decides how many of them are published.
import { backoffMs } from '#core/base/backoff.ts';
import { routingRepresentativesOf } from '#core/runs/canvas/routing-representatives.ts';
import { stepAt, type TaskStep } from '#core/runs/canvas/plan.ts';
import { routingClassOf, stepOfRoutingClass } from '#core/runs/workflow/evaluate/routing-class.ts';
import type { RunView } from '#core/runs/workflow/evaluate/run-view.ts';
import { forEachPage } from '#core/runs/workflow/evaluate/evaluation-cache.ts';
import { isInFlight, readSlot, slotStateAt, tickMs, type Slot } from '#core/runs/workflow/state/slots.ts';
import { stepMemberOfSlot } from '#core/runs/workflow/state/expanded-map.ts';
import { isRoute, type NoRoute, type Route, type RouteCache } from '../ports/route.ts';
import { defaultPriority } from './backpressure.ts';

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
  /**
   * How many attempts may be published, by the queue's name on the wire and by priority. Includes those that `attempts`
   * does not list.
   */
  readonly counts: ReadonlyMap<string, ReadonlyMap<number, number>>;
  /** The most urgent first, then in the order of the canvas. */
  readonly attempts: readonly DueAttempt[];
  readonly blocked?: Blocked;
  /** State slots of handlers that have just become due and have no route. */
  readonly stranded: readonly number[];
}

export interface DueAttemptsContext {
  readonly routes: RouteCache;
  readonly suspended: boolean;
  readonly maxParallel?: number | undefined;
}

/** Finds the attempts that a run may publish, before backpressure limits them. */
export function dueAttemptsOf(view: RunView, { routes, suspended, maxParallel }: DueAttemptsContext): DueAttempts {
  const list = new DueAttemptList(maxParallel === undefined ? Infinity : maxParallel - membersInFlight(view));
  if (!suspended) {
    const isAllLimited = maxParallel !== undefined && areRoutedMembers(view, routes);
    for (const at of view.evaluation.due) {
      if (isAllLimited && list.isFull) break;
      addListed(list, view, { at, routes });
    }
    for (const [way, count] of view.evaluation.dueCounts) addUnlisted(list, view, { way, count, routes });
  }
  list.attempts.sort((a, b) => b.priority - a.priority);
  const { counts, attempts, blocked, stranded } = list;
  return { counts, attempts, stranded, ...(blocked === undefined ? {} : { blocked }) };
}

/** Gathers due attempts, and no more tasks of the canvas than `maxParallel` allows. */
class DueAttemptList {
  readonly counts = new Map<string, Map<number, number>>();
  readonly attempts: DueAttempt[] = [];
  readonly named = new Map<number, number>();
  readonly stranded: number[] = [];
  blocked: Blocked | undefined;
  #permits: number;

  constructor(permits: number) {
    this.#permits = Math.max(0, permits);
  }

  /** Whether `maxParallel` allows no further task of the canvas. */
  get isFull(): boolean {
    return this.#permits === 0;
  }

  /** Returns how many of `count` attempts `maxParallel` allows. Handlers are always allowed. */
  take({ role }: TaskStep, count: number): number {
    if (role !== 'Member') return count;
    const taken = Math.min(count, this.#permits);
    this.#permits -= taken;
    return taken;
  }

  add(queue: string, priority: number, count: number): void {
    const ofQueue = this.counts.get(queue) ?? new Map<number, number>();
    this.counts.set(queue, ofQueue.set(priority, (ofQueue.get(priority) ?? 0) + count));
  }
}

function addListed(
  list: DueAttemptList,
  view: RunView,
  { at, routes }: { readonly at: number; readonly routes: RouteCache },
): void {
  const { state } = view;
  const position = stepMemberOfSlot(state.maps, at);
  const step = taskAt(view, position.step);
  const slot = readSlot(state.slots, at);
  const route = routes.find(step, slot);
  const way = routingClassOf(routingRepresentativesOf(view.plan), step, state.slots, at);
  list.named.set(way, (list.named.get(way) ?? 0) + 1);
  if (!isRoute(route)) {
    list.blocked ??= { step: step.index, ...route };
    if (step.role !== 'Member' && slot.state === 'Waiting') list.stranded.push(at);
    return;
  }
  if (list.take(step, 1) === 0) return;
  const priority = priorityOf(step, route);
  list.attempts.push({ at, step, member: position.member, route, priority, delayMs: delayOf(step, slot, route) });
  list.add(route.queue, priority, 1);
}

/** Counts the due attempts of one routing class (`routingClassOf`) that the evaluation does not list individually. */
function addUnlisted(
  list: DueAttemptList,
  view: RunView,
  { way, count, routes }: { readonly way: number; readonly count: number; readonly routes: RouteCache },
): void {
  const unlisted = count - (list.named.get(way) ?? 0);
  if (unlisted <= 0) return;
  const { step, route } = routeOfClass(view, way, routes);
  if (!isRoute(route)) return;
  const taken = list.take(step, unlisted);
  if (taken > 0) list.add(route.queue, priorityOf(step, route), taken);
}

/** Whether no due task is a handler or lacks a route. Such tasks must be found even when `maxParallel` is reached. */
function areRoutedMembers(view: RunView, routes: RouteCache): boolean {
  return [...view.evaluation.dueCounts.keys()].every((way) => {
    const { step, route } = routeOfClass(view, way, routes);
    return step.role === 'Member' && isRoute(route);
  });
}

function routeOfClass(view: RunView, way: number, routes: RouteCache): { step: TaskStep; route: Route | NoRoute } {
  const { step: index, escalated } = stepOfRoutingClass(routingRepresentativesOf(view.plan), way);
  const step = taskAt(view, index);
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
