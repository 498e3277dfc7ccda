// Defines how simulated operators become leaders, crash and pause (`LeaderElection`), and has the implementation that
// most worlds use: the simulation appoints the leader itself, without a Lease object.
import { Actor } from '../kernel/actor.ts';
import type { SeededRandom } from '../kernel/seeded-random.ts';
import type { WorldContext } from '../world-context.ts';
import type { SimulatedOperator } from './simulated-operator.ts';

/** How long after a leader becomes unresponsive a standby takes over. */
const leaseMs = 4_000;

/** Chooses the leader among the simulated operators, and injects the faults that affect leaders. */
export interface LeaderElection {
  begin(): void;
  /** Called when an operator process has started. */
  onOperatorStarted(operator: SimulatedOperator): void;
  /** Called when a term has begun, or has gained namespaces. */
  onTermBegan(operator: SimulatedOperator): void;
  /** Called when a term is about to end. */
  ended?(operator: SimulatedOperator): void;
  /** Kills the process. Its pod starts a new one after `restartMs`. */
  crash(operator: SimulatedOperator, restartMs: number): void;
  /** Freezes the process while time passes. It resumes with stale state. */
  pause(operator: SimulatedOperator, ms: number): void;
  /**
   * Makes another operator the leader while the current one is healthy, so that for a time both believe that they lead.
   */
  causeTwoLeaders(ms: number): void;
  /** How long after `stopFaults` a former leader may still believe that it leads. */
  readonly settlesInMs: number;
  /** Resumes all operators. Eventually one of them leads. */
  stopFaults(): void;
}

/**
 * Models the effects of a Lease: when an operator begins to lead, and when it finds out that it no longer does. Two
 * operators may lead at once for longer than the real Lease would allow.
 */
export class ScriptedLeadership implements LeaderElection {
  readonly settlesInMs = 0;
  readonly #world: WorldContext;
  readonly #chance: SeededRandom;
  readonly #actor = new Actor('lease');
  #leader: SimulatedOperator | undefined;

  constructor(world: WorldContext) {
    this.#world = world;
    this.#chance = world.chance.split('lease');
  }

  begin(): void {
    this.#appoint(this.#standbys()[0]);
  }

  onOperatorStarted(): void {
    // Nothing to do: `#appoint` starts the terms.
  }

  onTermBegan(): void {
    // Nothing to do: this class started the term.
  }

  crash(operator: SimulatedOperator, restartMs: number): void {
    const { timeline, operators } = this.#world;
    operator.actor.kill();
    operators.splice(operators.indexOf(operator), 1);
    timeline.in(restartMs, this.#actor, `${operator.actor.name} starts again`, () => {
      const fresh = this.#world.addOperator(operator.actor.name);
      // A new process in the pod that held the Lease takes it at once.
      if (this.#leader === operator) this.#appoint(fresh);
    });
    this.#takeOverLater(operator);
  }

  pause(operator: SimulatedOperator, ms: number): void {
    const { timeline } = this.#world;
    operator.actor.pause();
    this.#takeOverLater(operator);
    timeline.in(ms, this.#actor, `${operator.actor.name} wakes up`, () => timeline.resume(operator.actor));
  }

  causeTwoLeaders(ms: number): void {
    const [next] = this.#standbys();
    const old = this.#leader;
    if (next === undefined) return;
    this.#appoint(next);
    if (old !== undefined) this.#scheduleLeaseCheck(old, ms);
  }

  stopFaults(): void {
    const { timeline, operators } = this.#world;
    for (const operator of operators) {
      timeline.resume(operator.actor);
      if (operator !== this.#leader) this.#scheduleLeaseCheck(operator, 1_000);
    }
    timeline.in(leaseMs * 2, this.#actor, 'someone leads', () => {
      const [next] = this.#standbys();
      // Without a standby the Lease stays with the dead leader, whose pod is about to start again.
      if (next !== undefined && (this.#leader === undefined || this.#leader.actor.isDead)) this.#appoint(next);
    });
  }

  #takeOverLater(from: SimulatedOperator): void {
    if (this.#leader !== from) return;
    const { timeline } = this.#world;
    timeline.in(leaseMs + this.#chance.between(0, 1_000), this.#actor, 'the lease ran out', () => {
      if (this.#leader !== from || from.actor.state === 'Alive') return;
      const [next] = this.#standbys();
      if (next === undefined) return;
      this.#appoint(next);
      // After it resumes, the old leader notices at its next renewal.
      if (!from.actor.isDead) this.#scheduleLeaseCheck(from, this.#chance.between(0, 3_000));
    });
  }

  #appoint(operator: SimulatedOperator | undefined): void {
    this.#leader = operator;
    operator?.lead();
  }

  /**
   * Schedules the operator's next check of the Lease. The event belongs to the operator, so a paused one checks only
   * after it resumes.
   */
  #scheduleLeaseCheck(operator: SimulatedOperator, ms: number): void {
    this.#world.timeline.in(ms, operator.actor, 'looks at the lease', () => {
      if (this.#leader !== operator) operator.resign();
    });
  }

  #standbys(): readonly SimulatedOperator[] {
    return this.#world.operators.filter((each) => each !== this.#leader && each.actor.state === 'Alive');
  }
}
