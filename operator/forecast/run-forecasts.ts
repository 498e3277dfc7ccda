import { alikeOf } from '#core/canvas/alike.ts';
import { stepTimesIn, type PastTimes } from '#core/history/expected-end.ts';
import { noForecast, queueKey, type Forecast } from '#core/scaling/ahead/expected-work.ts';
import { forecastRun, type RunForecast } from '#core/scaling/ahead/forecast-run.ts';
import { slotBytes, tickMs } from '#core/workflow/state/slots.ts';
import type { RunHistory } from '../history/run-history.ts';
import type { RunDriver } from '../runs/driver/run-driver.ts';
import { isPaused } from '../runs/ports/paused-run.ts';
import type { LiveRun } from '../runs/run/live-run.ts';

/** A changed route or deadline shows in a forecast after this time at the latest. */
const longestKeptMs = 30_000;
/** A forecast looks at every slot. That of a large run is made anew only once in so many slots a millisecond. */
const slotsPerMs = 20;

interface Known extends RunForecast {
  readonly rev: number;
  readonly pastRuns: number;
  readonly madeAtMs: number;
}

/** The forecasts of live runs for some queues. Each is made again only when its run has changed or its time has passed. */
export class RunForecasts {
  readonly #queues: ReadonlySet<string>;
  readonly #history: RunHistory;
  readonly #known = new WeakMap<RunDriver, Known>();

  constructor(queues: ReadonlySet<string>, history: RunHistory) {
    this.#queues = queues;
    this.#history = history;
  }

  of(driver: RunDriver, nowMs: number): Forecast {
    const { run } = driver;
    if (!driver.isGoingOn || run.settings.cancel || run.view.state.cancelled !== '' || isPaused(run)) return noForecast;
    const past = this.#history.pastOf(run.key.uid);
    const known = this.#known.get(driver);
    if (known !== undefined && known.pastRuns === past.length && isFresh(known, run, nowMs)) return known;
    const made = { ...this.#make(run, past, nowMs), rev: run.rev, pastRuns: past.length, madeAtMs: nowMs };
    this.#known.set(driver, made);
    return made;
  }

  #make(run: LiveRun, past: readonly PastTimes[], nowMs: number): RunForecast {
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
        ...{ plan, state, states: evaluation.states, roundsAt, run48, maxParallel, deadlineMs, noCache, queueOf },
        workflow: facts.name,
        // The run counts by the clock of its Redis.
        beginsAtMs: nowMs - run.nowTicks * tickMs,
        past: stepTimesIn(past),
      },
      nowMs,
    );
  }

  /** Tasks that go the same way share one look at the routes. */
  #queuesOf(run: LiveRun): (slot: number) => string | undefined {
    const [alike, found] = [alikeOf(run.plan), new Map<number, string | undefined>()];
    return (slot) => {
      const step = run.plan.steps[slot];
      const way = step?.kind === 'Task' && step.retry?.escalateTo === undefined ? (alike[slot] ?? slot) : slot;
      if (!found.has(way)) {
        const route = run.routeOf(slot);
        const queue = route === undefined ? '' : queueKey(route.broker, route.queue);
        found.set(way, this.#queues.has(queue) ? queue : undefined);
      }
      return found.get(way);
    };
  }
}

function isFresh({ rev, madeAtMs, staleAtMs }: Known, run: LiveRun, nowMs: number): boolean {
  const ageMs = nowMs - madeAtMs;
  if (ageMs < run.view.state.slots.length / slotBytes / slotsPerMs) return true;
  // The forecast of a late run is stale at once. It only moves with the clock.
  return rev === run.rev && ageMs < longestKeptMs && (nowMs < staleAtMs || ageMs < 1_000);
}
