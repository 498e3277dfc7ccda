// Forecasts the work of the next run of each CronWorkflow before that run exists, by compiling its spec. Pools with
// `startAhead` can then have pods ready at the scheduled time.
import { msOf } from '#core/base/iso-date.ts';
import { parseDurationMs } from '#core/base/duration.ts';
import type { Log } from '#core/base/log.ts';
import { defaultPayloadLimits } from '#core/base/payload-limits.ts';
import { usesCache } from '#core/tasks/cache/uses-cache.ts';
import { planOf } from '#core/runs/canvas/compile.ts';
import { normalise } from '#core/runs/canvas/normalise.ts';
import type { Plan } from '#core/runs/canvas/plan.ts';
import { stepTimesIn, type PastTimes } from '#core/runs/history/expected-end.ts';
import type { CachedSchedule } from '#core/resources/trimmed.ts';
import type { CronWorkflow } from '#core/resources/schedules/cron-workflow.ts';
import { runnableSpec } from '#core/resources/templates/template-steps.ts';
import type { WorkflowSpec } from '#core/resources/workflow/workflow.ts';
import { buildRouteTable, resolveQueue, type RoutedQueue, type RouteTable } from '#core/queues/routing/route-table.ts';
import { noForecast, queueKey, type Forecast } from '#core/pools/scaling/ahead/expected-work.ts';
import { forecastRun, type ForecastRun } from '#core/pools/scaling/ahead/forecast-run.ts';
import { runSpecOf } from '#core/runs/schedules/run-spec.ts';
import { runName } from '#core/runs/schedules/scheduled-run.ts';
import { utcText } from '#core/runs/schedules/time-text.ts';
import { readTimetable } from '#core/runs/schedules/timetable.ts';
import { evaluate } from '#core/runs/workflow/evaluate/evaluate.ts';
import type { RunView } from '#core/runs/workflow/evaluate/run-view.ts';
import { initialState } from '#core/runs/workflow/state/initial-state.ts';
import { defined } from '#core/base/defined.ts';
import type { KeyedRun } from '../engine/cache/call-keys.ts';
import type { EngineRegistry } from '../engine/registry/engine-registry.ts';
import type { RunHistory } from '../reporting/history/run-history.ts';
import type { Reflectors } from '../observed/reflectors.ts';
import { routedQueueOf } from '../observed/task-queues.ts';
import { loadCachedTemplates } from '../observed/whole-templates.ts';
import { cacheOutlooksOf } from './cache-outlooks.ts';
import { CallLimiter } from '#io/kube/call-limiter.ts';
import type { KubeClient } from '#io/kube/client.ts';
import { isKubeError } from '#io/kube/kube-error.ts';

/**
 * Maximum number of runs that are compiled per refresh, so that many schedules with the same time do not block the
 * operator.
 */
const maxPlansPerRefresh = 50;
/** The maximum age of a cached forecast, after which a changed template or route shows in it. */
const maxAgeMs = 60_000;

interface Sources {
  readonly reflectors: Pick<Reflectors, 'cronWorkflows' | 'workflowTemplates' | 'taskQueues'>;
  readonly client: KubeClient;
  readonly history: RunHistory;
  readonly engines: Pick<EngineRegistry, 'cacheOf'>;
  readonly log: Log;
}

interface CachedForecast {
  readonly schedule: CachedSchedule;
  forecast: Forecast;
  readonly madeAtMs: number;
}

interface NextRun {
  readonly workflow: string;
  readonly spec: WorkflowSpec;
  readonly plan: Plan;
  readonly dueAtMs: number;
}

/** The forecasts of the CronWorkflows of one namespace, for a given set of queues. */
export class ScheduleForecasts {
  readonly #namespace: string;
  readonly #queues: ReadonlySet<string>;
  readonly #sources: Sources;
  readonly #covers: (plan: Plan) => boolean;
  /** Each computation holds a plan and its templates, which may be large. */
  readonly #computations = new CallLimiter(4);
  /** By the UID of the schedule. */
  #forecasts = new Map<string, CachedForecast>();

  constructor(namespace: string, queues: ReadonlySet<string>, sources: Sources, covers: (plan: Plan) => boolean) {
    this.#covers = covers;
    this.#namespace = namespace;
    this.#queues = queues;
    this.#sources = sources;
  }

