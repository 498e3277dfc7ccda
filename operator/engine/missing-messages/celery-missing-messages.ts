// Detects lost tasks in queues that unmodified Celery workers consume. Such workers may acknowledge a message before
// they run it, so the operator must query them by remote control. A worker that does not reply may still be running any
// task, so nothing counts as lost until all have replied.
import { entries } from '#core/base/json-span.ts';
import { decodeResultMeta } from '#core/celery/results/result-meta.ts';
import { decodeString } from '#core/celery/signature.ts';
import {
  classifyMissingMessage,
  type MessageHolder,
  type WorkerCensus,
} from '#core/runs/workflow/decide/missing-message.ts';
import { readSlot, slotStateAt, ticksAt, tickMs } from '#core/runs/workflow/state/slots.ts';
import type { TaskHolders } from '#io/brokers/task-holders.ts';
import type { BrokerQueries } from './broker-queries.ts';
import { ShutdownNotices, shutdownGraceMs } from './shutdown-notices.ts';
import type { Outstanding } from '../run/outstanding.ts';
import type { RunPorts } from '../ports/run-ports.ts';
import type { MissingMessage } from './missing-message.ts';

/** A message counts as missing when it still cannot be found after this long. */
const missingForMs = 2_000;
/** Workers are queried about a task only after this long. Most tasks have ended by then. */
const minAgeMs = 5_000;
/**
 * A message that was found is checked again after this long. The interval then doubles each time, up to the maximum.
 */
const minRecheckIntervalMs = 5_000;
const maxRecheckIntervalMs = 60_000;
/** A search is followed by a pause of nine times its duration, so searching takes at most a tenth of the time. */
const pauseFactor = 9;
/** A task may have begun up to this long before the operator receives its STARTED. */
const maxStartedDelayMs = 8_000;

/** What is known about one message that was searched for. */
interface Sighting {
  readonly holder?: MessageHolder;
  /** When it was last found in the queue or, according to Redis, with a worker. */
  readonly waitedAtMs?: number;
  readonly missingSinceMs?: number;
  readonly againMs: number;
  readonly waitMs: number;
}

type Ports = Pick<RunPorts, 'broker' | 'clock' | 'log' | 'results'>;

/** Tracks the searches for the messages of one engine. */
export class CeleryMissingMessages {
  readonly #ports: Ports;
  readonly #queries: BrokerQueries;
  readonly #shutdownNotices: ShutdownNotices;
  /** From this time on, the engine has certainly received all results. */
  #subscribedSinceMs: number | undefined;
  #sightings = new Map<string, Sighting>();
  #workers: WorkerCensus | undefined;
  /** How long the workers took to reply the last time. */
  #censusMs = 0;
  #pausedUntilMs = 0;
  #isErrorLogged = false;

  constructor(ports: Ports, queries: BrokerQueries) {
    this.#ports = ports;
    this.#queries = queries;
    this.#shutdownNotices = new ShutdownNotices(ports);
  }

  /** Subscribes to workers' shutdown notices. Call it before the first task is published to a queue with `queriesWorkers`. */
  listen(): void {
    this.#shutdownNotices.listen();
  }

  close(): void {
    this.#shutdownNotices.close();
  }

