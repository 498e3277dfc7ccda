// Checks invariant P20: a run ends in time even while its broker is reachable but accepts no messages. It periodically
// looks for runs that outlive a cancel or deadline, and for tasks that exceed their `waitLimit`.
import { forEachTaskSlot } from '#core/runs/workflow/state/layout.ts';
import { isInFlight, readSlot, tickMs, type Slot } from '#core/runs/workflow/state/slots.ts';
import type { Task } from '../../canvas/canvas.ts';
import { Actor } from '../../kernel/actor.ts';
import type { WorldContext } from '../../world-context.ts';
import { stageOf } from '../ended-runs/ended-run.ts';
import type { WorkflowCase } from '../workflow-case.ts';

const checkIntervalMs = 5_000;
/** How long the operator may take to react: a call times out and is repeated, and both may happen twice. */
const reactionMs = 25_000;
/** How long the operator waits for a task that it has asked to stop. */
const graceMs = 30_000;

/** A connection whose broker is unreachable is closed. It is reopened within this time after the broker is back. */
const reconnectMs = 10_000;

export class BrokerOutageChecker {
  readonly #world: WorldContext;
  readonly #actor = new Actor('judge');
  #drivenSinceMs = 0;

  constructor(world: WorldContext) {
    this.#world = world;
  }

  /** Starts a timer that repeats until the world ends. */
  begin(): void {
    this.#world.timeline.timer(checkIntervalMs, this.#actor, 'judge looks', () => {
      this.#check();
      this.begin();
    });
  }

  #check(): void {
    const { oracle, broker, timeline } = this.#world;
    if (!broker.isUp || broker.isHanging) this.#drivenSinceMs = timeline.nowMs + reconnectMs;
    for (const workflow of oracle.cases) {
      const { key, isDeleted, finished, stored, retryFailed } = workflow;
      if (isDeleted || finished !== undefined || stored === undefined) continue;
      const late = this.#lateIn(workflow);
      oracle.assert('P20', late === undefined, () => `${key}: ${late}`, {
        // A retry withdraws the cancel or the deadline. The run may also have ended before it began.
        NewRound: stored.head.round > 0 || retryFailed > 0,
        LateAfterFault: oracle.aftermath.isActive(/^(?!BrokerAway)/),
      });
    }
  }

  #lateIn(workflow: WorkflowCase): string | undefined {
    const { nowMs } = this.#world.timeline;
    const { head, slots, maps } = workflow.stored!;
    const endMs = Math.min(
      workflow.cancelRequestedAtMs,
      workflow.virtualMsOf(head.begunAtMs) + (workflow.deadlineMs ?? Infinity),
    );
    const afterMs = nowMs - Math.max(endMs, this.#drivenSinceMs);
    const isActive = head.cancelled === '' && stageOf(workflow, workflow.stored!) === 'Running';
    if (afterMs > reactionMs && isActive) return `was to end ${afterMs.toFixed(0)} ms ago, and goes on`;
    let late: string | undefined;
    forEachTaskSlot(workflow.plan, maps, ({ index, path, role }, _member, at) => {
      const slot = readSlot(slots, at);
      if (role !== 'Member' || !isInFlight(slot.state)) return;
      if (afterMs > reactionMs + graceMs) late ??= `${path} is ${slot.state} ${afterMs.toFixed(0)} ms after the end`;
      const element = workflow.elements[index];
      if (element?.kind === 'task' && this.#waitedTooLong(workflow, at, element, slot))
        late ??= `${path} waits for a worker for longer than it may`;
    });
    return late;
  }

  /**
   * Considers only messages that never reached a queue, because only then is it certain that no worker has the task.
   */
  #waitedTooLong({ sent, stored, plan, virtualMsOf }: WorkflowCase, at: number, task: Task, slot: Slot): boolean {
    if (task.waitLimitMs === undefined || slot.state !== 'Published') return false;
    if (at >= plan.steps.length || sent.some(({ step, attempt }) => step === at && attempt === slot.attempt))
      return false;
    const sinceMs = virtualMsOf(stored!.head.begunAtMs) + slot.atTicks * tickMs;
    return this.#world.timeline.nowMs > Math.max(sinceMs + task.waitLimitMs, this.#drivenSinceMs) + reactionMs;
  }
}
