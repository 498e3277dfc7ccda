import { objectPath, resources } from '#io/kube/resource.ts';
import { leaseTimes } from '#operator/control/leader-election.ts';
import { Actor } from '../kernel/actor.ts';
import { plainGate } from '../shares/operator-gate.ts';
import type { Surroundings } from '../surroundings.ts';
import type { Leading } from './leadership.ts';
import type { SimulatedOperator } from './simulated-operator.ts';

export const leaseName = { namespace: 'team', name: 'arpeggio-operator' } as const;

/** A holder that cannot renew, or whose Lease was taken away, leads on beside its successor for so long at most. */
const mayBeTwoMs = leaseTimes.renewWithinMs + 500;

/** Operators lead by the product's own Lease and gate; two at once only until the first had time to notice. */
export class LeaseLeadership implements Leading {
  readonly #world: Surroundings;
  readonly #actor = new Actor('fate');
  #processes = 0;
  /** Since when an operator that leads has been awake. */
  readonly #awakeSinceMs = new Map<SimulatedOperator, number>();

  constructor(world: Surroundings) {
    this.#world = world;
  }

  begin(): void {
    // They contend by themselves.
  }

  joined(operator: SimulatedOperator): void {
    this.#processes += 1;
    operator.contend(plainGate(leaseName, `${operator.actor.name}_${this.#processes}`));
  }

  began(operator: SimulatedOperator): void {
    this.#noticeFrom(operator);
  }

  get settlesInMs(): number {
    return mayBeTwoMs;
  }

  crash(operator: SimulatedOperator, restartMs: number): void {
    const { timeline, operators } = this.#world;
    operator.actor.kill();
    operators.splice(operators.indexOf(operator), 1);
    timeline.in(restartMs, this.#actor, `${operator.actor.name} starts again`, () => {
      this.#world.addOperator(operator.actor.name);
    });
  }

  pause(operator: SimulatedOperator, ms: number): void {
    operator.actor.pause();
    this.#world.timeline.in(ms, this.#actor, `${operator.actor.name} wakes up`, () => this.#wake(operator));
  }

  /** Someone deletes the Lease: whoever asks first has it, while its holder has not noticed. */
  second(): void {
    this.#world.api.handle({ method: 'DELETE', path: objectPath(resources.leases, leaseName) });
  }

  calm(): void {
    for (const operator of this.#world.operators) this.#wake(operator);
  }

  #wake(operator: SimulatedOperator): void {
    const { timeline } = this.#world;
    if (operator.actor.state !== 'Paused') return;
    timeline.resume(operator.actor);
    this.#noticeFrom(operator);
  }

  /** From now on it has time to notice whether another one leads. */
  #noticeFrom(operator: SimulatedOperator): void {
    const { timeline } = this.#world;
    this.#awakeSinceMs.set(operator, timeline.nowMs);
    timeline.in(mayBeTwoMs, this.#actor, 'one leads', () => this.#judge());
  }

  #judge(): void {
    const { oracle, operators, timeline } = this.#world;
    const latestMs = timeline.nowMs - mayBeTwoMs;
    const leading = operators.filter((each) => {
      const sinceMs = this.#awakeSinceMs.get(each) ?? -Infinity;
      return each.isLeading && each.actor.state === 'Alive' && sinceMs <= latestMs;
    });
    const [one, other] = leading;
    oracle.hold('P9', other === undefined, () => `${one?.actor.name} and ${other?.actor.name} lead at once`);
  }
}
