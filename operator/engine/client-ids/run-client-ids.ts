// Decides for the attempts of one run whether a message carries the task id that a Celery client chose, and whether the
// client has revoked that id.
import { utf8Length } from '#core/base/utf8-length.ts';
import { clientIdOf } from '#core/runs/workflow/publish/client-id.ts';
import type { StepMember } from '#core/runs/workflow/state/expanded-map.ts';
import { readSlot, tickMs } from '#core/runs/workflow/state/slots.ts';
import type { RunPorts } from '../ports/run-ports.ts';
import type { DueAttempt } from '../backpressure/due-attempts.ts';
import { firstIdOf, type ClientIdRegistry, type HoldingRun } from './client-id-registry.ts';
import type { Revoke } from './revoked-ids.ts';
import { clusterStartOf } from '#core/runs/workflow/state/run-state.ts';

/** AMQP carries a message's id in `correlation_id`, a short string of at most this length. */
const maxAmqpIdBytes = 255;

export interface ClientIdPorts extends Pick<RunPorts, 'revoked'> {
  readonly clientIds: ClientIdRegistry;
}

/** One run's view of the engine's client ids and revokes. */
export class RunClientIds {
  readonly #run: HoldingRun;
  readonly #ports: ClientIdPorts;

  constructor(run: HoldingRun, ports: ClientIdPorts) {
    this.#run = run;
    this.#ports = ports;
  }

  /** Reserves and returns the client id, if the message of this attempt may use it. */
  take({ at, step, member, route }: DueAttempt): string | undefined {
    const { view, identity } = this.#run;
    const id = clientIdOf(view.plan, { step: step.index, member });
    if (id === undefined || identity.round > 0 || readSlot(view.state.slots, at).attempt > 0) return undefined;
    if (route.sentBy === 'Outbox' && utf8Length(id) > maxAmqpIdBytes) return undefined;
    return this.#ports.clientIds.take(id, this.#run, { step: step.index, member, slot: at }) ? id : undefined;
  }

  /**
   * A client's revoke of a task's client id. Revokes from before the current round do not count, because the round was
   * requested despite them.
   */
  revokeOf(at: StepMember): Revoke | undefined {
    const { view, identity } = this.#run;
    const id = clientIdOf(view.plan, at);
    if (id === undefined) return undefined;
    const revoke = this.#ports.revoked?.byClient(id, () => firstIdOf(this.#run, at), clusterStartOf(view.state));
    const roundTicks = identity.roundsAt.at(-1);
    if (revoke === undefined || roundTicks === undefined) return revoke;
    return revoke.atMs > clusterStartOf(view.state) + roundTicks * tickMs ? revoke : undefined;
  }
}
