// Tracks the loading of task modules, which may load a model, so that the pool's status can show a slow or failed
// load, and repeated replacements after uncaught errors.
import { writeFileSync } from 'node:fs';
import { defined } from '#core/base/defined.ts';
import { errorText } from '#core/base/error-text.ts';
import { startupFailedPrefix, type StartupReport } from '#core/tasks/execution/startup-report.ts';
import type { LeaseReport, RedisLease } from '#io/brokers/redis/redis-lease.ts';
import { RECENT_REPLACEMENT_MS, type Replacement } from '../runtime/runners/replacement-schedule.ts';

/** Every thread needs a moment to start. Only longer loads are reported. */
const SLOW_LOAD_MS = 2_000;
const FIRST_LOAD_RENEW_MS = 5_000;
const MAX_ERROR_CHARACTERS = 600;

export class LoadTracker {
  /** The oldest comes first. */
  readonly #slowLoads = new Set<{ readonly sinceMs: number }>();
  #error: string | undefined;
  #replacements: { readonly text: string; readonly expiry: NodeJS.Timeout } | undefined;
  #onChange: ((report: StartupReport) => void) | undefined;

  /** Sends the current report, and each later one. */
  reportTo(onChange: (report: StartupReport) => void): void {
    this.#onChange = onChange;
    this.#report();
  }

  /** A single replacement is a recovery, and needs nobody's attention. */
  trackReplacement({ count, error }: Replacement): void {
    if (count < 2) return;
    clearTimeout(this.#replacements?.expiry);
    const expiry = setTimeout(() => {
      this.#replacements = undefined;
      this.#report();
    }, RECENT_REPLACEMENT_MS).unref();
    this.#replacements = {
      text: `uncaught errors made the worker reload its task modules ${count} times: ${error}`,
      expiry,
    };
    this.#report();
  }

  async track<T>(loading: Promise<T>): Promise<T> {
    const load = { sinceMs: Date.now() };
    const timer = setTimeout(() => {
      this.#slowLoads.add(load);
      this.#report();
    }, SLOW_LOAD_MS);
    try {
      const loaded = await loading;
      this.#error = undefined;
      return loaded;
    } catch (error) {
      this.#error = `the task modules could not be loaded: ${errorText(error)}`.slice(0, MAX_ERROR_CHARACTERS);
      throw error;
    } finally {
      clearTimeout(timer);
      this.#slowLoads.delete(load);
      this.#report();
    }
  }

  /** Keeps a lease while the first load is slow. A worker that loads quickly connects only afterwards. */
  async trackFirst<T>(loading: Promise<T>, report: LeaseReport, openLease: () => Promise<RedisLease>): Promise<T> {
    const work = { ended: 0, workedMs: 0, running: 0 };
    const text = { ...report, ...work, isLoading: true, loadingSinceMs: Date.now(), loadingSlots: report.slots };
    let isLoading = true;
    const renew = async (): Promise<void> => {
      const lease = await openLease();
      if (isLoading) await lease.renew({ ...text, ...defined({ startupError: this.#error }) }, []);
    };
    // The connection logs its own errors.
    const timer = setInterval(() => void renew().catch(() => undefined), FIRST_LOAD_RENEW_MS);
    try {
      return await this.track(loading);
    } catch (error) {
      this.writeTerminationMessage();
      throw error;
    } finally {
      isLoading = false;
      clearInterval(timer);
    }
  }

  /** Tells the kubelet that the last error is the reason for the coming exit. */
  writeTerminationMessage(): void {
    try {
      const text = `${startupFailedPrefix}${this.#error ?? ''}`;
      writeFileSync('/dev/termination-log', text, { flag: 'r+' });
    } catch {
      // Outside a pod there is no such file.
    }
  }

  #report(): void {
    const [oldest] = this.#slowLoads;
    const startupError = this.#error ?? this.#replacements?.text;
    this.#onChange?.(defined({ loadingSinceMs: oldest?.sinceMs, startupError }));
  }
}
