// Caches the forecast of each live run (which tasks become due when), for pools with `startAhead`. Computing a forecast
// scans all tasks of a run, so it is repeated only when the run has changed or the forecast has expired.
import { routingRepresentativesOf } from '#core/runs/canvas/routing-representatives.ts';
import { stepTimesIn, type PastTimes } from '#core/runs/history/expected-end.ts';
import type { CacheOutlook } from '#core/pools/scaling/ahead/expected-cache-miss.ts';
import { noForecast, queueKey, type Forecast } from '#core/pools/scaling/ahead/expected-work.ts';
import { forecastRun, type RunForecast } from '#core/pools/scaling/ahead/forecast-run.ts';
import { slotBytes, tickMs } from '#core/runs/workflow/state/slots.ts';
import type { RunHistory } from '../reporting/history/run-history.ts';
import type { RunDriver } from '../engine/driver/run-driver.ts';
import { isPaused } from '../engine/ports/paused-run.ts';
import type { LiveRun } from '../engine/run/live-run.ts';
import { cacheOutlooksOf } from './cache-outlooks.ts';

/** The maximum age of a cached forecast, after which a changed route or deadline shows in it. */
const maxAgeMs = 30_000;
/**
 * Throttles the forecasts of large runs, which scan every state slot: one is reused for at least a millisecond per this
 * many slots.
 */
const slotsPerMs = 20;
/**
 * The interval at which the result cache is queried for a run that changes. Otherwise it is queried once in
 * `maxAgeMs`.
 */
const cacheQueryIntervalMs = 2_000;

interface CachedForecast extends RunForecast {
  readonly rev: number;
  readonly pastRuns: number;
  readonly madeAtMs: number;
  readonly outlooks: OutlookQuery['outlooks'];
}

/** The latest response of the result cache for a run, and when it was last queried. */
interface OutlookQuery {
  outlooks?: ReadonlyMap<number, CacheOutlook> | undefined;
  atMs: number;
  rev: number;
}

/** The forecasts of live runs, for a given set of queues. */
export class RunForecasts {
  readonly #queues: ReadonlySet<string>;
  readonly #history: RunHistory;
  readonly #forecasts = new WeakMap<RunDriver, CachedForecast>();
  readonly #cacheQueries = new WeakMap<LiveRun, OutlookQuery>();

  constructor(queues: ReadonlySet<string>, history: RunHistory) {
    this.#queues = queues;
    this.#history = history;
  }

  of(driver: RunDriver, nowMs: number): Forecast {
    const { run } = driver;
    if (!driver.isActive || run.settings.cancel || run.view.state.cancelled !== '' || isPaused(run)) return noForecast;
    const past = this.#history.pastOf(run.key.uid);
    const known = this.#forecasts.get(driver);
    const outlooks = this.#cacheQueries.get(run)?.outlooks;
    if (known !== undefined && isFresh(known, run, { nowMs, pastRuns: past.length, outlooks })) return known;
    const made = { ...this.#compute(run, past, nowMs), rev: run.rev, pastRuns: past.length, madeAtMs: nowMs, outlooks };
    this.#forecasts.set(driver, made);
    return made;
  }

  #compute(run: LiveRun, past: readonly PastTimes[], nowMs: number): RunForecast {
    const { plan, state, evaluation } = run.view;
    const queueOf = this.#queuesOf(run);
    const isConcerned = plan.steps.some(
      (step) => step.kind === 'Task' && (step.retry?.escalateTo ?? queueOf(step.index)) !== undefined,
    );
    if (!isConcerned) return { ...noForecast, staleAtMs: Infinity };
    const { maxParallel, deadlineMs, noCache, run: facts } = run.settings;
    const { roundsAt, run48 } = run.identity;
    return forecastRun(
      {
        plan,
        state,
        states: evaluation.states,
        roundsAt,
        run48,
        maxParallel,
        deadlineMs,
        noCache,
        queueOf,
        workflow: facts.name,
        // A run measures time by the clock of its Redis.
        beginsAtMs: nowMs - run.nowTicks * tickMs,
        past: stepTimesIn(past),
        outlooks: this.#outlooksOf(run, nowMs),
      },
      nowMs,
    );
  }

  /**
   * Returns the latest response, and starts a new query if one is due. The next refresh of the forecast gets its
   * response.
   */
  #outlooksOf(run: LiveRun, nowMs: number): OutlookQuery['outlooks'] {
    if (run.cache === undefined || run.settings.noCache === true) return undefined;
    const query = this.#cacheQueries.getOrInsertComputed(run, () => ({ atMs: -Infinity, rev: -1 }));
    if (nowMs - query.atMs < (query.rev === run.rev ? maxAgeMs : cacheQueryIntervalMs)) return query.outlooks;
    query.atMs = nowMs;
    query.rev = run.rev;
    // Errors are ignored, because the run itself reports an unavailable cache.
    void cacheOutlooksOf(run, run.cache.ofEngine)
      .catch(() => undefined)
      .then((outlooks) => (query.outlooks = outlooks));
    return query.outlooks;
  }

  /** Tasks that are routed alike share one route lookup. */
  #queuesOf(run: LiveRun): (slot: number) => string | undefined {
    const alike = routingRepresentativesOf(run.plan);
    const found = new Map<number, string | undefined>();
    return (slot) => {
      const step = run.plan.steps[slot];
      const routingClass = step?.kind === 'Task' && step.retry?.escalateTo === undefined ? (alike[slot] ?? slot) : slot;
      if (!found.has(routingClass)) {
        const route = run.routeOf(slot);
        const queue = route === undefined ? '' : queueKey(route.broker, route.queue);
        found.set(routingClass, this.#queues.has(queue) ? queue : undefined);
      }
      return found.get(routingClass);
    };
  }
}

function isFresh(
  known: CachedForecast,
  run: LiveRun,
  now: Pick<CachedForecast, 'pastRuns' | 'outlooks'> & { nowMs: number },
): boolean {
  const { rev, madeAtMs, staleAtMs } = known;
  const { nowMs } = now;
  if (known.pastRuns !== now.pastRuns || known.outlooks !== now.outlooks) return false;
  const ageMs = nowMs - madeAtMs;
  if (ageMs < run.view.state.slots.length / slotBytes / slotsPerMs) return true;
  // The forecast of an overdue run is stale immediately, but changes only with the clock, so it is reused for a second.
  return rev === run.rev && ageMs < maxAgeMs && (nowMs < staleAtMs || ageMs < 1_000);
}
