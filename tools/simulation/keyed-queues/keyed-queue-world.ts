import type { WorkerFleet } from '../actors/worker-fleet.ts';
import { CallerChecker } from '../oracle/keyed-queues/caller-checker.ts';
import { KeyedQueueChecker } from '../oracle/keyed-queues/keyed-queue-checker.ts';
import { defaultQueueName } from '../queue-names.ts';
import type { WorldContext } from '../world-context.ts';
import type { KeyedCallsConfig } from './call-config.ts';
import { PlainClient } from './plain-client.ts';

/**
 * How long the per-key queues may take to become empty. A vanished primary call is waited for 5 s, and the operator's
 * maintenance runs every second.
 */
const cleanupTimeoutMs = 10_000;

/**
 * The parts that a keyed queue (`perKey`, `unique`) adds to a simulated world with a pool: a client that sends plain
 * calls, and the checkers of invariants P40 to P43.
 */
export class KeyedQueueWorld {
  readonly checker: KeyedQueueChecker;
  readonly #callers: CallerChecker;
  readonly #client: PlainClient;
  readonly #world: WorldContext;

  constructor(world: WorldContext, swarm: KeyedCallsConfig, fleet: WorkerFleet) {
    this.#world = world;
    this.checker = new KeyedQueueChecker(world, () => fleet.workingTags);
    this.#callers = new CallerChecker(world);
    this.#client = new PlainClient(world, swarm, { fleet, judge: this.#callers });
    fleet.keys = { witness: this.checker, execute: (call) => this.#client.execute(call) };
  }

  get isOver(): boolean {
    return this.#client.isDone && this.#callers.isOver;
  }

  begin(): void {
    const { home } = this.#world;
    const { onAnnounced } = home;
    home.onAnnounced = (id, text) => {
      this.#callers.onResult(id, text);
      onAnnounced(id, text);
    };
    this.#client.begin();
  }

  /** Call it after each event. */
  afterEvent(): void {
    this.checker.afterEvent();
    this.#callers.afterEvent(this.checker.lastClaimAtMs);
  }

  async checkEnd(): Promise<void> {
    const { timeline, broker, oracle } = this.#world;
    this.#callers.checkEnd();
    const isCleanedUp = (): boolean => {
      const { lines, traffic } = broker.data.broker;
      return (
        !lines.has(defaultQueueName) ||
        (traffic.rulesOf(defaultQueueName)?.byKey !== undefined && lines.get(defaultQueueName)!.isEmpty)
      );
    };
    await timeline.run(isCleanedUp, timeline.nowMs + cleanupTimeoutMs);
    oracle.findings.assert(
      'P43',
      isCleanedUp(),
      () => 'all has ended, and the lines of the queue still keep something',
    );
  }
}
