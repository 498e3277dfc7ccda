// The relay of a run's transactional outbox: publishes the recorded messages to brokers that the run's Redis cannot
// push to (RabbitMQ, or another Redis), at least once and in order.
import { chunksOf } from '#core/base/chunks.ts';
import { errorText } from '#core/base/error-text.ts';
import { decodeTaskId } from '#core/base/task-id.ts';
import { messageIdOf } from '#core/runs/workflow/publish/message.ts';
import { isCancelledOrAborted } from '#core/runs/workflow/state/aborted.ts';
import { taskSlotOf } from '#core/runs/workflow/state/layout.ts';
import { isInFlight, readSlot } from '#core/runs/workflow/state/slots.ts';
import { BrokerUnavailable } from '#io/brokers/broker.ts';
import { isPaused } from '../ports/paused-run.ts';
import type { RunHandle } from '../run/run-handle.ts';
import type { OutboxMessage } from '../run/outbox.ts';
import type { RunPorts } from '../ports/run-ports.ts';
import { runErrorOf, type RunError } from '../ports/run-error.ts';
import type { LiveRun } from '../run/live-run.ts';

const minRetryDelayMs = 100;
const maxRetryDelayMs = 5_000;
/** Maximum number of messages in one call. If a call fails, it is unknown which of them were sent. */
const publishBatchSize = 500;

type Ports = Pick<RunPorts, 'broker' | 'store' | 'clock' | 'log'>;

/**
 * The sender works concurrently with the engine's decisions about the run, so a broker that accepts nothing delays only
 * its own messages. Messages are sent in the order in which they were decided, one call at a time. A message is retried
 * until its broker has it or its task has ended. That follows from the stored task states alone, so an operator that
 * takes over decides alike.
 *
 * RabbitMQ confirms a message only when it is on disk, and a short task may end before that. So the sender need not
 * always wait for a call's confirmation: once no task waits for any message of the call, later messages may go ahead.
 */
export class OutboxSender {
  readonly #driver: RunHandle;
  readonly #ports: Ports;
  #error: RunError | undefined;
  #sending: Promise<void> = Promise.resolve();
  #isBusy = false;
  #cancelBackoff: (() => void) | undefined;
  #retryMs = minRetryDelayMs;
  #isSendRequested = false;
  /** The call that the sender waits for, and the function that ends this wait. */
  #awaited: { readonly messages: readonly OutboxMessage[]; readonly pass: () => void } | undefined;
  /** The messages of overtaken calls that are still in progress, each with its call. */
  readonly #overtaken = new Map<OutboxMessage, Promise<void>>();
  #isClosed = false;

  constructor(driver: RunHandle, ports: Ports) {
    this.#driver = driver;
    this.#ports = ports;
  }

  /** Why messages could not be sent. Undefined if there are none to send. */
  get error(): RunError | undefined {
    return this.#error === undefined || this.#messagesFor('Send').length === 0 ? undefined : this.#error;
  }

