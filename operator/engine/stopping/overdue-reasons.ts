// Formats the error message of a task that exceeded a time limit, naming what it was waiting for: a suspension, a
// missing route, the cache, `maxParallel` or a paused queue.
import { stepAt } from '#core/runs/canvas/plan.ts';
import { pluralize } from '#core/reports/why/why.ts';
import { slotOf } from '#core/runs/workflow/state/layout.ts';
import type { Overdue } from '#core/runs/workflow/status/overdue.ts';
import type { Route } from '../ports/route.ts';
import type { LiveRun } from '../run/live-run.ts';
import type { Outstanding } from '../run/outstanding.ts';
import { membersInFlight } from '../backpressure/due-attempts.ts';

const suspended = 'the Workflow was suspended';

/** Create one for each check of a run, because it caches the number of tasks in flight. */
export class OverdueReasons {
  readonly #run: LiveRun;
  #inFlight: number | undefined;

  constructor(run: LiveRun) {
    this.#run = run;
  }

  /** `sent` is the attempt's message, if it has one. Call this before the message is withdrawn. */
  of(overdue: Overdue, sent: Outstanding | undefined): string {
    const { step, member, type, message, limit } = overdue;
    if (type === 'TimeLimitExceeded') return message;
    const { plan, state } = this.#run.view;
    const slot = slotOf(plan, state.maps, step, member);
    const route = this.#run.routeOf(slot);
    const queue = route === undefined ? '' : ` (queue ${route.queue})`;
    const obstacle = sent === undefined ? this.#heldBy(step, slot) : this.#keptInOutboxBy(sent);
    if (limit !== undefined && obstacle !== undefined)
      return `${stepAt(plan, step).path}: the task was not sent ${limit}: ${obstacle}${queue}`;
    return `${message}${hintOf(route)}${queue}`;
  }

  /**
   * Why the task was not published. Undefined if only backpressure holds it: then it waits for a worker like the tasks
   * in its queue.
   */
  #heldBy(step: number, slot: number): string | undefined {
    const { settings, cache, plan } = this.#run;
    if (settings.suspended) return suspended;
    const unrouted = this.#run.whyNoRoute(slot);
    if (unrouted !== undefined) return unrouted;
    const sender = cache?.waitsFor.get(step);
    if (sender !== undefined)
      return `it was waiting for the cached result of an equal call that Workflow ${sender} had sent`;
    const { maxParallel } = settings;
    if (maxParallel === undefined || stepAt(plan, step).role !== 'Member') return undefined;
    this.#inFlight ??= membersInFlight(this.#run.view);
    return this.#inFlight < maxParallel
      ? undefined
      : `spec.maxParallel limited the run to ${pluralize(maxParallel, 'task')} at a time`;
  }

  #keptInOutboxBy({ messageId }: Outstanding): string | undefined {
    if (!this.#run.outbox.holds(messageId)) return undefined;
    return this.#run.settings.suspended ? suspended : 'the broker did not accept its message';
  }
}

function hintOf(route: Route | undefined): string {
  if (route?.isPaused === true) return ': its TaskQueue was paused';
  return route?.hasKeyRules === true
    ? ': it may have been delayed by a per-key limit (perKey) or by deduplication (unique)'
    : '';
}
