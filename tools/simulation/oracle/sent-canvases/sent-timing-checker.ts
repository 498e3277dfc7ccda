// Checks that the tasks of a Celery client's canvases are sent neither early nor late (invariants P15, P32 and P39). It
// compares the times at which tasks end with those at which the next messages reach their queue.
import { isFinalResult } from '#core/celery/results/result-meta.ts';
import { tickMs } from '#core/runs/workflow/state/slots.ts';
import type { CanvasCase, PublishedMessage } from '../../sent-canvases/canvas-case.ts';
import type { WorldContext } from '../../world-context.ts';
import { allowedDelayMs } from '../ended-runs/check-times.ts';
import { resultDelayingFaults } from '../runs/result-latency-checker.ts';
import { baseBackpressureLimit } from '../runs/backpressure-limit.ts';

/** In a worker-driven run a worker sends the next step, so its faults delay that too. */
const drivenRunDelayingFaults = new RegExp(`${resultDelayingFaults.source}|^(WorkerDies|PodDrained)`);

export class SentTimingChecker {
  readonly #world: WorldContext;
  readonly #cases: readonly CanvasCase[];
  /** By the id of a message: when a final result was first stored under it. */
  readonly #endedAtMs = new Map<string, number>();

  constructor(world: WorldContext, cases: readonly CanvasCase[]) {
    this.#world = world;
    this.#cases = cases;
  }

  onStored(id: string, text: string): void {
    if (isFinalResult(text) && !this.#endedAtMs.has(id)) this.#endedAtMs.set(id, this.#world.timeline.nowMs);
  }

  /** Call it with the first message of a task. */
  check(sent: CanvasCase, { task: name, round, atMs, dueAtMs }: PublishedMessage): void {
    const { oracle, swarm } = this.#world;
    const task = sent.canvas.tasks.find((each) => each.task === name);
    // P34 says when an errback is due. After a cancel, workers leave the callbacks to the engine.
    const isTimed = task?.handler === undefined || (task.handler === 'link' && !sent.asked.has('Cancel'));
    if (task === undefined || !isTimed) return;
    const needed = task.needs.map((need) => sent.executionsOf(need).map((each) => each.atMs));
    const waitMs = (task.countdownSeconds ?? 0) * 1_000;
    const fromMs = Math.max(sent.sentAtMs, ...needed.map((ends) => Math.min(...ends)));
    oracle.assert('P5', fromMs <= atMs, () => `${name} was sent before all that it needs had ended`);
    const earlyMs = fromMs + waitMs - dueAtMs;
    oracle.assert('P15', earlyMs <= tickMs + swarm.latencyMs, () => `${name} was sent ${earlyMs} ms too early`, {
      EarlyAfterSlowCall: oracle.aftermath.overlaps(/^(Slow|AnswerLost|OperatorPause)/, sent.sentAtMs),
    });
    // First tasks and retries are not timed: the limits of its queue decide when a canvas starts, and the user decides
    // when it is retried.
    if (needed.length === 0 || round > 0) return;
    const readyMs = Math.max(...needed.flat(), ...task.needs.flatMap((need) => this.#endsOf(sent, need)));
    const overMs = dueAtMs - readyMs - waitMs;
    oracle.assert('P32', overMs <= 2 * allowedDelayMs(swarm), () => `${name} was sent ${overMs} ms after its time`, {
      LateAfterFault: oracle.aftermath.overlaps(
        sent.recordStates.size > 0 ? drivenRunDelayingFaults : resultDelayingFaults,
        readyMs,
      ),
      QueueFull: this.#inFlightSince(readyMs + waitMs) >= baseBackpressureLimit(1),
    });
  }

  #endsOf({ pushed }: CanvasCase, task: string): readonly number[] {
    return pushed.flatMap((each) => (each.task === task ? (this.#endedAtMs.get(each.id) ?? []) : []));
  }

  #inFlightSince(sinceMs: number): number {
    const all = this.#cases.flatMap(({ pushed }) => pushed);
    return all.filter(({ id }) => (this.#endedAtMs.get(id) ?? Infinity) >= sinceMs).length;
  }
}
