// Adds cost accounting to the aggregation of attempt events (workers' reports of task starts and ends). It supplies
// each cycle of that with the pods and runs that the operator knows, schedules the charging of idle pods, and passes
// the confirmed costs on to status and metrics.
import type { ObservedPod } from '#core/reports/cost/charge-idle.ts';
import { costLimits } from '#core/reports/cost/cost-limits.ts';
import type { Telemetry } from '#core/reports/telemetry/telemetry.ts';
import type { AggregationPassResult } from '#io/attempts/aggregation-pass.ts';
import type { CostContext, AggregatedCost } from '#io/cost/aggregate-cost.ts';
import type { CostStore } from '#io/cost/cost-store.ts';
import type { OpenConnection } from '../../connections/connection-state.ts';
import { CostWriter, type CostScope, type CostWriterDeps } from './cost-writer.ts';
import type { HeldPods } from './held-pods.ts';
import type { PodTimes, TimedPod } from './pod-times.ts';
import type { UnreadGpuUse } from './unread-gpu-use.ts';

export interface CostAggregatorDeps extends CostWriterDeps {
  readonly podTimes: PodTimes;
  readonly heldPods: HeldPods;
  readonly unreadGpuUse?: UnreadGpuUse;
  readonly history: CostContext['history'];
  /** Milliseconds since 1970. */
  readonly nowMs: () => number;
  readonly telemetry?: Telemetry | undefined;
}

/** Groups connections by namespace. `users` are the connections that share one attempt record. */
export function costScopesOf(users: readonly OpenConnection[]): readonly CostScope[] {
  const byNamespace = Map.groupBy(users, ({ ref }) => ref.namespace);
  return [...byNamespace].map(([namespace, own]) => ({ namespace, connections: own.map(({ ref }) => ref.name) }));
}

/** A new leader knows all live runs after this time. */
const runsKnownAfterMs = 10_000;
/** The number of most recently charged runs that are compared with their status after an interruption. */
const reloadedRuns = 1_000;

/** One instance serves one attempt record. */
export class CostAggregator {
  readonly #deps: CostAggregatorDeps;
  readonly #writer: CostWriter;
  /** By namespace: when all accounts were last checked, and whether a worker has reported since. */
  readonly #rounds = new Map<string, { atMs: number; isActive: boolean }>();
  #begunAtMs = 0;
  #countsFromMs = 0;
  #wasRead = false;
  #overflowedAtMs = 0;

  constructor(deps: CostAggregatorDeps) {
    this.#deps = deps;
    this.#writer = new CostWriter(deps);
  }

  /**
   * `readUntilMs` is how far the previous reader got. The time of a pod without an account counts from then at the
   * earliest.
   */
  begin(readUntilMs: number | undefined, nowMs: number): void {
    this.#begunAtMs = nowMs;
    this.#countsFromMs = Math.min(nowMs, readUntilMs ?? nowMs);
    this.#wasRead = readUntilMs !== undefined;
    this.#rounds.clear();
  }

  /**
   * Reloads the latest costs. The last leader, or a pass whose response was lost, may have charged runs whose status
   * does not show it.
   */
  async reloadLatestCosts(namespace: string, kept: CostStore): Promise<void> {
    this.#deps.runCosts.recordCosts(namespace, await kept.latestRuns(reloadedRuns));
  }

  /**
   * Returns, by namespace, the pods whose idle time is due to be charged. The other namespaces cost no Redis command.
   */
  idlePodsDueIn(scopes: readonly CostScope[], nowMs: number): ReadonlyMap<string, CostContext['idle']> {
    const idle = new Map<string, CostContext['idle']>();
    for (const { namespace, connections } of scopes) {
      const { atMs, isActive } = this.#rounds.get(namespace) ?? { atMs: 0, isActive: this.#wasRead };
      const isAll = Math.abs(nowMs - atMs) >= costLimits.chargeIdleIntervalMs;
      const pods = this.#dueIn(namespace, isAll).filter(({ connection }) => connections.includes(connection));
      if (pods.length > 0 || (isAll && isActive)) idle.set(namespace, { pods: pods.map(({ name }) => name), isAll });
    }
    return idle;
  }

