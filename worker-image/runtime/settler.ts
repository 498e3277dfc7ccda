// Sends the settlements of finished tasks to the broker in batches. A settlement is a task's results, the messages that
// follow it, and its acknowledgement. Failures are retried forever, so that no finished task is lost.
import { resultKeyPrefix } from '#core/celery/results/result-meta.ts';
import { isTemporaryRefusal } from '#core/connection/temporary-refusals.ts';
import { refusalIn } from '#core/tasks/execution/refused-write.ts';
import type { StepClaim } from '#core/runs/worker-driven/step-claim.ts';
import { BrokerUnavailable, type Consumer, type Settlement } from '#io/brokers/broker.ts';
import { isRedisFull } from '#io/redis/full-redis.ts';
import { tryUntilStored, type RetryPorts } from './try-until-stored.ts';

type SettlerPorts = RetryPorts & { readonly consumer: Pick<Consumer, 'settle' | 'publishAhead' | 'canPipelineClaim'> };

/** A request in progress, behind which the worker may already claim messages for the slots that it will free. */
export interface FreeingSlots {
  readonly count: number;
  /** Resolves when the slots are free, or when the request has failed. */
  readonly answered: Promise<undefined>;
}

interface PendingSettlement {
  readonly settlement: Settlement;
  readonly done: () => void;
}

/**
 * While one request is in progress, further settlements are collected for the next. On RabbitMQ their messages are
 * published early, so that the next step of a chain does not wait for the confirmation of the step before. Results and
 * acknowledgements keep their order.
 */
export class Settler {
  readonly #ports: SettlerPorts;
  #pending: PendingSettlement[] = [];
  #state: 'Idle' | 'Gathering' | 'Sending' = 'Idle';
  readonly #isAlone: () => boolean;
  readonly #onFreeing: (() => void) | undefined;
  freeing: FreeingSlots | undefined;

  /**
   * `isAlone`: whether no other task could add to a batch now. The batch is then sent at the next tick, without waiting
   * for the event loop.
   */
  constructor(ports: SettlerPorts, isAlone = () => false, onFreeing?: () => void) {
    this.#onFreeing = onFreeing;
    this.#isAlone = isAlone;
    this.#ports = ports;
  }

  /** Resolves when the broker has the settlement. Waits while the broker is unreachable. */
  settle(settlement: Settlement): Promise<void> {
    return new Promise((resolve) => {
      this.#pending.push({ settlement, done: resolve });
      if (this.#state === 'Sending') this.#ports.consumer.publishAhead?.(settlement);
      if (this.#state !== 'Idle') return;
      this.#state = 'Gathering';
      if (this.#isAlone()) process.nextTick(() => void this.#send());
      else setImmediate(() => void this.#send());
    });
  }

  /** Settles a step together with its claim (`Settlement.step`). Resolves to false if it must still be claimed. */
  async endStep(settlement: Settlement, claim: StepClaim): Promise<boolean> {
    let isEnded = true;
    const onDeclined = (): void => {
      isEnded = false;
    };
    await this.settle({ ...settlement, step: { claim, onDeclined } });
    return isEnded;
  }

  async #send(): Promise<void> {
    this.#state = 'Sending';
    while (this.#pending.length > 0) {
      const batch = this.#pending;
      this.#pending = [];
      await this.#settleAll(batch, true);
    }
    this.#state = 'Idle';
  }

  /**
   * Settles a batch. If the broker rejects it permanently, or one of its queues accepts no messages now, each
   * settlement is sent separately, so that one does not block the others.
   */
  async #settleAll(batch: readonly PendingSettlement[], isNew = false): Promise<void> {
    const settlements = batch.map(({ settlement }) => settlement);
    // Only the first attempt is expected to succeed.
    let mayPipeline = isNew && this.#ports.consumer.canPipelineClaim?.(settlements) === true;
    const wasAccepted = await tryUntilStored(this.#ports, () => {
      const attempt = this.#trySettle(settlements, mayAffectOnlyOne);
      if (mayPipeline) void this.#offerSlots(settlements, attempt);
      mayPipeline = false;
      return attempt;
    });
    const [only] = batch;
    if (wasAccepted) for (const { done } of batch) done();
    else if (batch.length === 1 && only !== undefined) void this.#settleAlone(only);
    else for (const each of batch) await this.#settleAll([each]);
  }

  async #offerSlots(settlements: readonly Settlement[], attempt: Promise<unknown>): Promise<void> {
    const { promise: answered, resolve } = Promise.withResolvers<undefined>();
    this.freeing = { count: settlements.filter(({ tag }) => tag !== undefined).length, answered };
    this.#onFreeing?.();
    try {
      await attempt;
    } catch {
      // `#settleAll` tries again.
    }
    this.freeing = undefined;
    // The slots are released by promise callbacks, which all run before the next tick.
    process.nextTick(resolve, undefined);
  }

