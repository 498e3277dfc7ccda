// Handles Ctrl-C, SIGTERM and `--timeout` for `arpeggio run`.
import { durationText } from '#core/base/duration-text.ts';
import { systemClock } from '#io/system-clock.ts';
import { exitCodes, type ExitCode } from '../exit-code.ts';
import type { RunDisplay } from '../show/run-display.ts';
import type { Terminal } from '../show/terminal.ts';
import type { LocalRun } from './local-run.ts';

/**
 * Signals within this time of the first count as the same one, because npm and shells forward a single Ctrl-C more than
 * once.
 */
const sameMs = 1_000;

export interface CancellingOptions {
  readonly run: LocalRun;
  readonly display: RunDisplay;
  readonly terminal: Terminal;
  readonly timeoutMs: number | undefined;
  readonly onCancel?: () => void;
}

/** Cancels a run on a signal or a timeout. A further signal exits the process immediately. */
export class Cancelling {
  readonly #options: CancellingOptions;
  readonly #stop: () => void;
  #by: ExitCode | undefined;
  #firstMs = 0;

  constructor(options: CancellingOptions) {
    this.#options = options;
    const interrupted = (): void => this.#signalled('Ctrl-C', exitCodes.Cancelled);
    const terminated = (): void => this.#signalled('SIGTERM', exitCodes.Terminated);
    process.on('SIGINT', interrupted).on('SIGTERM', terminated);
    const { timeoutMs } = options;
    const stopTimer =
      timeoutMs === undefined ? undefined : systemClock.after(timeoutMs, () => this.#timedOut(timeoutMs));
    this.#stop = () => {
      stopTimer?.();
      process.off('SIGINT', interrupted).off('SIGTERM', terminated);
    };
  }

  /** The exit code that says why the run was cancelled, or undefined if it was not. */
  get by(): ExitCode | undefined {
    return this.#by;
  }

  end(): void {
    this.#stop();
  }

  #timedOut(timeoutMs: number): void {
    if (this.#by === undefined) this.#cancel(`--timeout ${durationText(timeoutMs)} passed`, exitCodes.TimedOut);
  }

  #signalled(what: string, code: ExitCode): void {
    if (this.#by === undefined) {
      this.#firstMs = performance.now();
      this.#cancel(what, code);
    } else if (performance.now() - this.#firstMs > sameMs) {
      this.#options.display.end();
      this.#options.terminal.err('left at once; what ran was cut off\n');
      process.exit(this.#by);
    }
  }

  #cancel(why: string, code: ExitCode): void {
    this.#by = code;
    const { run, display, onCancel } = this.#options;
    const what = run.hasEnded
      ? 'stopping the tasks that tasks have sent'
      : 'cancelling; linkError and finally still run';
    display.say(`${why}: ${what}. Ctrl-C again leaves at once`);
    if (!run.hasEnded) run.configure({ cancel: true });
    onCancel?.();
  }
}
