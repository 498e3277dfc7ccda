// Forecasts work from the messages that wait for their countdown or eta in the broker's schedule, so that pools with
// `startAhead` can start pods before they become due.
import { hashFraction } from '#core/base/hash-fraction.ts';
import { queueKey, type ExpectedWork } from '#core/pools/scaling/ahead/expected-work.ts';
import type { UpcomingMessages } from '#io/brokers/schedule.ts';
import type { ConnectionRef } from '../connections/connection-state.ts';
import type { ControllerDeps } from '../controllers/controller-deps.ts';

const pollIntervalMs = 500;

interface CachedReading {
  expected: readonly ExpectedWork[];
  /** `Infinity` while a read is in progress. */
  readAgainAtMs: number;
}

/** The delayed messages of one namespace. A schedule is read only while some of its messages are due soon. */
export class DelayedMessages {
  readonly #deps: Pick<ControllerDeps, 'connections' | 'depths' | 'nowMs' | 'log'>;
  readonly #which: 'upcoming' | 'expiring';
  readonly #readings = new Map<string, CachedReading>();

  constructor(
    deps: Pick<ControllerDeps, 'connections' | 'depths' | 'nowMs' | 'log'>,
    which: 'upcoming' | 'expiring' = 'upcoming',
  ) {
    this.#which = which;
    this.#deps = deps;
  }

  /** Returns the latest reading of a queue, and starts the next read in the background. */
  of(ref: ConnectionRef, queue: string, withinMs: number): readonly ExpectedWork[] {
    const key = queueKey(ref.name, queue);
    const schedule = this.#deps.depths.get(ref)?.schedule;
    if (schedule !== undefined && (!schedule.counts.has(queue) || schedule.nextInMs > withinMs)) {
      this.#readings.delete(key);
      return [];
    }
    const known = this.#readings.getOrInsertComputed(key, () => ({ expected: [], readAgainAtMs: -Infinity }));
    if (schedule !== undefined && this.#deps.nowMs() >= known.readAgainAtMs)
      void this.#read(ref, queue, withinMs, known);
    return known.expected;
  }

  async #read(ref: ConnectionRef, queue: string, withinMs: number, known: CachedReading): Promise<void> {
    const { connections, nowMs, log } = this.#deps;
    const state = connections.get(ref);
    if (state.state !== 'Ready') return;
    known.readAgainAtMs = Infinity;
    try {
      const upcoming = await state.connection.broker.schedule[this.#which](queue, withinMs);
      known.expected = expectedOf(upcoming, ref, queue, nowMs());
    } catch (err) {
      log.debug({ ...ref, queue, err }, 'the due times of delayed messages could not be read; trying again');
    } finally {
      known.readAgainAtMs = nowMs() + pollIntervalMs;
    }
  }
}

/** The messages that are due in the same second form one entry of expected work. */
function expectedOf(upcoming: UpcomingMessages, ref: ConnectionRef, queue: string, nowMs: number): ExpectedWork[] {
  const messages = upcoming.dueAtMs.map((dueAtMs, at) => ({
    dueAtMs,
    afterMs: upcoming.expiresAfterMs?.[at] ?? Infinity,
  }));
  const bySecond = Map.groupBy(messages, ({ dueAtMs }) => Math.floor(dueAtMs / 1_000));
  // The queue's name is hashed, because it may be longer than an id.
  const queueHash = Math.floor(hashFraction(queue) * 2 ** 32).toString(36);
  return [...bySecond].map(([second, times]) => ({
    id: `eta:${queueHash}@${second}`,
    work: `${times.length === 1 ? 'a delayed message' : `${times.length} delayed messages`} of queue ${queue}`,
    queue: queueKey(ref.name, queue),
    source: 'DelayedMessage',
    tasks: times.length,
    atMs: nowMs + Math.min(...times.map(({ dueAtMs }) => dueAtMs)) - upcoming.nowMs,
    expiresAfterMs: Math.min(...times.map(({ afterMs }) => afterMs)),
  }));
}