  /** Retries until the queue accepts the messages. Only the task that has sent them waits for that. */
  async #settleAlone(only: PendingSettlement): Promise<void> {
    const wasAccepted = await tryUntilStored(this.#ports, () => this.#trySettle([only.settlement]));
    if (wasAccepted) only.done();
    else await this.#settleRefused(only);
  }

  /**
   * Settles what it can of a rejected settlement. Publications that the broker rejects become dead letters. This may
   * take long, and does not block other settlements.
   */
  async #settleRefused({ settlement, done }: PendingSettlement): Promise<void> {
    const { log, consumer } = this.#ports;
    const { publications } = settlement;
    const onlySent = { publications, results: [], deadLetters: [], tag: undefined };
    const wasSent = publications.length === 0 || (await tryUntilStored(this.#ports, () => this.#trySettle([onlySent])));
    if (!wasSent)
      log.warn(
        {},
        'a callback or next step could not be published, because the Redis key of its queue is not a list; it is ' +
          'stored as a dead letter',
      );
    const remainder = wasSent ? { ...settlement, publications: [] } : withoutPublications(settlement);
    const wasAccepted = await tryUntilStored(this.#ports, () => this.#trySettle([remainder]));
    if (!wasAccepted) {
      const fields = { keys: keysOf(remainder) };
      log.error(
        fields,
        'Redis rejects the writes for a finished task, because one of these keys has the wrong type; delete that ' +
          'key',
      );
      await tryUntilStored(this.#ports, () => consumer.settle([remainder]));
    }
    done();
  }

  /** Resolves to false if the broker rejects the settlements permanently, or with an error that `isFinalError` matches. */
  async #trySettle(
    settlements: readonly Settlement[],
    isFinalError: (error: BrokerUnavailable) => boolean = () => false,
  ): Promise<boolean> {
    try {
      await this.#ports.consumer.settle(settlements);
      return true;
    } catch (error) {
      if (error instanceof BrokerUnavailable && (error.isRefusal || isFinalError(error))) return false;
      throw error;
    }
  }
}

/** A full Redis may reject only a large result, and an account may lack the permission for only one queue. */
function mayAffectOnlyOne(error: BrokerUnavailable): boolean {
  return error.isOfOneQueue || isRedisFull(error) || (refusalIn(error) !== undefined && !isTemporaryRefusal(error));
}

/** The Redis keys that a settlement writes, without the prefixes of the connection. */
function keysOf({ results, deadLetters }: Settlement): readonly string[] {
  return [...results.map(({ id }) => resultKeyPrefix + id), ...deadLetters.map(({ queue }) => `arp:dead:${queue}`)];
}

/** The same settlement, with its publications as dead letters, for people to inspect. */
function withoutPublications(settlement: Settlement): Settlement {
  const message =
    "the queue's key in Redis holds a value that is not a list: delete or rename that key, or rename the queue";
  const unsent = settlement.publications.map(({ queue, text }) => ({ queue, reason: 'NotSent', message, text }));
  return { ...settlement, publications: [], deadLetters: [...settlement.deadLetters, ...unsent] };
}
