// Maps the task ids that Celery clients chose (client ids) to the engine's own ids, which encode run, step and attempt,
// and back, for all runs of an engine. Only one task at a time may use a client id, because two results under one id
// could not be told apart.
import { isOver } from '#core/runs/workflow/evaluate/element-state.ts';
import type { RunView } from '#core/runs/workflow/evaluate/run-view.ts';
import { forEachClientId } from '#core/runs/workflow/publish/client-id.ts';
import { taskIdOf, type RunIdentity } from '#core/runs/workflow/publish/message.ts';
import type { StepMember } from '#core/runs/workflow/state/expanded-map.ts';
import { taskSlotOf } from '#core/runs/workflow/state/layout.ts';
import { readSlot } from '#core/runs/workflow/state/slots.ts';

/** The part of a `LiveRun` that the registry needs. */
export interface HoldingRun {
  readonly identity: RunIdentity;
  readonly view: RunView;
  readonly isAhead: boolean;
}

/** The first attempt of a task, whose message has a client id. */
interface Holder {
  readonly run: HoldingRun;
  readonly slot: number;
  readonly clientId: string;
  readonly encodedId: string;
}

/** The encoded id of a task's first attempt. Only that attempt can have a client id on the wire. */
export function firstIdOf({ identity: { run48 } }: HoldingRun, { step, member }: StepMember): string {
  return taskIdOf({ run48, round: 0 }, { step, member, attempt: 0 });
}

/** Which task holds each client id. The state slots record this (`Slot.given`), so another operator can rebuild it. */
export class ClientIdRegistry {
  /** Called when an id is taken while the registry is empty. */
  onFirst: () => void = () => undefined;
  readonly #byClientId = new Map<string, Holder>();
  readonly #byEncoded = new Map<string, Holder>();
  readonly #byRun = new Map<HoldingRun, Holder[]>();

  get isEmpty(): boolean {
    return this.#byRun.size === 0;
  }

  encodedIdOf(clientId: string): string | undefined {
    return this.#byClientId.get(clientId)?.encodedId;
  }

  clientIdOf(encodedId: string): string | undefined {
    return this.#byEncoded.get(encodedId)?.clientId;
  }

  /** Whether a task other than the one in this state slot still needs the id. */
  isHeldByOther(clientId: string, run: HoldingRun, slot: number | undefined): boolean {
    const holder = this.#byClientId.get(clientId);
    if (holder === undefined || (holder.run === run && holder.slot === slot)) return false;
    const { identity, view, isAhead } = holder.run;
    return identity.round === 0 && (isAhead || !isOver(view.evaluation.states[holder.slot] ?? 'Skipped'));
  }

  /** Assigns the id to a task's first attempt. Returns false if another task still needs it. */
  take(clientId: string, run: HoldingRun, at: StepMember & { readonly slot: number }): boolean {
    if (this.isHeldByOther(clientId, run, at.slot)) return false;
    const holder = { run, slot: at.slot, clientId, encodedId: firstIdOf(run, at) };
    const before = this.#byClientId.get(clientId);
    if (before?.run === run && before.slot === at.slot) return true;
    if (before !== undefined) this.#byEncoded.delete(before.encodedId);
    const isFirst = this.isEmpty;
    const ofRun = this.#byRun.get(run) ?? [];
    ofRun.push(holder);
    this.#byRun.set(run, ofRun);
    this.#byClientId.set(clientId, holder);
    this.#byEncoded.set(holder.encodedId, holder);
    if (isFirst) this.onFirst();
    return true;
  }

  /** Registers the ids that the state slots of a run record. Call it when the run was loaded from its store. */
  takeRecorded(run: HoldingRun): void {
    const { plan, state } = run.view;
    forEachClientId(plan, (id, { index: step }, member) => {
      const slot = taskSlotOf(plan, state.maps, { step, member });
      if (slot !== undefined && readSlot(state.slots, slot).given) this.take(id, run, { step, member, slot });
    });
  }

  release(run: HoldingRun): void {
    for (const holder of this.#byRun.get(run) ?? []) {
      if (this.#byClientId.get(holder.clientId) === holder) this.#byClientId.delete(holder.clientId);
      if (this.#byEncoded.get(holder.encodedId) === holder) this.#byEncoded.delete(holder.encodedId);
    }
    this.#byRun.delete(run);
  }
}
