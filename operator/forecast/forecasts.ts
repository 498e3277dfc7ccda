// Collects the work that pools can expect, from live runs, CronWorkflows, Celery beats and delayed
// messages. It refreshes the forecast every second, and notifies the pool controller when a pool's upcoming work
// changes.
import { parseDurationMs } from '#core/base/duration.ts';
import { hashFraction } from '#core/base/hash-fraction.ts';
import type { Plan } from '#core/runs/canvas/plan.ts';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import {
  queueKey,
  type EndingWork,
  type ExpectedWork,
  type Forecast,
} from '#core/pools/scaling/ahead/expected-work.ts';
import { expiringLimitMsOf, startsForExpiring, wouldExpire } from '#core/pools/scaling/ahead/expiring-work.ts';
import { typicalStartMs } from '#core/pools/scaling/pod-start-time.ts';
import { keyOf } from '#io/kube/object.ts';
import { beatConditionType } from '../conditions/beat-sending.ts';
import type { ControllerDeps } from '../controllers/controller-deps.ts';
import { aheadGroup, beatGroup } from '../observed/object-groups.ts';
import { queuesOfPool, type PoolQueues } from '../observed/pool-queues.ts';
import { DelayedMessages } from './delayed-messages.ts';
import { RunForecasts } from './run-forecasts.ts';
import { ScheduleForecasts } from './schedule-forecasts.ts';

const checkIntervalMs = 1_000;

type Deps = Pick<
  ControllerDeps,
  'client' | 'reflectors' | 'connections' | 'depths' | 'engines' | 'history' | 'nowMs' | 'timers' | 'log'
>;

/** Returns `startAhead` in milliseconds, or 0 for a pool that starts no pods ahead. */
export function startAheadMsOf({ spec }: WorkerPool): number {
  const text = spec.autoscaling?.startAhead;
  return text === undefined || spec.paused === true ? 0 : (parseDurationMs(text) ?? 0);
}

/** How far ahead a pool looks for work that expires, or 0 if it does not. */
export function expiringWithinMsOf({ spec, status }: WorkerPool): number {
  const startMs = typicalStartMs(status?.podStart);
  return startsForExpiring(spec, startMs) ? expiringLimitMsOf(startMs) : 0;
}

/** `All` is for pools with `startAhead`. `Expiring` is for most pools, so it skips all work that has no `expires`. */
type Scope = 'All' | 'Expiring';

const horizonMsOf = { All: startAheadMsOf, Expiring: expiringWithinMsOf } as const;
const expiringPlans = new WeakMap<Plan, boolean>();

function hasExpiringStep(plan: Plan): boolean {
  if (!expiringPlans.has(plan))
    expiringPlans.set(
      plan,
      plan.steps.some((step) => step.kind === 'Task' && step.expires !== undefined),
    );
  return expiringPlans.get(plan) === true;
}

/** The forecasts of all namespaces. It does nothing in a namespace in which no pool needs one. */
export class Forecasts {
  readonly #deps: Deps;
  readonly #scope: Scope;
  readonly #namespaces = new Map<string, { readonly forecast: NamespaceForecast; stop: () => void }>();
  readonly #unsubscribe: () => void;
  /** Called with the key of a pool whose upcoming work has changed. */
  onChange: (poolKey: string) => void = () => undefined;

