// Answers the `wait` steps of `arpeggio run`: with the values of `--signal` and `--fail-signal`, or by asking on the terminal.
import { createInterface } from 'node:readline/promises';
import { plainLine } from '#core/base/plain-text.ts';
import type { WaitingFor } from '#core/resources/workflow/workflow-status.ts';
import { signalTitleOf } from '#core/reports/why/runs/why-signal.ts';
import type { SignalContent } from '#core/runs/workflow/signals/signal-request.ts';
import type { RunDisplay } from '../show/run-display.ts';
import type { Terminal } from '../show/terminal.ts';
import type { LocalRun } from './local-run.ts';
import { answerDueSignals, answerSignal } from './local-signals.ts';

export interface RunSignalsOptions {
  readonly run: LocalRun;
  readonly answers: readonly SignalContent[];
  readonly display: RunDisplay;
  readonly terminal: Terminal;
  /** Pauses the display and the clock, and resolves to a function that resumes them. */
  readonly yieldTerminal: () => Promise<() => void>;
}

export class RunSignals {
  readonly #options: RunSignalsOptions;
  readonly #announced = new Set<string>();
  readonly #stopping = new AbortController();
  #mayAsk: boolean;
  #isBusy = false;
  #hasChanged = false;

  constructor(options: RunSignalsOptions) {
    this.#options = options;
    this.#mayAsk = options.terminal.isLive && process.stdin.isTTY;
  }

  /** Call it whenever the run may have changed. */
  check(): void {
    this.#hasChanged = true;
    if (!this.#isBusy && this.#options.run.hasWaits) void this.#answerAll();
  }

  /** Withdraws an open question. */
  stop(): void {
    this.#stopping.abort();
  }

  async #answerAll(): Promise<void> {
    const { run, answers } = this.#options;
    this.#isBusy = true;
    while (this.#hasChanged && !this.#stopping.signal.aborted) {
      this.#hasChanged = false;
      await answerDueSignals(run, answers);
      for (const awaited of run.status().waitingFor ?? []) {
        const key = `${signalTitleOf(awaited)} ${awaited.since}`;
        if (this.#announced.has(key) || answers.some(({ signal }) => signal === awaited.signal)) continue;
        this.#announced.add(key);
        if (this.#mayAsk) await this.#ask(awaited);
        if (!this.#mayAsk) await this.#leaveUnanswered(awaited);
      }
    }
    this.#isBusy = false;
  }

  async #ask(awaited: WaitingFor): Promise<void> {
    const { run, terminal, yieldTerminal } = this.#options;
    const resume = await yieldTerminal();
    const question = plainLine(`The value of the signal ${signalTitleOf(awaited)} (${awaited.type ?? 'any JSON'}): `);
    const lines = createInterface({ input: process.stdin, terminal: false, signal: this.#stopping.signal });
    terminal.err(question);
    try {
      for await (const text of lines) {
        const reply = await answerSignal(run, awaited, text === '' ? {} : { text });
        if (reply.ok || reply.refusal !== 'Invalid') return;
        terminal.err(`${plainLine(reply.message)}\n${question}`);
      }
      this.#mayAsk = false;
    } finally {
      lines.close();
      resume();
    }
  }

  /** Nobody can send the signal, so a step without a time limit would wait forever. */
  async #leaveUnanswered(awaited: WaitingFor): Promise<void> {
    const { run, display } = this.#options;
    if (this.#stopping.signal.aborted) return;
    const advice = `to give it, run again with --signal ${awaited.signal}=VALUE`;
    if (awaited.expiresAt === undefined) await answerSignal(run, awaited, { fail: `no value was given; ${advice}` });
    else display.say(`waiting until ${awaited.expiresAt} for the signal ${signalTitleOf(awaited)}; ${advice}`);
  }
}
