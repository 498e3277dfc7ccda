import type { WorkerFleet } from '../actors/worker-fleet.ts';
import { CallerJudge } from '../oracle/caller-judge.ts';
import { KeyJudge } from '../oracle/key-judge.ts';
import { usualQueue } from '../queues.ts';
import type { Surroundings } from '../surroundings.ts';
import type { KeySwarm } from './drawn-calls.ts';
import { PlainClient } from './plain-client.ts';

/**
 * How long the per-key queues may take to become empty. A vanished primary call is waited for 5 s, and the operator's
 * maintenance runs every second.
 */
const tidyWithinMs = 10_000;

/**
 * The parts that a keyed queue (`perKey`, `unique`) adds to a simulated world with a pool: a client that sends plain
 * calls, and the checkers of invariants P40 to P43.
 */
export class KeyWorld {
  readonly judge: KeyJudge;
  readonly #callers: CallerJudge;
  readonly #client: PlainClient;
  readonly #world: Surroundings;

  constructor(world: Surroundings, swarm: KeySwarm, fleet: WorkerFleet) {
    this.#world = world;
    this.judge = new KeyJudge(world, () => fleet.workingTags);
    this.#callers = new CallerJudge(world);
    this.#client = new PlainClient(world, swarm, { fleet, judge: this.#callers });
    fleet.keys = { witness: this.judge, execute: (call) => this.#client.execute(call) };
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
    this.judge.afterEvent();
    this.#callers.afterEvent(this.judge.lastClaimAtMs);
  }

  async judgeEnd(): Promise<void> {
    const { timeline, broker, oracle } = this.#world;
    this.#callers.judgeEnd();
    const isTidy = (): boolean => {
      const { lines, traffic } = broker.data.broker;
      return (
        !lines.has(usualQueue) || (traffic.rulesOf(usualQueue)?.byKey !== undefined && lines.get(usualQueue)!.isEmpty)
      );
    };
    await timeline.run(isTidy, timeline.nowMs + tidyWithinMs);
    oracle.findings.hold('P43', isTidy(), () => 'all has ended, and the lines of the queue still keep something');
  }
}
