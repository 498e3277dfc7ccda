// Workers of pools write an attempt event when a task starts or ends (`core/tasks/attempts/attempt-event.ts`). This
// file applies those events to the runs. An event from the worker that holds a task takes precedence over anything
// inferred from queues or timeouts. Workers outside of pools write no events, so a result from one of them always
// counts.
import { decodeAttemptEvent, isAttemptEventText, type AttemptEvent } from '#core/tasks/attempts/attempt-event.ts';
import { errorText } from '#core/base/error-text.ts';
import { decodeTaskId, encodeTaskId, type TaskIdFields } from '#core/base/task-id.ts';
import { mayHaveEnded, statusOf } from '#core/celery/results/result-meta.ts';
import {
  endsStep,
  isAttemptActive,
  observeAttemptEvent,
  wasInterrupted,
} from '#core/runs/workflow/decide/observe-attempt-event.ts';
import { isWithinAborted } from '#core/runs/workflow/state/aborted.ts';
import { taskSlotOf } from '#core/runs/workflow/state/layout.ts';
import { slotStateAt } from '#core/runs/workflow/state/slots.ts';
import { readAttemptEvents } from '../ports/attempt-events.ts';
import type { RunPorts } from '../ports/run-ports.ts';
import type { RunHandle } from '../run/run-handle.ts';
import type { Outstanding } from '../run/outstanding.ts';
import { RevokedMessages } from '../stopping/revoked-messages.ts';
import { beginEventTimeoutMs, selectWithRunningParts, stateOfRevoked } from '../stopping/unstopped-tasks.ts';

export interface WorkerReportsDeps {
  readonly find: (run48: string) => RunHandle | undefined;
  /** Passes a stored result to its run. */
  readonly deliver: (id: string, text: string) => void;
  /** Requests a sweep of all results. */
  readonly sweepSoon: () => void;
}

export interface Unaccounted {
  /** Attempts that no event reports as held by a worker, now or earlier. */
  readonly silent: readonly Outstanding[];
  /** Attempts that were replaced, and wait for the tasks of their replacement. */
  readonly replaced: readonly Outstanding[];
}

/** Sits between the result store and the runs, and checks results against attempt events. */
export class WorkerReports {
  readonly #ports: Pick<RunPorts, 'results' | 'log' | 'clock'>;
  readonly #deps: WorkerReportsDeps;
  readonly #revoked: RevokedMessages;

  constructor(ports: Pick<RunPorts, 'results' | 'broker' | 'log' | 'clock'>, deps: WorkerReportsDeps) {
    this.#ports = ports;
    this.#deps = deps;
    this.#revoked = new RevokedMessages(ports, deps.find);
  }