  /**
   * Returns the messages that are certainly missing: they could not be found earlier, and still cannot. Throws what the
   * broker and the result store throw.
   */
  async findAmong(unreported: readonly Outstanding[]): Promise<readonly MissingMessage[]> {
    const { clock } = this.#ports;
    const nowMs = clock.nowMs();
    this.#subscribedSinceMs ??= nowMs;
    this.#forgetOthers(unreported);
    if (nowMs < this.#pausedUntilMs) return [];
    const due = unreported.filter((each) => this.#isDue(each, nowMs));
    if (due.length === 0) return [];
    try {
      return await this.#missing(due, nowMs);
    } finally {
      const endedMs = clock.nowMs();
      this.#pausedUntilMs = endedMs + (endedMs - nowMs) * pauseFactor;
    }
  }

  #forgetOthers(unreported: readonly Outstanding[]): void {
    const known = unreported.flatMap(({ id }) => {
      const sighting = this.#sightings.get(id);
      return sighting === undefined ? [] : [[id, sighting] as const];
    });
    this.#sightings = new Map(known);
  }

  #isDue(each: Outstanding, nowMs: number): boolean {
    // A message in the outbox is in no queue yet.
    if (!needsWorkerQuery(each) || each.driver.run.outbox.holds(each.messageId)) return false;
    return ageMsOf(each) >= minAgeMs && (this.#sightings.get(each.id)?.againMs ?? 0) <= nowMs;
  }

  async #missing(due: readonly Outstanding[], nowMs: number): Promise<readonly MissingMessage[]> {
    const notFound = await this.#notInBroker(due, nowMs);
    if (notFound.length === 0) return [];
    const ids = new Set(notFound.map(({ messageId }) => messageId));
    const census = await this.#queries.run("Celery's workers", () => this.#ports.broker.queryWorkers(ids));
    if (census === undefined) return [];
    const unheld = notFound.filter((each) => !this.#isHeld(each, census, nowMs));
    this.#logUnansweredCensus(unheld, census);
    if (!census.workers.ok) return [];
    const certain = unheld.filter((each) => this.#isStillMissing(each, nowMs));
    // When every task has a holder, the reply does not list the workers.
    return unheld.length === 0 ? [] : this.#judged(certain, this.#workersOf(census.workers.value, nowMs), nowMs);
  }

  /**
   * Returns the messages that, according to Redis, are neither in their queue nor with a worker. For a message that is
   * found, any earlier holder is forgotten.
   */
  async #notInBroker(due: readonly Outstanding[], nowMs: number): Promise<readonly Outstanding[]> {
    const notFound: Outstanding[] = [];
    for (const [queue, sent] of Map.groupBy(due, (each) => each.queue ?? each.driver.run.queueOf(each.slot) ?? '')) {
      const ids = new Set(sent.map(({ messageId }) => messageId));
      const present = await this.#queries.run(`queue ${queue}`, () => this.#ports.broker.find(queue, ids));
      for (const each of present === undefined ? [] : sent) {
        if (present?.has(each.messageId) === true) this.#found(each, nowMs, { waitedAtMs: nowMs });
        else notFound.push(each);
      }
    }
    return notFound;
  }

  #isHeld(each: Outstanding, { holders }: TaskHolders, nowMs: number): boolean {
    const nodename = holders.get(each.messageId);
    if (nodename !== undefined) this.#found(each, nowMs, { holder: { nodename, atMs: nowMs } });
    return nodename !== undefined;
  }

