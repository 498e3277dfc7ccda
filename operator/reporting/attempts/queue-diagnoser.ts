// Gathers the evidence on the TaskQueues of one namespace for `diagnoseQueue`: recent and running attempts, queue
// depths, and the past of the tasks in question. The aggregator of attempt events calls it every few seconds. While no
// task waits or runs long, it sends no command to Redis.
import type { TrackedWorker } from '#core/tasks/attempts/aggregate/track-worker.ts';
import type { TaskQueue } from '#core/resources/task-queue/task-queue.ts';
import { isAttached } from '#core/resources/worker-pool/celery-worker.ts';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import {
  observationMs,
  observedForMs,
  withReading,
  type BacklogReading,
  type BacklogTrend,
} from '#core/reports/why/backlog/backlog-trend.ts';
import { diagnoseQueue, minBurst, minOverdueMs } from '#core/reports/why/backlog/diagnose-queue.ts';
import type { QueueEvidence, RunningTask } from '#core/reports/why/backlog/diagnose-queue.ts';
import { publishDiagnoses, type PublishedDiagnoses } from '#core/reports/why/backlog/diagnoses-in-status.ts';
import { RecentAttempts } from '#core/reports/why/backlog/recent-attempts.ts';
import type { AttemptStatsStore } from '#io/attempts/attempt-stats-store.ts';
import { TaskHistoryReader } from '#io/attempts/task-history-reader.ts';
import type { OpenConnection } from '../../connections/connection-state.ts';
import type { ControllerDeps } from '../../controllers/controller-deps.ts';
import type { DepthReading } from '../../maintenance/depths/depth-reading.ts';
import { poolsNaming } from '../../observed/serving-pools.ts';
import { queuesOf, wireNameOf } from '../../observed/task-queues.ts';

/** By the name of the TaskQueue. Queues without findings are absent. */
export type QueueDiagnoses = ReadonlyMap<string, PublishedDiagnoses>;

export interface QueueDiagnoserDeps extends Pick<ControllerDeps, 'reflectors' | 'depths' | 'queueDiagnoses' | 'nowMs'> {
  readonly report: (connection: OpenConnection, diagnoses: QueueDiagnoses | undefined) => void;
}

interface Subject {
  readonly connection: OpenConnection;
  readonly queue: TaskQueue;
  readonly evidence: Omit<QueueEvidence, 'histories'>;
}

/** Counting the tasks of every key is expensive, so it is done only this often for a queue. */
const keyCountIntervalMs = 30_000;

export class QueueDiagnoser {
  readonly attempts = new RecentAttempts();
  readonly #deps: QueueDiagnoserDeps;
  readonly #histories = new TaskHistoryReader();
  #trends: ReadonlyMap<string, BacklogTrend> = new Map();
  readonly #busiestKeys = new Map<string, { readonly waiting: number; readonly atMs: number }>();
  #wasRunning: ReadonlySet<string> = new Set();

  constructor(deps: QueueDiagnoserDeps) {
    this.#deps = deps;
  }