  /** Handles the text of a result or of an attempt event. */
  receive(id: string, text: string): void {
    if (isAttemptEventText(text)) this.#inBackground(this.#onAttemptEvent(id, text));
    else if (statusOf(text) === 'REVOKED') this.#inBackground(this.#onRevoked(id, text));
    else if (statusOf(text) === 'FAILURE' && this.#isBeingStopped(id)) this.#inBackground(this.#deliverEnd(id, text));
    else this.#deps.deliver(id, text);
  }

  /** Applies the events of attempts that have no result, and returns the attempts that no worker accounts for. */
  async unaccounted(silent: readonly Outstanding[]): Promise<Unaccounted> {
    if (silent.length === 0) return { silent, replaced: [] };
    const events = await readAttemptEvents(
      this.#ports,
      silent.map(({ id }) => id),
    );
    const ending: Promise<unknown>[] = [];
    const others = silent.filter(({ id, driver, slot }, index) => {
      const event = events[index];
      const fields = decodeTaskId(id);
      if (event === undefined || fields === undefined) return true;
      if (endsStep(event)) ending.push(this.#end(fields, event));
      else if (wasInterrupted(event)) this.#observe(fields, event);
      // A start is observed only once, because each one restarts the task's `timeLimit`.
      else if (isAttemptActive(event) && slotStateAt(driver.run.view.state.slots, slot) !== 'Running')
        this.#observe(fields, event);
      return !endsStep(event) && !isAttemptActive(event);
    });
    await Promise.all(ending);
    return { silent: others, replaced: silent.filter((_, index) => events[index]?.attempt === 'Replaced') };
  }

  async #onAttemptEvent(id: string, text: string): Promise<void> {
    const fields = decodeTaskId(id);
    const event = decodeAttemptEvent(text);
    if (fields?.kind !== 'Record' || event === undefined || this.#deps.find(fields.run48) === undefined) return;
    if (!endsStep(event)) this.#observe(fields, event);
    // A worker closes a part just after it has reported its end.
    else if ((await this.#end(fields, event)) === 'AwaitsParts') this.#deps.sweepSoon();
  }

  /** A task may store a result by itself and then raise Ignore. So an event ends a step only if there is no result. */
  async #end(fields: TaskIdFields, event: AttemptEvent): Promise<'AwaitsParts' | 'Done'> {
    const id = encodeTaskId({ ...fields, kind: 'Message' });
    if (await this.#awaitsParts(id)) return 'AwaitsParts';
    const [result] = await this.#ports.results.preview([id]);
    const isRevocation = event.attempt === 'Stopped' && statusOf(result?.head ?? '') === 'REVOKED';
    if (result === undefined || isRevocation || !mayHaveEnded(result.head)) this.#observe(fields, event);
    else this.#deps.sweepSoon();
    return 'Done';
  }

  async #deliverEnd(id: string, text: string): Promise<void> {
    if (!(await this.#awaitsParts(id))) this.#deps.deliver(id, text);
  }

  async #awaitsParts(id: string): Promise<boolean> {
    return this.#isBeingStopped(id) && (await selectWithRunningParts([id], this.#ports)).has(id);
  }

  async #onRevoked(id: string, text: string, mayAwaitEvent = true): Promise<void> {
    const [event] = await readAttemptEvents(this.#ports, [id]);
    const state = stateOfRevoked(text, event);
    const isBeingStopped = this.#isBeingStopped(id);
    // Nobody repeats a Replaced event, so only the grace period of a cancel limits the wait for its tasks.
    if (state === 'Running' && (isBeingStopped || event?.attempt === 'Begun')) return;
    const mayHaveBegun = state === 'Unconfirmed' && (isBeingStopped || (await this.#isTaken(id)));
    if (mayHaveBegun && mayAwaitEvent) this.#recheckRevokedLater(id, text);
    else await this.#deliverEnd(id, text);
  }

  /** Withdraws the message unless a worker has taken it. Once its step has ended, no operator looks for it. */
  async #isTaken(id: string): Promise<boolean> {
    return (await this.#revoked.withdrawRevoked(id))?.has(id) === true;
  }

  /**
   * Rechecks a revoke after a delay. A revoke without `terminate` does not stop a running task, and in its first second
   * no event reports that it runs.
   */
  #recheckRevokedLater(id: string, text: string): void {
    this.#ports.clock.after(beginEventTimeoutMs, () => {
      const isDriven = this.#deps.find(decodeTaskId(id)?.run48 ?? '') !== undefined;
      if (isDriven) this.#inBackground(this.#onRevoked(id, text, false));
    });
  }

  #isBeingStopped(id: string): boolean {
    const fields = decodeTaskId(id);
    const view = this.#deps.find(fields?.run48 ?? '')?.run.view;
    if (fields === undefined || view?.state.cancelled !== '') return true;
    return (
      taskSlotOf(view.plan, view.state.maps, fields) !== undefined && isWithinAborted(view.plan, view.state, fields)
    );
  }

  #observe(fields: TaskIdFields, event: AttemptEvent): void {
    const driver = this.#deps.find(fields.run48);
    const observation = observeAttemptEvent(fields, event);
    if (observation !== undefined && driver?.run.identity.round === fields.round) driver.observe(observation);
  }

  #inBackground(work: Promise<void>): void {
    work.catch((error: unknown) => {
      this.#ports.log.warn(
        { error: errorText(error) },
        'could not read the outcome of a task; the next periodic poll for results will pick it up',
      );
    });
  }
}