  #found({ id }: Outstanding, nowMs: number, where: Pick<Sighting, 'holder' | 'waitedAtMs'>): void {
    const before = this.#sightings.get(id);
    const waitMs = before === undefined ? minRecheckIntervalMs : Math.min(maxRecheckIntervalMs, before.waitMs * 2);
    this.#sightings.set(id, { againMs: nowMs + waitMs, waitMs, ...where });
  }

  #isStillMissing({ id }: Outstanding, nowMs: number): boolean {
    const before = this.#sightings.get(id);
    const missingSinceMs = before?.missingSinceMs ?? nowMs;
    this.#sightings.set(id, { waitMs: minRecheckIntervalMs, ...before, againMs: 0, missingSinceMs });
    return nowMs - missingSinceMs >= missingForMs;
  }

  #workersOf(uptimesMs: ReadonlyMap<string, number>, requestedAtMs: number): WorkerCensus {
    const nowMs = this.#ports.clock.nowMs();
    const startedAtMs = new Map([...uptimesMs].map(([nodename, uptimeMs]) => [nodename, nowMs - uptimeMs]));
    for (const nodename of startedAtMs.keys()) this.#shutdownNotices.onReply(nodename, requestedAtMs);
    const before = this.#workers;
    const tookMs = nowMs - requestedAtMs;
    const isSame =
      before !== undefined && areSame(before.startedAtMs, startedAtMs, startTimeToleranceMs + this.#censusMs + tookMs);
    this.#censusMs = tookMs;
    this.#workers = {
      startedAtMs,
      leftAtMs: this.#shutdownNotices.leftAtMs(),
      noticesMissedUntilMs: this.#shutdownNotices.noticesMissedUntilMs(),
      sameSinceMs: isSame ? before.sameSinceMs : requestedAtMs,
    };
    return this.#workers;
  }

  async #judged(
    certain: readonly Outstanding[],
    workers: WorkerCensus,
    nowMs: number,
  ): Promise<readonly MissingMessage[]> {
    const metas = certain.length === 0 ? [] : await this.#ports.results.read(certain.map(({ messageId }) => messageId));
    return certain.flatMap((each, index) => {
      const holder = this.#sightings.get(each.id)?.holder ?? this.#starterOf(each, metas[index], nowMs);
      const { slots } = each.driver.run.view.state;
      const notStartedAtMs = Math.max(sentAfterMs(each, nowMs), this.#sightings.get(each.id)?.waitedAtMs ?? 0);
      const wasLost = readSlot(slots, each.slot).lost > 0;
      const fate = classifyMissingMessage(
        { holder, notStartedAtMs, wasLost },
        this.#whoMayHaveIt(each, workers, nowMs),
      );
      return fate === 'Unknown' ? [] : [{ outstanding: each, fate, nodename: holder?.nodename }];
    });
  }

  /**
   * The workers that may have the message. A worker that took it along when it shut down had left before the message
   * was first missed. Once such a worker has had time to finish, nobody runs the task any more, and later shutdowns do
   * not matter.
   */
  #whoMayHaveIt({ id }: Outstanding, workers: WorkerCensus, nowMs: number): WorkerCensus {
    const sinceMs = this.#sightings.get(id)?.missingSinceMs ?? nowMs;
    return nowMs - sinceMs <= shutdownGraceMs
      ? workers
      : { ...workers, leftAtMs: new Map(), noticesMissedUntilMs: undefined };
  }

  /**
   * The worker that stored STARTED. Undefined if this engine was not subscribed then, because the time is then
   * uncertain.
   */
  #starterOf(each: Outstanding, meta: string | undefined, nowMs: number): MessageHolder | undefined {
    const { slots } = each.driver.run.view.state;
    const receivedAtMs = nowMs - ageMsOf(each);
    if (slotStateAt(slots, each.slot) !== 'Running' || receivedAtMs < (this.#subscribedSinceMs ?? Infinity))
      return undefined;
    const nodename = meta === undefined ? undefined : startedBy(meta);
    if (nodename === undefined) return undefined;
    return { nodename, atMs: Math.max(receivedAtMs - maxStartedDelayMs, sentAfterMs(each, nowMs)) };
  }

  #logUnansweredCensus(unheld: readonly Outstanding[], { workers }: TaskHolders): void {
    if (workers.ok || unheld.length === 0) {
      this.#isErrorLogged = false;
      return;
    }
    if (this.#isErrorLogged) return;
    this.#isErrorLogged = true;
    const tasks = unheld.length === 1 ? 'a task that is' : `${unheld.length} tasks that are`;
    this.#ports.log.warn(
      { why: workers.error },
      `cannot determine yet what happened to ${tasks} no longer queued, because the query to the Celery workers ` +
        'was inconclusive',
    );
  }
}

/**
 * Tolerance when comparing the start times of workers. They report their uptime in whole seconds, each at a different
 * moment.
 */
const startTimeToleranceMs = 3_000;

function areSame(one: ReadonlyMap<string, number>, other: ReadonlyMap<string, number>, withinMs: number): boolean {
  if (one.size !== other.size) return false;
  return [...one].every(([nodename, startedMs]) => {
    return Math.abs(startedMs - (other.get(nodename) ?? -Infinity)) <= withinMs;
  });
}

function needsWorkerQuery({ driver, slot }: Outstanding): boolean {
  return driver.run.routeOf(slot)?.queriesWorkers === true;
}

/** The time since the message was published or, for a running task, since its start was received. */
function ageMsOf({ driver, slot }: Outstanding): number {
  return (driver.run.nowTicks - ticksAt(driver.run.view.state.slots, slot)) * tickMs;
}

/** When the message was published. For a running task this is the start of the whole run, as a lower bound. */
function sentAfterMs(each: Outstanding, nowMs: number): number {
  const { run } = each.driver;
  const isSent = slotStateAt(run.view.state.slots, each.slot) === 'Published';
  return nowMs - (isSent ? ageMsOf(each) : run.nowTicks * tickMs);
}

function startedBy(meta: string): string | undefined {
  const stored = decodeResultMeta(meta);
  if (!stored.ok || stored.value.status !== 'STARTED') return undefined;
  const hostname = entries(stored.value.resultText)?.get('hostname');
  return hostname === undefined ? undefined : decodeString(hostname);
}
