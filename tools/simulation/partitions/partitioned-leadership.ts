// Starts, rolls out and stops several simulated operators that partition the namespaces with the product's own Lease.
// It checks that no namespace has two certain leaders, and that the partitions end up even (invariant P9).
import { partitionTimes } from '#operator/partitions/hold-partition.ts';
import { LeaseLeadership, leaseName } from '../actors/lease-leadership.ts';
import type { SimulatedOperator } from '../actors/simulated-operator.ts';
import { Actor } from '../kernel/actor.ts';
import { namespace, type WorldContext } from '../world-context.ts';
import type { PartitionConfig } from './partition-config.ts';
import { partitionedElection } from './operator-election.ts';

const releasedName = 'operator-released';

/** By then a crashed pod has restarted, unresponsive operators are removed, and the namespaces are rebalanced. */
const evenWithinMs = 8_000 + 15_000 + partitionTimes.rebalanceAfterMs;

/** An operator without partitioning holds the Lease as the released versions do. */
export class PartitionedLeadership extends LeaseLeadership {
  readonly #world: WorldContext;
  readonly #config: PartitionConfig;
  readonly #actor = new Actor('deployment');
  #replicas = 0;
  #pods = 0;
  #processes = 0;
  #handOvers = 0;
  #isReleasedGone = false;

  constructor(world: WorldContext, config: PartitionConfig) {
    super(world);
    this.#world = world;
    this.#config = config;
  }

  override get settlesInMs(): number {
    return evenWithinMs + 1;
  }

  override begin(): void {
    const { startsAtMs, rolloutsAtMs, released } = this.#config;
    if (released !== undefined) {
      this.#at(released.fromMs, 'a released operator starts', () => this.#world.addOperator(releasedName));
      this.#at(released.toMs, 'the released operator stops', () => this.#stopReleased());
    }
    for (const atMs of startsAtMs) this.#at(atMs, 'an operator starts', () => this.#scaleUp());
    for (const atMs of rolloutsAtMs) this.#at(atMs, 'a rollout', () => this.#replaceOldest());
  }

  override onOperatorStarted(operator: SimulatedOperator): void {
    const { name } = operator.actor;
    this.#processes += 1;
    if (name !== releasedName) operator.contend(partitionedElection(leaseName, String(this.#processes), this.#config));
    else if (this.#isReleasedGone) this.#stop(operator);
    else super.onOperatorStarted(operator);
  }

  override onTermBegan(operator: SimulatedOperator): void {
    if (operator.isLeading) super.onTermBegan(operator);
    const { operators, oracle } = this.#world;
    // Deleting the Lease also deletes the assignment of namespaces.
    if (oracle.aftermath.isActive(/^TwoLeaders/)) return;
    for (const each of [namespace, ...this.#config.neighbours]) {
      const names = operators.filter((one) => one.worksIn(each) && one.isCertain).map(({ actor }) => actor.name);
      oracle.assert('P9', names.length <= 1, () => `${names.join(' and ')} are each certain to lead alone in ${each}`);
    }
  }

  /** For a run, a handover is a restart of its operator, and gets the same allowances. */
  ended(operator: SimulatedOperator): void {
    this.#handOvers += 1;
    if (operator.isLeading) this.#world.faults.record(`OperatorHandsOver!${this.#handOvers}`);
  }

  override stopFaults(): void {
    super.stopFaults();
    this.#stopReleased();
    while (this.#replicas < this.#config.startsAtMs.length) this.#scaleUp();
    this.#world.timeline.in(evenWithinMs, this.#actor, 'the work is divided', () => this.#checkPartitions());
  }

  #checkPartitions(): void {
    const { operators, oracle } = this.#world;
    const { neighbours, busy } = this.#config;
    for (const each of neighbours) {
      const { length } = operators.filter((one) => one.worksIn(each));
      oracle.assert('P9', length === 1, () => `${length} operators work in ${each} long after the last fault`);
    }
    // The namespace with the runs may or may not count, because an operator may not have seen its objects.
    const sizes = operators.map((one) => neighbours.filter((each) => one.worksIn(each)).length);
    const isEven = busy.length > 0 || Math.max(...sizes) - Math.min(...sizes) <= 2;
    oracle.assert('P9', isEven, () => `the operators have ${sizes.join(', ')} namespaces long after the last fault`);
  }

  #at(atMs: number, what: string, act: () => unknown): void {
    const { timeline, faults } = this.#world;
    timeline.at(atMs, this.#actor, what, () => {
      if (!faults.isQuiet) act();
    });
  }

  #scaleUp(): void {
    this.#replicas += 1;
    this.#addPod();
  }

  #addPod(): void {
    this.#pods += 1;
    this.#world.addOperator(`operator-${this.#pods}`);
  }

  #replaceOldest(): void {
    const old = this.#world.operators.find(
      ({ actor, isStopping }) => actor.name !== releasedName && actor.state === 'Alive' && !isStopping,
    );
    if (old === undefined) return;
    this.#addPod();
    this.#stop(old);
  }

  #stopReleased(): void {
    this.#isReleasedGone = true;
    for (const operator of this.#world.operators) if (operator.actor.name === releasedName) this.#stop(operator);
  }

  /** Stops an operator as SIGTERM does. A paused process gets the signal when it resumes. */
  #stop(operator: SimulatedOperator): void {
    const { operators, timeline } = this.#world;
    const exit = async (): Promise<void> => {
      await operator.stop();
      operator.actor.kill();
      if (operators.includes(operator)) operators.splice(operators.indexOf(operator), 1);
    };
    timeline.in(0, operator.actor, 'is asked to stop', () => void exit());
  }
}