  /**
   * Sends the due messages, unless sending is in progress or backing off after a failure. `wasWritten` means that the
   * store has just acknowledged a change, so the run in memory matches the store.
   */
  send({ wasWritten }: { readonly wasWritten: boolean }): void {
    if (this.#driver.run.outbox.isEmpty || this.#cancelBackoff !== undefined || !this.#mayContinue) return;
    if (!this.#isBusy) {
      this.#sending = this.#flush(wasWritten);
      return;
    }
    this.#isSendRequested = true;
    if (wasWritten && this.#awaited?.messages.every((each) => this.#isOutdated(each)) === true) this.#awaited.pass();
  }

  /** Stops after the call that is under way. */
  close(): void {
    this.#isClosed = true;
    this.#cancelBackoff?.();
  }

  /** Resolves when nothing is under way. */
  async ended(): Promise<void> {
    await this.#sending;
    await Promise.all(this.#overtaken.values());
  }

  /** False while a pass is being written, because its outcome is unknown. `send` is called again after the pass. */
  get #mayContinue(): boolean {
    return !this.#isClosed && this.#driver.run.isCertain;
  }

  get #mustContinue(): boolean {
    return this.#isSendRequested && this.#mayContinue && !this.#driver.run.outbox.isEmpty;
  }

  async #flush(wasWritten: boolean): Promise<void> {
    this.#isBusy = true;
    try {
      let isKnown = wasWritten;
      do {
        this.#isSendRequested = false;
        if (!isKnown && !(await this.#isRevisionCurrent())) return;
        // A call is overtaken only right after the store has acknowledged a change.
        isKnown = (await this.#sendAll()) === 'Passed';
      } while (this.#mustContinue);
      this.#retryMs = minRetryDelayMs;
      this.#setError(undefined);
    } catch (error) {
      this.#retryLater(error);
    } finally {
      this.#isBusy = false;
    }
  }

  /**
   * Checks that the store still has the revision that is in memory. Otherwise another operator may lead, and may have
   * ended attempts that still look due here.
   */
  async #isRevisionCurrent(): Promise<boolean> {
    const { run } = this.#driver;
    const before = run.rev;
    const [found] = await this.#ports.store.revisions([run.key]);
    if (this.#isClosed) return false;
    if (found === before || found === run.rev) return true;
    if (run.isCertain) {
      run.markStale();
      this.#driver.schedule();
    }
    return false;
  }

  async #sendAll(): Promise<'Done' | 'Passed'> {
    if ((await this.#publishDue()) === 'Passed') return 'Passed';
    if (this.#isClosed) return 'Done';
    await this.#drop(this.#messagesFor('Drop'));
    const obsolete = this.#messagesFor('TakeBack');
    if (obsolete.length > 0) await this.#withdraw(obsolete);
    await this.#drop(obsolete);
    return 'Done';
  }

  /** If a queue refuses a message, only the later messages for the queues of that call wait. */
  async #publishDue(): Promise<'Done' | 'Passed'> {
    const blocked = new Set<string | undefined>();
    const isSendable = (message: OutboxMessage): boolean =>
      this.#deliveryOf(message) === 'Send' && (blocked.size === 0 || !blocked.has(this.#queueOf(message)));
    let refusal: BrokerUnavailable | undefined;
    for (const batch of chunksOf(this.#messagesFor('Send'), publishBatchSize)) {
      // Some messages may have been withheld in the meantime.
      const part = this.#isClosed ? [] : batch.filter(isSendable);
      try {
        if (part.length > 0 && (await this.#publishUnlessOvertaken(part)) === 'Passed') return 'Passed';
      } catch (error) {
        if (!(error instanceof BrokerUnavailable && error.isOfOneQueue)) throw error;
        refusal = error;
        for (const message of part) blocked.add(this.#queueOf(message));
      }
    }
    if (refusal !== undefined) throw refusal;
    return 'Done';
  }

  /** Publishes messages, and waits until that is done or later messages may overtake them. */
  async #publishUnlessOvertaken(messages: readonly OutboxMessage[]): Promise<'Done' | 'Passed'> {
    const call = this.#publish(messages);
    const overtaken = new Promise<'Passed'>((resolve) => {
      this.#awaited = { messages, pass: () => resolve('Passed') };
    });
    const outcome = await Promise.race([call, overtaken]).finally(() => (this.#awaited = undefined));
    if (outcome !== 'Passed') return 'Done';
    const ended = call
      .catch((error: unknown) => this.#retryLater(error))
      .finally(() => messages.forEach((message) => this.#overtaken.delete(message)));
    for (const message of messages) this.#overtaken.set(message, ended);
    return outcome;
  }

  /**
   * This is the only point at which a message may be published twice: when its broker took it, but the operator did not
   * learn that or could not record it.
   */
  async #publish(messages: readonly OutboxMessage[]): Promise<void> {
    for (const message of messages) message.progress = 'Leaving';
    try {
      await this.#ports.broker.publish(messages.map(({ entry }) => entry));
    } catch (error) {
      this.#settle(messages, 'Unknown');
      throw error;
    }
    this.#settle(messages, 'Sent');
    await this.#drop(messages);
  }

  #settle(messages: readonly OutboxMessage[], progress: OutboxMessage['progress']): void {
    const isAwaited = messages.some((message) => message.isAwaited);
    for (const message of messages) {
      message.progress = progress;
      message.isAwaited = false;
    }
    if (isAwaited) this.#driver.schedule();
  }

  async #drop(messages: readonly OutboxMessage[]): Promise<void> {
    if (messages.length === 0) return;
    const { run } = this.#driver;
    await this.#ports.store.clearOutbox(
      run.key,
      messages.map(({ text }) => text),
    );
    if (run.outbox.remove(messages)) this.#driver.schedule();
  }

  /**
   * Withdraws obsolete messages, because a failed call may still have reached its broker. Messages that wait in a queue
   * are removed, and the others are revoked.
   */
  async #withdraw(messages: readonly OutboxMessage[]): Promise<void> {
    const { broker } = this.#ports;
    const remaining = new Set(messages.map(({ id }) => id));
    for (const [queue, sent] of Map.groupBy(messages, (message) => this.#queueOf(message))) {
      if (queue === undefined) continue;
      for (const id of await broker.withdraw(queue, new Set(sent.map(({ id }) => id)))) remaining.delete(id);
    }
    if (remaining.size > 0) await broker.revoke(remaining);
  }

  #queueOf({ id }: OutboxMessage): string | undefined {
    const { run } = this.#driver;
    const fields = decodeTaskId(id);
    const isOfRun = fields !== undefined && fields.round === run.identity.round;
    const at = isOfRun ? taskSlotOf(run.plan, run.view.state.maps, fields) : undefined;
    return at === undefined ? undefined : run.queueOf(at);
  }

  #messagesFor(delivery: OutboxDelivery): readonly OutboxMessage[] {
    const { messages } = this.#driver.run.outbox;
    return messages.filter((message) => !this.#overtaken.has(message) && this.#deliveryOf(message) === delivery);
  }

  #isOutdated(message: OutboxMessage): boolean {
    const delivery = this.#deliveryOf(message);
    return delivery === 'Drop' || delivery === 'TakeBack';
  }

  #deliveryOf(message: OutboxMessage): OutboxDelivery {
    return deliveryOf(message, this.#driver.run);
  }

  #retryLater(error: unknown): void {
    if (this.#isClosed) return;
    const { clock, log } = this.#ports;
    const { reason, message } = runErrorOf(error);
    const why =
      reason === 'OperatorError'
        ? message
        : "the run's messages could not be sent, and are retried until the broker accepts them";
    const fields = { workflow: this.#driver.run.key.uid, retryMs: this.#retryMs };
    log.warn({ ...fields, error: errorText(error) }, why);
    this.#cancelBackoff?.();
    this.#cancelBackoff = clock.after(this.#retryMs, () => {
      this.#cancelBackoff = undefined;
      this.send({ wasWritten: false });
    });
    this.#retryMs = Math.min(maxRetryDelayMs, this.#retryMs * 2);
    this.#setError({ reason, message: reason === 'OperatorError' ? message : `${why}: ${errorText(error)}` });
  }

  #setError(error: RunError | undefined): void {
    const hasChanged = error?.message !== this.#error?.message;
    this.#error = error;
    // The next pass reports the error. It also withholds messages that could not be withheld while they were being
    // sent.
    if (hasChanged) this.#driver.schedule();
  }
}

/**
 * What to do with an outbox message:
 * - `Send`: publish it.
 * - `Keep`: do not publish it now.
 * - `Drop`: its broker has it, or it is obsolete and was never sent.
 * - `TakeBack`: it is obsolete and may have been sent, so withdraw it.
 */
type OutboxDelivery = 'Send' | 'Keep' | 'Drop' | 'TakeBack';

/**
 * Decides what `OutboxSender` does with each message in a run's outbox (messages that are stored but not yet
 * published). The decision follows from the stored state of the message's task, so a new leader decides the same.
 */
function deliveryOf(message: OutboxMessage, run: LiveRun): OutboxDelivery {
  if (message.progress === 'Sent') return 'Drop';
  const slot = slotOf(message, run);
  if (slot === undefined) return obsoleteDelivery(message, run);
  // A worker has reported on this message. So it was sent, although the sender could not record that.
  if (slot.state !== 'Published') return 'Drop';
  return message.isWithheld || isCancelledOrAborted(run.plan, run.view.state, slot.place) || isPaused(run)
    ? 'Keep'
    : 'Send';
}

/**
 * Decides for a message whose state slot has ended or belongs to another attempt. The message is kept until the store
 * has acknowledged that change.
 */
function obsoleteDelivery({ progress }: OutboxMessage, { isAhead }: LiveRun): OutboxDelivery {
  if (isAhead) return 'Keep';
  return progress === 'Waiting' ? 'Drop' : 'TakeBack';
}

/** The state and position of the state slot that waits for exactly this message. Undefined if there is none. */
function slotOf({ id }: OutboxMessage, { identity, view: { plan, state } }: LiveRun) {
  const fields = decodeTaskId(id);
  const step = plan.steps[fields?.step ?? -1];
  if (fields === undefined || step?.kind !== 'Task' || fields.round !== identity.round) return undefined;
  const at = taskSlotOf(plan, state.maps, fields);
  if (at === undefined) return undefined;
  const slot = readSlot(state.slots, at);
  if (!isInFlight(slot.state) || messageIdOf(identity, fields, slot) !== id) return undefined;
  return { place: fields, state: slot.state };
}