  /** `connections` are those of the namespace that share the record. Throws `BrokerUnavailable`. */
  async diagnose(
    connections: readonly OpenConnection[],
    workers: readonly TrackedWorker[],
    openStore: () => Promise<AttemptStatsStore>,
  ): Promise<void> {
    const nowMs = this.#deps.nowMs();
    this.attempts.prune(nowMs);
    this.#readTrends(connections, nowMs);
    const subjects = this.#subjectsOf(connections, this.#runningOn(workers, nowMs), nowMs);
    const tasks = [...new Set(subjects.flatMap(({ evidence }) => tasksInQuestion(evidence)))];
    const histories = tasks.length === 0 ? new Map() : await this.#histories.read(await openStore(), tasks, nowMs);
    for (const connection of connections) {
      const before = this.#deps.queueDiagnoses.get(connection.ref);
      const next = new Map<string, PublishedDiagnoses>();
      for (const subject of subjects.filter((each) => each.connection === connection)) {
        const { evidence } = subject;
        const found = diagnoseQueue({ ...evidence, histories, busiestKey: await this.#busiestKeyOf(subject) });
        if (found.length > 0) next.set(evidence.queue, publishDiagnoses(before?.get(evidence.queue), found, nowMs));
      }
      const isSame = next.size === (before?.size ?? 0) && [...next].every(([name, each]) => before?.get(name) === each);
      if (!isSame) this.#deps.report(connection, next);
    }
  }

  #readTrends(connections: readonly OpenConnection[], atMs: number): void {
    const trends = new Map<string, BacklogTrend>();
    for (const { ref } of connections) {
      const reading = this.#deps.depths.get(ref);
      for (const queue of queuesOf(this.#deps.reflectors, ref)) {
        const { name } = queue.metadata;
        const latest = reading && backlogOf(queue, reading, atMs);
        if (latest !== undefined) trends.set(name, withReading(this.#trends.get(name), latest));
      }
    }
    this.#trends = trends;
    for (const name of this.#busiestKeys.keys())
      if ((trends.get(name)?.latest.waiting ?? 0) === 0) this.#busiestKeys.delete(name);
  }

  /**
   * An attempt that seems old counts only from the second time that it is seen. Its end may be among the events that
   * have not been read yet, or its worker's clock may be behind.
   */
  #runningOn(workers: readonly TrackedWorker[], nowMs: number): readonly RunningTask[] {
    const all = workers.flatMap(({ at: { pool }, running }) => running.map((attempt) => ({ ...attempt, pool })));
    const keyOf = ({ id, beganAtMs }: RunningTask): string => `${id} ${beganAtMs}`;
    const confirmed = all.filter((each) => nowMs - each.beganAtMs < minOverdueMs || this.#wasRunning.has(keyOf(each)));
    this.#wasRunning = new Set(all.map(keyOf));
    return confirmed;
  }

  /** Selects the queues about which attempts say something, each with the work on its pools. */
  #subjectsOf(connections: readonly OpenConnection[], running: readonly RunningTask[], nowMs: number): Subject[] {
    const { reflectors } = this.#deps;
    const { loads, deaths, loops } = this.attempts;
    const loadsOf = Map.groupBy(loads, ({ queue }) => queue);
    const runningOf = Map.groupBy(running, ({ queue }) => queue);
    return connections.flatMap((connection) =>
      queuesOf(reflectors, connection.ref).flatMap((queue): Subject[] => {
        const { name, namespace } = queue.metadata;
        const hasBacklog = (this.#trends.get(name)?.latest.waiting ?? 0) > 0;
        if (!hasBacklog && !loadsOf.has(name) && !runningOf.has(name)) return [];
        const pools = poolsNaming(reflectors, namespace, [name]);
        const poolNamed = (pool: string): WorkerPool | undefined =>
          pools.find(({ metadata }) => metadata.name === pool);
        const names = [...new Set([name, ...pools.flatMap(({ spec }) => spec.queues)])];
        const isRelated = (from: string, pool: string): boolean => from === name || poolNamed(pool) !== undefined;
        const onPools = <T extends Pick<RunningTask, 'queue' | 'pool'>>(byQueue: Map<string, T[]>): T[] =>
          names.flatMap((each) => byQueue.get(each) ?? []).filter((each) => isRelated(each.queue, each.pool));
        const evidence = {
          queue: name,
          nowMs,
          slots: pools.reduce((sum, { status }) => sum + (status?.slots?.busy ?? 0) + (status?.slots?.free ?? 0), 0),
          running: onPools(runningOf),
          loads: onPools(loadsOf),
          deaths: deaths.filter((death) => isRelated(death.queue, death.at.pool)),
          loops,
          trends: this.#trends,
          memorySettingOf: (pool: string) => memorySettingOf(poolNamed(pool)),
        };
        const hasAttempts = evidence.running.length + evidence.loads.length > 0;
        return hasAttempts ? [{ connection, queue, evidence }] : [];
      }),
    );
  }

  async #busiestKeyOf({ connection, queue, evidence }: Subject): Promise<number | undefined> {
    const trend = this.#trends.get(evidence.queue);
    if (queue.spec.perKey === undefined || trend === undefined) return undefined;
    if (trend.latest.waiting < minBurst || observedForMs(trend) < observationMs / 2) return undefined;
    const known = this.#busiestKeys.get(evidence.queue);
    if (known !== undefined && evidence.nowMs - known.atMs < keyCountIntervalMs)
      return Math.min(known.waiting, trend.latest.waiting);
    // The broker may be another server than the one that has the record, and its queues report when it is down.
    const counted = await connection.broker
      .contentsOf(wireNameOf(queue))
      .parked.keys()
      .catch(() => undefined);
    const named = counted?.keys.filter(({ key }) => key.startsWith('=')) ?? [];
    const waiting = named.reduce((max, each) => Math.max(max, each.waiting - each.merged), 0);
    this.#busiestKeys.set(evidence.queue, { waiting, atMs: evidence.nowMs });
    return waiting;
  }
}

/** Undefined if the queue is not counted, or has canvases, which no worker takes. */
function backlogOf(queue: TaskQueue, reading: DepthReading, atMs: number): BacklogReading | undefined {
  const { spec, status: { workers = 0 } = {} } = queue;
  const wireName = wireNameOf(queue);
  const sent = reading.waiting.get(wireName);
  if (sent === undefined || spec.canvases !== undefined) return undefined;
  const waiting = sent + (reading.held.get(wireName) ?? 0);
  const taken = reading.takenEver?.get(wireName);
  return { atMs, waiting, taken, isServed: spec.paused !== true && workers > 0 };
}

/** The tasks whose past is needed: all on the pools once a backlog has lasted, and otherwise those that run long. */
function tasksInQuestion({ queue, trends, running, loads, nowMs }: Subject['evidence']): readonly string[] {
  const trend = trends.get(queue);
  const hasLasted = trend !== undefined && observedForMs(trend) > 0;
  const old = running.filter(({ beganAtMs }) => nowMs - beganAtMs >= minOverdueMs);
  return (hasLasted ? [...running, ...loads] : old).map(({ task }) => task);
}

function memorySettingOf(pool: WorkerPool | undefined): string | undefined {
  if (pool?.spec.runtime !== 'Celery') return 'maxMemoryPerChild';
  if (isAttached(pool.spec)) return undefined;
  return (pool.spec.celery?.pool ?? 'prefork') === 'prefork' ? 'celery.maxMemoryPerChild' : undefined;
}
