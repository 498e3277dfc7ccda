// The leader's job that reads the attempt record, the Redis list to which workers write an event when a task starts or
// ends, and aggregates it into task statistics, failure groups and costs. It also detects workers that have stopped
// reporting.
import { judgeLiveness, type LivenessVerdict } from '#core/tasks/attempts/aggregate/unresponsive-worker.ts';
import type { TrackedWorker } from '#core/tasks/attempts/aggregate/track-worker.ts';
import type { EndedAttempt } from '#core/tasks/attempts/aggregate/recorded-attempt.ts';
import { podNameOf, type AttemptEventBatch } from '#core/tasks/attempts/event-batch.ts';
import { isFailure } from '#core/pools/releases/task-outcome.ts';
import type { NamespaceAggregationContext } from '#io/attempts/aggregate-namespace.ts';
import { runAggregationPass, type AggregationPassContext } from '#io/attempts/aggregation-pass.ts';
import { AttemptStatsStore } from '#io/attempts/attempt-stats-store.ts';
import { AttemptEventReader } from '#io/attempts/attempt-event-reader.ts';
import type { OpenConnection } from '../../connections/connection-state.ts';
import { CostAggregator, costScopesOf, type CostAggregatorDeps } from '../cost/cost-aggregator.ts';
import type { ExpiredTasks } from '../../observed/diagnoses/expired-tasks.ts';
import type { PoolOutcomes } from '../../observed/releases/pool-outcomes.ts';
import { readNamespaceUid } from '../../observed/namespace-uids.ts';
import { QueueDiagnoser, type QueueDiagnoserDeps } from './queue-diagnoser.ts';
import type { AttemptClusterFacts } from './attempt-cluster-facts.ts';

export interface AttemptAggregatorOptions extends CostAggregatorDeps {
  readonly observed: AttemptClusterFacts;
  /** Creates the token of a pass. */
  readonly newToken: () => string;
  /** The groups of namespaces that may share one attempt record. */
  readonly sharedConnections: readonly (readonly string[])[];
  readonly recordsMaxAgeMs?: number;
  readonly expiredTasks?: Pick<ExpiredTasks, 'recordAttempts'>;
  readonly poolOutcomes?: Pick<PoolOutcomes, 'record'>;
  /** Without it, backlogs are not diagnosed. */
  readonly diagnosing?: QueueDiagnoserDeps;
}

/** Interval at which workers that have written no events are checked. */
const sweepIntervalMs = 5_000;

/** Aggregates one attempt record, as long as one connection to it works. */
export class AttemptAggregator {
  readonly #options: AttemptAggregatorOptions;
  readonly #connection: OpenConnection;
  readonly #passes: AttemptEventReader;
  readonly #costs: CostAggregator;
  /** The namespaces whose workers may write to this record. */
  readonly #allowed: readonly string[];
  readonly #uids = new Map<string, { readonly uid: string; readonly mark: string }>();
  /** The namespaces in which no worker is known. They cost no Redis command. */
  readonly #withoutWorkers = new Set<string>();
  readonly #diagnosers = new Map<string, QueueDiagnoser>();
  /** Whether the last pass left events unread, so that attempts may seem to be running although they have ended. */
  #isBehind = false;
  #listeningSinceMs: number | undefined;
  #sweptAtMs = 0;
  #hasWarned = false;