  /** Returns the forecasts of the runs that are due before `untilMs`. */
  all(nowMs: number, untilMs: number): readonly Forecast[] {
    const { cronWorkflows, taskQueues } = this.#sources.reflectors;
    const before = this.#forecasts;
    this.#forecasts = new Map();
    let routes: RouteTable | undefined;
    let plansLeft = maxPlansPerRefresh;
    for (const schedule of cronWorkflows.group(this.#namespace)) {
      if (dueAtOf(schedule) > untilMs) continue;
      let known = before.get(schedule.metadata.uid);
      if (plansLeft > 0 && !isFresh(known, schedule, nowMs)) {
        plansLeft -= 1;
        routes ??= buildRouteTable(taskQueues.group(this.#namespace).map(routedQueueOf));
        known = { schedule, forecast: known?.forecast ?? noForecast, madeAtMs: nowMs };
        this.#refresh(known, routes);
      }
      if (known !== undefined) this.#forecasts.set(schedule.metadata.uid, known);
    }
    return [...this.#forecasts.values()].map(({ forecast }) => forecast);
  }

  /** Sets the forecast asynchronously, once the timings of earlier runs have been read. */
  #refresh(known: CachedForecast, routes: RouteTable): void {
    const { reflectors, client, log } = this.#sources;
    this.#computations
      .run('', () =>
        reflectors.cronWorkflows.whole.use(known.schedule, client, (whole) => this.#compute(whole, routes, known)),
      )
      .catch((err: unknown) => {
        if (isKubeError(err, 'Conflict')) return;
        log.warn(
          { namespace: this.#namespace, err },
          "the load forecast for a CronWorkflow's next run could not be computed",
        );
      });
  }

  async #compute(schedule: CronWorkflow, routes: RouteTable, known: CachedForecast): Promise<void> {
    const next = await this.#nextRunOf(schedule);
    const queues = next?.plan.steps.map((step) => routeOf(step, next.spec, routes)) ?? [];
    const keys = queues.map((queue) => (queue === undefined ? '' : queueKey(queue.connection, queue.queueName)));
    if (next === undefined || !this.#covers(next.plan) || !keys.some((key) => this.#queues.has(key))) {
      known.forecast = noForecast;
      return;
    }
    const queueOf = (slot: number): string | undefined => (this.#queues.has(keys[slot] ?? '') ? keys[slot] : undefined);
    const { history, engines } = this.#sources;
    const home = { namespace: this.#namespace, name: queues.find((queue) => queue !== undefined)?.connection ?? '' };
    const cache = usesCache(next.plan) ? engines.cacheOf(home) : undefined;
    const [past, outlooks] = await Promise.all([
      history.pastOfPlan(home, next.plan),
      cache && cacheOutlooksOf(keyedRunOf(next, queues), cache),
    ]);
    known.forecast = forecastOf(next, { queueOf, past, outlooks }, known.madeAtMs);
  }

  async #nextRunOf(schedule: CronWorkflow): Promise<NextRun | undefined> {
    const { metadata, spec, status } = schedule;
    const cursor = status?.cursor ?? metadata.creationTimestamp;
    const timetable = readTimetable(spec);
    const timeMs = timetable.ok ? timetable.value.after(msOf(cursor)) : undefined;
    if (timeMs === undefined) return undefined;
    const time = utcText(timeMs);
    const used = await loadCachedTemplates(this.#namespace, spec.workflow, this.#sources);
    const run = used.ok
      ? runSpecOf(spec, { time, previousTime: cursor, lastSuccessTime: cursor }, used.value.lookup)
      : used;
    if (!run.ok || run.value.suspend === true || run.value.cancel === true) return undefined;
    const workflow = runName({ schedule: metadata, time });
    return { workflow, spec: run.value, plan: planOf(normalise(runnableSpec(run.value))), dueAtMs: dueAtOf(schedule) };
  }
}

function isFresh(known: CachedForecast | undefined, schedule: CachedSchedule, nowMs: number): boolean {
  return known?.schedule === schedule && nowMs - known.madeAtMs <= maxAgeMs;
}

/** Returns when the next run is due. `Infinity` if it may be skipped, or may have to wait for an earlier run. */
export function dueAtOf({ spec, status = {} }: CachedSchedule): number {
  const { state, nextRun = '', running = 0 } = status;
  const mayWait = running > 0 && (spec.overlap === 'Skip' || spec.overlap === 'Wait');
  const begins = state === 'Scheduled' || state === 'Failing';
  return begins && !mayWait ? Date.parse(nextRun) || Infinity : Infinity;
}

function routeOf(step: Plan['steps'][number], spec: WorkflowSpec, routes: RouteTable): RoutedQueue | undefined {
  if (step.kind !== 'Task') return undefined;
  const found = resolveQueue(routes, {
    task: step.task,
    ...defined({ queue: step.queue, defaultQueue: spec.defaultQueue }),
  });
  return found.ok ? found.value : undefined;
}

function keyedRunOf(next: NextRun, queues: readonly (RoutedQueue | undefined)[]): KeyedRun {
  const routes = queues.map((each) => each && { broker: each.connection, queue: each.queueName, taskQueue: each.name });
  return { view: initialViewOf(next), settings: {}, routeOf: (step) => routes[step] };
}

function initialViewOf({ plan, dueAtMs }: NextRun): RunView {
  const state = initialState(dueAtMs);
  const evaluation = evaluate(plan, state, { nowTicks: 0, judge: () => 'Holds' });
  return { plan, state, evaluation, payloadLimits: defaultPayloadLimits };
}

function forecastOf(
  { workflow, spec, plan, dueAtMs }: NextRun,
  { queueOf, past, outlooks }: Pick<ForecastRun, 'queueOf' | 'outlooks'> & { readonly past: readonly PastTimes[] },
  nowMs: number,
): Forecast {
  const run = { plan, state: initialState(dueAtMs), states: [], roundsAt: [], beginsAtMs: dueAtMs };
  const limits = {
    maxParallel: spec.maxParallel,
    noCache: spec.noCache,
    deadlineMs: parseDurationMs(spec.deadline ?? ''),
  };
  return forecastRun({ ...run, ...limits, workflow, queueOf, outlooks, past: stepTimesIn(past) }, nowMs);
}