  /** `isBusy` returns what the lease of a pod says, or undefined while leases cannot be read. */
  contextOf(
    namespace: string,
    kept: CostStore,
    isBusy: (podUid: string) => boolean | undefined,
  ): Omit<CostContext, 'idle'> {
    const { podTimes, heldPods, runCosts, history } = this.#deps;
    const isNew = this.#deps.nowMs() - this.#begunAtMs < runsKnownAfterMs;
    return {
      kept,
      history,
      overflowedAtMs: this.#overflowedAtMs,
      podNamed: (name) => {
        const pod = podTimes.in(namespace)?.all.get(name);
        return pod && this.#observedPodOf(pod, isBusy(pod.uid));
      },
      holdsOf: (pool) => heldPods.of(`${namespace}/${pool}`),
      rememberedOf: (run) => runCosts.rememberedOf(namespace, run),
      startOfRun: (run) => runCosts.lifeOf(namespace, run)?.startMs || undefined,
      isLive: (run) => runCosts.lifeOf(namespace, run)?.isLive ?? isNew,
    };
  }

  /** Applies what Redis has confirmed of a pass that began at `nowMs`. */
  onCharged({ costs, gaps }: Pick<AggregationPassResult, 'costs' | 'gaps'>, nowMs: number): void {
    const { runCosts, telemetry } = this.#deps;
    this.#overflowedAtMs = gaps.find(({ cause }) => cause === 'Overflow')?.untilMs ?? this.#overflowedAtMs;
    for (const [namespace, aggregated] of costs) {
      const { atMs = 0 } = this.#rounds.get(namespace) ?? {};
      const isAll = aggregated.idle?.isAll === true;
      this.#rounds.set(namespace, { atMs: isAll ? nowMs : atMs, isActive: !isAll });
      this.#updatePods(namespace, aggregated, nowMs);
      runCosts.recordCosts(namespace, aggregated.runs);
      this.#deps.unreadGpuUse?.add(namespace, aggregated.charges);
      telemetry?.costCharged(namespace, aggregated.charges);
    }
  }

  /**
   * Starts writing costs to status, without waiting for the API server. Call it when all events before `readAtMs` have
   * been charged.
   */
  writeStatuses(scopes: readonly CostScope[], readAtMs: number, open: (namespace: string) => Promise<CostStore>): void {
    for (const scope of scopes) void this.#writer.write(scope, readAtMs, () => open(scope.namespace));
  }

  #dueIn(namespace: string, isAll: boolean): readonly TimedPod[] {
    const pods = this.#deps.podTimes.in(namespace);
    return pods === undefined ? [] : [...(isAll ? pods.all.values() : pods.changed)];
  }

  #updatePods(namespace: string, { accounts, idle }: AggregatedCost, nowMs: number): void {
    const { podTimes } = this.#deps;
    const pods = podTimes.in(namespace);
    if (pods === undefined) return;
    for (const [name, account] of accounts) {
      const pod = pods.all.get(name);
      if (pod !== undefined && account !== undefined) pod.chargedUntilMs = account.bookedUntilMs;
    }
    for (const pod of (idle?.pods ?? []).flatMap((name) => pods.all.get(name) ?? [])) {
      if (pod.changedAtMs >= nowMs) continue;
      if (pod.endedAtMs === undefined) pods.changed.delete(pod);
      else podTimes.forget(namespace, pod);
    }
  }

  #observedPodOf(pod: TimedPod, isBusy: boolean | undefined): ObservedPod {
    const sinceMs = Math.max(pod.startedAtMs, pod.chargedUntilMs, pod.isStartSeen ? 0 : this.#countsFromMs);
    return { ...pod, sinceMs, mayBeBusy: isBusy !== false };
  }
}