  constructor(deps: Deps, scope: Scope = 'All') {
    this.#scope = scope;
    this.#deps = deps;
    // Refreshes with every change of queue depths. An older forecast would count a task twice: as expected, and as
    // waiting. Work that expires gets one pod however often it counts.
    this.#unsubscribe = deps.depths.subscribe(({ ref, queues }) => {
      if (queues.size > 0 && scope === 'All') this.#refresh(ref.namespace);
    });
  }

  of({ ref, queueNames }: PoolQueues): Forecast {
    if (!this.#namespaces.has(ref.namespace)) {
      const forecast = new NamespaceForecast(ref.namespace, this.#deps, this.#scope);
      this.#namespaces.set(ref.namespace, { forecast, stop: () => undefined });
      this.#refresh(ref.namespace);
    }
    const { forecast } = this.#namespaces.get(ref.namespace) ?? {};
    const keys = queueNames.map((name) => queueKey(ref.name, name));
    return {
      expected: keys.flatMap((key) => forecast?.expected.get(key) ?? []),
      ending: keys.flatMap((key) => forecast?.ending.get(key) ?? []),
    };
  }

  close(): void {
    this.#unsubscribe();
    for (const { stop } of this.#namespaces.values()) stop();
    this.#namespaces.clear();
  }

  #refresh(namespace: string): void {
    const known = this.#namespaces.get(namespace);
    if (known === undefined) return;
    const { reflectors, timers, log } = this.#deps;
    const group = this.#scope === 'All' ? aheadGroup(namespace) : namespace;
    const pools = reflectors.workerPools.group(group).filter((pool) => horizonMsOf[this.#scope](pool) > 0);
    known.stop();
    if (pools.length === 0) {
      this.#namespaces.delete(namespace);
      return;
    }
    known.stop = timers.after(checkIntervalMs, () => this.#refresh(namespace));
    try {
      for (const pool of known.forecast.renew(pools)) this.onChange(keyOf(pool));
    } catch (err) {
      log.warn({ namespace, err }, 'the load forecast for startAhead could not be computed; trying again');
    }
  }
}

class NamespaceForecast {
  /** By queue. */
  expected: ReadonlyMap<string, readonly ExpectedWork[]> = new Map();
  ending: ReadonlyMap<string, readonly EndingWork[]> = new Map();
  readonly #namespace: string;
  readonly #deps: Deps;
  readonly #scope: Scope;
  readonly #covers = (plan: Plan): boolean => this.#scope === 'All' || hasExpiringStep(plan);
  readonly #messages: DelayedMessages;
  readonly #beats = new WeakMap<WorkerPool, readonly ExpectedWork[]>();
  /** The forecasters cover only the queues that `names` lists. */
  #forecasters:
    | { readonly names: string; readonly runs: RunForecasts; readonly schedules: ScheduleForecasts }
    | undefined;
  /** By pool key: the upcoming work of which the pool was last notified. */
  #upcoming: ReadonlyMap<string, readonly ExpectedWork[]> = new Map();

  constructor(namespace: string, deps: Deps, scope: Scope) {
    this.#scope = scope;
    this.#namespace = namespace;
    this.#deps = deps;
    this.#messages = new DelayedMessages(deps, scope === 'All' ? 'upcoming' : 'expiring');
  }

  /** Recomputes the forecast, and returns the pools whose upcoming work has changed. */
  renew(pools: readonly WorkerPool[]): readonly WorkerPool[] {
    const nowMs = this.#deps.nowMs();
    const served = pools.map((pool) => ({ pool, queues: this.#queuesOf(pool) }));
    const queues = new Map(served.flatMap((each) => each.queues.map((queue) => [queue.key, queue] as const)));
    const withinMs = pools.reduce((max, pool) => Math.max(max, horizonMsOf[this.#scope](pool)), 0);
    const { runs, schedules } = this.#forecastersFor(new Set(queues.keys()));
    const forecasts = [
      ...this.#deps.engines
        .driversIn(this.#namespace)
        .filter(({ run }) => this.#covers(run.plan))
        .map((driver) => runs.of(driver, nowMs)),
      ...schedules.all(nowMs, nowMs + withinMs),
    ];
    const all = [
      ...forecasts.flatMap(({ expected }) => expected),
      ...[...queues.values()].flatMap(({ ref, name }) => this.#messages.of(ref, name, withinMs)),
      ...this.#deps.reflectors.workerPools.group(beatGroup(this.#namespace)).flatMap((pool) => this.#beatOf(pool)),
    ];
    const ending = forecasts.flatMap((forecast) => forecast.ending);
    this.expected = Map.groupBy(all, ({ queue }) => queue);
    this.ending = Map.groupBy(ending, ({ queue }) => queue);
    const before = this.#upcoming;
    const upcomingOf = ({ pool, queues: own }: (typeof served)[number]): readonly ExpectedWork[] =>
      own.flatMap(({ key }) => this.expected.get(key) ?? []).filter(this.#concerns(pool, nowMs));
    this.#upcoming = new Map(served.map((each) => [keyOf(each.pool), upcomingOf(each)]));
    return pools.filter((pool) => !isSame(before.get(keyOf(pool)), this.#upcoming.get(keyOf(pool))));
  }

  #concerns(pool: WorkerPool, nowMs: number): (work: ExpectedWork) => boolean {
    const untilMs = nowMs + horizonMsOf[this.#scope](pool);
    const startMs = typicalStartMs(pool.status?.podStart);
    return (work) => work.atMs <= untilMs && (this.#scope === 'All' || wouldExpire(work, startMs));
  }

  #forecastersFor(queues: ReadonlySet<string>): { readonly runs: RunForecasts; readonly schedules: ScheduleForecasts } {
    const names = [...queues].sort().join('\n');
    if (this.#forecasters?.names !== names) {
      const runs = new RunForecasts(queues, this.#deps.history);
      this.#forecasters = {
        names,
        runs,
        schedules: new ScheduleForecasts(this.#namespace, queues, this.#deps, this.#covers),
      };
    }
    return this.#forecasters;
  }

  #servedBy(pool: WorkerPool): PoolQueues | undefined {
    const queues = queuesOfPool(pool, (name) => this.#deps.reflectors.taskQueues.get(`${this.#namespace}/${name}`));
    return queues.ok ? queues.value : undefined;
  }

  #queuesOf(pool: WorkerPool) {
    const served = this.#servedBy(pool);
    return served?.queueNames.map((name) => ({ key: queueKey(served.ref.name, name), ref: served.ref, name })) ?? [];
  }

  #beatOf(pool: WorkerPool): readonly ExpectedWork[] {
    const queues = this.#servedBy(pool);
    if (queues === undefined) return [];
    return this.#beats.getOrInsertComputed(pool, () => expectedOfBeat(pool, queues));
  }
}

/** Compares by identity, because unchanged work is the same object. */
function isSame(one: readonly ExpectedWork[] = [], other: readonly ExpectedWork[] = []): boolean {
  return one.length === other.length && one.every((work, at) => work === other[at]);
}

/**
 * Forecasts the next run of each entry of a pool's Celery beat, so that pools with `startAhead` can start pods before
 * the task is sent. Only the app knows where a task goes, so an entry is expected on the queue that its beat reports.
 * Without one it is expected on the pool's queue, if the pool has only one.
 */
export function expectedOfBeat({ metadata, status = {} }: WorkerPool, queues: PoolQueues): readonly ExpectedWork[] {
  const { beat, conditions = [] } = status;
  if (!conditions.some(({ type, status: conditionStatus }) => type === beatConditionType && conditionStatus === 'True'))
    return [];
  const only = queues.queueNames.length === 1 ? queues.queueNames[0] : undefined;
  return (beat?.entries ?? []).flatMap(
    ({ name, nextRunAt, error, expires = '', lastQueue: queue = only }): ExpectedWork[] => {
      if (nextRunAt === undefined || queue === undefined || error !== undefined) return [];
      return [
        {
          // The name is hashed, because it may be longer than an id.
          id: `beat:${metadata.name}:${Math.floor(hashFraction(name) * 2 ** 32).toString(36)}@${nextRunAt}`,
          work: `Celery beat entry ${name} of WorkerPool ${metadata.name}`,
          queue: queueKey(queues.ref.name, queue),
          source: 'Beat',
          atMs: Date.parse(nextRunAt),
          tasks: 1,
          expiresAfterMs: parseDurationMs(expires),
        },
      ];
    },
  );
}
