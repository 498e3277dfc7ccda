// When a Celery worker receives a revoke, it stores REVOKED for the task id, even if the message still waits in a queue
// that the worker does not serve. A worker that starts later might not know of the revoke, and run the task. So when
// the engine sees REVOKED, it removes the task's message from its queue.
import { decodeTaskId } from '#core/base/task-id.ts';
import { messageIdOf, taskIdOf } from '#core/runs/workflow/publish/message.ts';
import { isCancelledOrAborted } from '#core/runs/workflow/state/aborted.ts';
import { taskSlotOf } from '#core/runs/workflow/state/layout.ts';
import { isInFlight, readSlot } from '#core/runs/workflow/state/slots.ts';
import type { RunPorts } from '../ports/run-ports.ts';
import type { RunHandle } from '../run/run-handle.ts';
import type { Outstanding } from '../run/outstanding.ts';
import { tryWithdraw, type WithdrawalOutcome } from './withdraw.ts';

/** Batches the searches for revoked messages of one engine. */
export class RevokedMessages {
  readonly #ports: Pick<RunPorts, 'broker' | 'results' | 'log'>;
  readonly #find: (run48: string) => RunHandle | undefined;
  /** Attempts that are revoked during one search of the queues share the next search. */
  readonly #next = new Map<string, Outstanding>();
  /**
   * The search in progress for each id. With RabbitMQ a search broadcasts a revoke, so workers store REVOKED again
   * while it runs.
   */
  readonly #searches = new Map<string, Promise<ReadonlySet<string>>>();
  #searched: Promise<ReadonlySet<string>> = Promise.resolve(new Set());

  constructor(ports: Pick<RunPorts, 'broker' | 'results' | 'log'>, find: (run48: string) => RunHandle | undefined) {
    this.#ports = ports;
    this.#find = find;
  }

  /**
   * Handles an unconfirmed REVOKED. Returns the search for its message, or undefined if none is needed. A search
   * resolves to the ids of the attempts that a worker had already claimed.
   */
  withdrawRevoked(id: string): Promise<ReadonlySet<string>> | undefined {
    const waiting = this.#waiting(id);
    if (waiting === undefined) return undefined;
    if (this.#searches.has(id)) return this.#searches.get(id);
    const search = async (): Promise<ReadonlySet<string>> => {
      const all = [...this.#next.values()];
      this.#next.clear();
      const outcome = await tryWithdraw(all, this.#ports).finally(() => {
        for (const each of all) this.#searches.delete(each.id);
      });
      return takenAmong(all, outcome);
    };
    if (this.#next.size === 0) this.#searched = this.#searched.then(search, search);
    this.#next.set(id, waiting);
    this.#searches.set(id, this.#searched);
    return this.#searched;
  }

  /** The attempt in flight that has this id. One that is being cancelled is left to `Cancellation`. */
  #waiting(id: string): Outstanding | undefined {
    const fields = decodeTaskId(id);
    const driver = fields === undefined ? undefined : this.#find(fields.run48);
    if (fields === undefined || driver === undefined) return undefined;
    const { identity, view } = driver.run;
    const at = taskSlotOf(view.plan, view.state.maps, fields);
    if (at === undefined || isCancelledOrAborted(view.plan, view.state, fields)) return undefined;
    const slot = readSlot(view.state.slots, at);
    const position = { step: fields.step, member: fields.member, attempt: slot.attempt };
    if (!isInFlight(slot.state) || taskIdOf(identity, position) !== id) return undefined;
    return { driver, slot: at, ...position, id, messageId: messageIdOf(identity, position, slot) };
  }
}

function takenAmong(all: readonly Outstanding[], { withdrawn, unanswered }: WithdrawalOutcome): ReadonlySet<string> {
  const others = new Set([...withdrawn, ...unanswered]);
  return new Set(all.filter((each) => !others.has(each)).map(({ id }) => id));
}
