// What a simulated worker does when a step of a worker-driven run ends: it claims the step, publishes the next one,
// stores the result and reports to a chord. The product's code decides and performs that. Unless one script does it
// all, each call to a server is separate, as in a Celery pool, so the worker can die between any two.
import { eventTtlMs, eventTimes, type AttemptEvent } from '#core/tasks/attempts/attempt-event.ts';
import { entries } from '#core/base/json-span.ts';
import { nullText, type JsonText } from '#core/base/json-text.ts';
import { latestAttemptEventIdOf } from '#core/base/task-id.ts';
import { decodeString } from '#core/celery/signature.ts';
import { stepIdOf } from '#core/celery/headers/step-id-header.ts';
import type { TaskMessage } from '#core/celery/task-message.ts';
import type { EndOutcome } from '#core/tasks/execution/outcome.ts';
import { settle } from '#core/tasks/execution/settle.ts';
import { oneTripEffectsOf, stepEndOf, type StepEnd } from '#core/tasks/execution/settle-step.ts';
import { canvasHeader, type ClaimVerdict, type StepClaim } from '#core/runs/worker-driven/step-claim.ts';
import type { Delivery, Settlement } from '#io/brokers/broker.ts';
import type { ChordCounter } from '#io/results/chord-counter.ts';
import { applyEffects, settlementOf, type ApplyEffectsPorts } from '#worker/runtime/apply-effects.ts';
import type { StoredOutcome } from '../actors/run-message.ts';
import type { WorkerContext } from '../actors/worker-context.ts';
import type { Actor } from '../kernel/actor.ts';
import { epochMs } from '../kernel/timeline.ts';
import type { FakeRedis } from '../servers/fake-redis.ts';
import type { RedisData } from '../servers/redis-data.ts';
import { publishAs } from '../servers/redis-ports.ts';
import { drawUuid } from './sent-canvas.ts';

const CLAIMED_CHORD_POLL_MS = 1_000;

/** The parts of its worker that a settler uses. */
export interface SettlingWorker {
  readonly actor: Actor;
  /** Repeats the call until it gets a reply. */
  readonly call: <T>(server: FakeRedis, what: string, perform: () => T | Promise<T>) => Promise<T>;
  /** Rejects without a reply, also if the server has performed the call. */
  readonly callResultsOnce: <T>(what: string, perform: () => T) => Promise<T>;
  /** Never resolves if the worker dies here. */
  readonly mayDie: () => Promise<void>;
}

export function isDriven({ headers }: TaskMessage): boolean {
  return headers.has(canvasHeader);
}

export class StepSettler {
  readonly #worker: SettlingWorker;
  readonly #context: Omit<WorkerContext<unknown>, 'died' | 'onDeclaredDead'>;

  constructor(worker: SettlingWorker, context: Omit<WorkerContext<unknown>, 'died' | 'onDeclaredDead'>) {
    this.#worker = worker;
    this.#context = context;
  }

  /** Reports to the operator that a long task is still running. Call the returned function when it has ended. */
  reportRunning(message: TaskMessage, queue: string): () => void {
    const { timeline, results: redis } = this.#context;
    const { actor } = this.#worker;
    const { task, retries } = message;
    const id = latestAttemptEventIdOf(stepIdOf(message)) ?? '';
    const beganAtMs = Math.floor(epochMs + timeline.nowMs);
    const event: AttemptEvent = {
      attempt: 'Begun',
      id: message.id,
      task,
      queue,
      worker: actor.name,
      retries,
      beganAtMs,
    };
    const expireIn = (ms: number): (() => void) =>
      timeline.in(ms, redis.actor, 'a note expires', () => redis.change(({ results }) => results.texts.delete(id)));
    let cancelExpiry: (() => void) | undefined;
    const storeEvent = (): void => {
      cancelExpiry?.();
      cancelExpiry = expireIn(eventTtlMs.Begun);
      if (redis.isUp) redis.change(({ results }) => void results.store([{ id, text: JSON.stringify(event) }]));
      stop = timeline.timer(eventTimes.repeatBegunMs, actor, 'notes an attempt', storeEvent);
    };
    let stop = timeline.timer(eventTimes.reportBegunAfterMs, actor, 'notes an attempt', storeEvent);
    return () => {
      stop();
      cancelExpiry?.();
      if (cancelExpiry !== undefined) expireIn(eventTimes.batchMs);
    };
  }