  constructor(connection: OpenConnection, options: AttemptAggregatorOptions) {
    const { namespace } = connection.ref;
    this.#options = options;
    this.#connection = connection;
    this.#passes = new AttemptEventReader(connection.results, connection.settings.resultKeyPrefix, options.newToken);
    this.#costs = new CostAggregator(options);
    this.#allowed = [
      ...new Set([namespace, ...options.sharedConnections.filter((group) => group.includes(namespace)).flat()]),
    ];
  }

  /**
   * Runs one pass if there is anything to do. `users` are all connections that share the record. Resolves to whether
   * more batches are waiting.
   */
  async poll(users: readonly OpenConnection[]): Promise<boolean> {
    try {
      // The first poll always runs a pass: it finishes one that the last leader left incomplete, or marks the beginning
      // of a new record.
      const isFirst = this.#listeningSinceMs === undefined;
      if (isFirst) await this.#begin(users);
      const swept = await this.#sweep(users);
      const scopes = costScopesOf(users);
      const nowMs = this.#options.nowMs();
      const idle = this.#costs.idlePodsDueIn(scopes, nowMs);
      const isDue = isFirst || swept.length + idle.size > 0;
      if ((isDue || (await this.#passes.hasBatches())) && (await this.#aggregate(users, { swept, idle, nowMs })))
        return true;
      this.#costs.writeStatuses(scopes, nowMs, async (namespace) => (await this.#storeOf(namespace, users)).costs);
      return false;
    } catch (error) {
      const level = this.#hasWarned || this.#connection.results.status !== 'ready' ? 'debug' : 'warn';
      this.#options.log[level](
        { ...this.#connection.ref, err: error },
        "the workers' task events could not be read from Redis",
      );
      this.#listeningSinceMs = undefined;
      this.#hasWarned = true;
      this.#withdrawDiagnoses(users);
      return false;
    }
  }

  async #begin(users: readonly OpenConnection[]): Promise<void> {
    const wasRead = await this.#passes.wasRead();
    this.#costs.begin(wasRead ? (await this.#passes.peek()).progress?.readUntilMs : undefined, this.#options.nowMs());
    for (const { namespace } of wasRead ? costScopesOf(users) : [])
      await this.#costs.reloadLatestCosts(namespace, (await this.#storeOf(namespace, users)).costs);
    this.#listeningSinceMs = this.#options.nowMs();
    this.#withoutWorkers.clear();
    if (!wasRead) for (const namespace of this.#allowed) this.#withoutWorkers.add(namespace);
  }

  async #aggregate(
    users: readonly OpenConnection[],
    due: Omit<AggregationPassContext, 'namespaceOf' | 'open'>,
  ): Promise<boolean> {
    const { telemetry } = this.#options;
    const { hasMore, ended, costs, gaps } = await runAggregationPass(this.#passes, {
      ...due,
      maxAgeMs: this.#options.recordsMaxAgeMs,
      namespaceOf: (batch) => this.#namespaceOf(batch),
      open: (namespace) => this.#open(namespace, users),
    });
    this.#costs.onCharged({ costs, gaps }, due.nowMs);
    for (const [namespace, byName] of ended) {
      this.#withoutWorkers.delete(namespace);
      for (const [task, attempts] of byName) {
        this.#options.expiredTasks?.recordAttempts(namespace, attempts, due.nowMs);
        telemetry?.attemptsEnded(namespace, task, attempts);
        this.#diagnosers.get(namespace)?.attempts.add(task, attempts, due.nowMs);
      }
    }
    this.#isBehind = hasMore;
    for (const namespace of new Set(users.map(({ ref }) => ref.namespace)))
      telemetry?.recordRead(namespace, gaps.filter((gap) => ['', namespace].includes(gap.namespace)).length);
    for (const [namespace, byName] of ended) await this.#reportOutcomes(namespace, users, byName);
    return hasMore;
  }

  async #reportOutcomes(
    namespace: string,
    users: readonly OpenConnection[],
    byName: ReadonlyMap<string, readonly EndedAttempt[]>,
  ): Promise<void> {
    const { poolOutcomes } = this.#options;
    if (poolOutcomes === undefined) return;
    const failed = [...byName].flatMap(([task, attempts]) => (attempts.some(isFailure) ? task : []));
    const profiles = await (await this.#storeOf(namespace, users)).read('profiles', failed);
    poolOutcomes.record(namespace, byName, profiles, this.#options.nowMs());
  }

  /** Checks the workers that have written no events, and diagnoses the queues. Returns the namespaces with a verdict. */
  async #sweep(users: readonly OpenConnection[]): Promise<readonly string[]> {
    const nowMs = this.#options.nowMs();
    const swept: string[] = [];
    if (Math.abs(nowMs - this.#sweptAtMs) < sweepIntervalMs) return swept;
    this.#sweptAtMs = nowMs;
    for (const namespace of new Set(users.map(({ ref }) => ref.namespace))) {
      const workers = await this.#workersOf(namespace, users);
      if (workers.some((worker) => this.#judge(namespace, users, worker) !== undefined)) swept.push(namespace);
      await this.#diagnose(namespace, users, workers);
    }
    return swept;
  }

  async #diagnose(
    namespace: string,
    users: readonly OpenConnection[],
    workers: readonly TrackedWorker[],
  ): Promise<void> {
    const { diagnosing } = this.#options;
    if (diagnosing === undefined) return;
    const diagnoser = this.#diagnosers.getOrInsertComputed(namespace, () => new QueueDiagnoser(diagnosing));
    const own = users.filter(({ ref }) => ref.namespace === namespace);
    await diagnoser.diagnose(own, this.#isBehind ? [] : workers, () => this.#storeOf(namespace, users));
  }

  #withdrawDiagnoses(users: readonly OpenConnection[]): void {
    for (const user of users) this.#options.diagnosing?.report(user, undefined);
  }

  async #workersOf(namespace: string, users: readonly OpenConnection[]): Promise<readonly TrackedWorker[]> {
    if (this.#withoutWorkers.has(namespace)) return [];
    const workers = await (await this.#storeOf(namespace, users)).read('workers');
    if (workers.size === 0) this.#withoutWorkers.add(namespace);
    return [...workers.values()];
  }

  /** Batches that early releases stored name no namespace, so it is found from their pod. */
  #namespaceOf({ namespace, worker }: AttemptEventBatch): string | undefined {
    const allowed = this.#allowed;
    if (namespace !== '') return allowed.includes(namespace) ? namespace : undefined;
    const found = allowed.filter(
      (each) => allowed.length === 1 || this.#options.observed.podNamed(each, podNameOf(worker)),
    );
    return found.length === 1 ? found[0] : undefined;
  }

  async #open(namespace: string, users: readonly OpenConnection[]): Promise<NamespaceAggregationContext> {
    const { observed } = this.#options;
    const kept = await this.#storeOf(namespace, users);
    return {
      kept,
      cluster: observed.factsOf(namespace, users),
      cost: this.#costs.contextOf(namespace, kept.costs, (podUid) => observed.isBusy(users, podUid)),
      judge: (worker) => this.#judge(namespace, users, worker),
    };
  }

  #judge(namespace: string, users: readonly OpenConnection[], worker: TrackedWorker): LivenessVerdict | undefined {
    const { observed } = this.#options;
    const nowMs = this.#options.nowMs();
    return judgeLiveness(worker, {
      hasPod: observed.podNamed(namespace, worker.at.pod) !== undefined,
      isBusy: observed.isBusy(users, worker.podUid),
      holdsMessages: () => observed.holdsMessages(users, worker.podUid),
      listeningSinceMs: this.#listeningSinceMs ?? nowMs,
      causeOf: (startedAtMs) => observed.causeOf(worker.podUid, startedAtMs),
      nowMs,
    });
  }

  async #storeOf(namespace: string, users: readonly OpenConnection[]): Promise<AttemptStatsStore> {
    // A recreated namespace has another UID and other TaskQueues, so the UID is read only when the TaskQueues change.
    const mark = this.#options.observed.namespaceMarkerOf(namespace, users);
    let known = this.#uids.get(namespace);
    if (known?.mark !== mark) {
      known = { mark, uid: await readNamespaceUid(this.#options.client, namespace) };
      this.#uids.set(namespace, known);
    }
    const { results: client, settings } = this.#connection;
    return new AttemptStatsStore({ client, prefix: settings.resultKeyPrefix, namespaceUid: known.uid || namespace });
  }
}
