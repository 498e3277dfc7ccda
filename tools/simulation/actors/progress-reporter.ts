import type { JsonText } from '#core/base/json-text.ts';
import { encodeResultMeta, statusOf } from '#core/celery/results/result-meta.ts';
import { Actor } from '../kernel/actor.ts';
import { ProgressChecker } from '../oracle/runs/progress-checker.ts';
import type { WorldContext } from '../world-context.ts';

const reportIntervalMs = 5_000;
const runningStates: ReadonlySet<string | undefined> = new Set(['STARTED', 'PROGRESS']);

/**
 * Makes every running task of a simulated world report its progress every five seconds, as Celery's `update_state`
 * does. Each time, a checker verifies that earlier reports have reached the Workflow's status.
 */
export class ProgressReporter {
  readonly #world: WorldContext;
  readonly #checker: ProgressChecker;
  readonly #actor = new Actor('tasks');
  readonly #done = new Map<string, number>();

  constructor(world: WorldContext) {
    this.#world = world;
    this.#checker = new ProgressChecker(world);
  }

  /** Starts a timer that repeats until the world ends. */
  begin(): void {
    this.#world.timeline.timer(reportIntervalMs, this.#actor, 'tasks tell how far they are', () => {
      const { home } = this.#world;
      const ids = [...home.data.results.texts].flatMap(([id, text]) => (runningStates.has(statusOf(text)) ? [id] : []));
      this.#checker.beforeReports(ids);
      if (home.isUp) for (const id of ids) this.#reportProgress(id);
      this.begin();
    });
  }

  #reportProgress(id: string): void {
    const done = (this.#done.get(id) ?? 0) + 1;
    this.#done.set(id, done);
    const resultText = `{"done": ${done}, "total": 100}` as JsonText;
    const text = encodeResultMeta({ id, status: 'PROGRESS', resultText, dateDone: null });
    this.#world.home.change(({ results }) => void results.store([{ id, text }]));
  }
}