  /** Does everything except acknowledge the message. */
  async settle(delivery: Delivery, message: TaskMessage, performed: StoredOutcome): Promise<void> {
    const { timeline, chance } = this.#context;
    const nowMs = Math.floor(epochMs + timeline.nowMs);
    const origin = this.#worker.actor.name;
    const context = { nowMs, origin, newId: () => drawUuid(chance), arityOf: () => undefined };
    const outcome = outcomeOf(performed);
    const native = settle(message, outcome, context);
    const step = stepEndOf(message, outcome, native, context);
    if (step !== undefined && (await this.#endInOneTrip(delivery, step))) return;
    const effects = step === undefined ? native : step.settled(await this.#claim(step.claim));
    const settler = { settle: (settlement: Settlement) => this.#settle(settlement) };
    const ports = { settler, chords: this.#chords() } as unknown as ApplyEffectsPorts;
    await applyEffects(delivery, message, effects, { ports, context });
  }

  /** Models `end-steps.lua`. Resolves to false if the step must still be claimed. */
  async #endInOneTrip(delivery: Delivery, step: StepEnd): Promise<boolean> {
    const { broker, results: redis, chance, oneTripSteps, sent } = this.#context;
    const effects = oneTripEffectsOf(step, broker === redis);
    if (effects === undefined || oneTripSteps === 0 || !chance.happens(oneTripSteps)) return false;
    const { publications, results: writes } = settlementOf(delivery, effects);
    const ids = writes.map(({ id }) => id);
    const endStep = (): boolean => {
      if (!redis.change(({ objectless }) => objectless.records.claimIfFirst(step.claim, ids))) return false;
      publishAs('Worker', broker, publications);
      redis.change(({ results }) => void results.store(writes));
      return true;
    };
    const isEnded = await this.#worker.callResultsOnce('end step', endStep).catch(() => false);
    sent?.claimed(isEnded ? 'Ended in one trip' : 'Declined in one trip');
    return isEnded;
  }

  async #claim(claim: StepClaim): Promise<ClaimVerdict> {
    const verdict = await this.#change('claim step', ({ objectless }) => objectless.records.claim(claim));
    this.#context.sent?.claimed(verdict);
    return verdict;
  }

  async #settle({ publications, results: writes }: Settlement): Promise<void> {
    const { broker } = this.#context;
    const { call, mayDie } = this.#worker;
    if (publications.length > 0) {
      await mayDie();
      await call(broker, 'publish next', () => publishAs('Worker', broker, publications));
    }
    if (writes.length === 0) return;
    await mayDie();
    await this.#change('store result', ({ results }) => results.store(writes));
  }

  #chords(): ChordCounter {
    const { timeline } = this.#context;
    const report: ChordCounter['report'] = async (part) => {
      await this.#worker.mayDie();
      const reply = await this.#change('report to chord', ({ chords }) => chords.report(part));
      if (reply !== 'Claimed') return reply === 'Last' ? part.taskId : undefined;
      await new Promise<void>(
        (resolve) => void timeline.timer(CLAIMED_CHORD_POLL_MS, this.#worker.actor, 'again', resolve),
      );
      return report(part);
    };
    return {
      report,
      expect: (id, size) => this.#change('expect chord', ({ chords }) => chords.expect(id, size)),
      entries: (id) => this.#change('read chord', ({ chords }) => chords.entries(id)),
      nesting: () => Promise.resolve(undefined),
      finish: (id) => this.#change('finish chord', ({ chords }) => chords.finish(id)),
    };
  }

  #change<T>(what: string, operate: (data: RedisData) => T | Promise<T>): Promise<T> {
    const { results: redis } = this.#context;
    return this.#worker.call(redis, what, () => redis.change(operate));
  }
}

function outcomeOf({ status, text }: StoredOutcome): EndOutcome {
  if (status === 'SUCCESS') return { kind: 'Succeeded', resultText: text as JsonText };
  if (status === 'REVOKED') return { kind: 'Revoked', reason: 'revoked' };
  const fields = entries(text) ?? new Map<string, JsonText>();
  const [type = '', module = ''] = ['exc_type', 'exc_module'].map((key) => decodeString(fields.get(key)));
  const exception = { type, module, messageText: fields.get('exc_message') ?? nullText };
  return { kind: 'Failed', exception, traceback: 'tb\n' };
}
