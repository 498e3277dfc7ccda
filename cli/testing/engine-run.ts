// Implements `TestedRun`, the object through which a test inspects and controls a workflow. It advances the virtual
// clock from timer to timer, and waits after each for the engine and the tasks to become idle.
import { decodeValue } from '#worker/tasks/values/typed-value.ts';
import { encodeValue } from '#worker/tasks/values/encode-value.ts';
import type { SignalContent } from '#core/runs/workflow/signals/signal-request.ts';
import type { LocalRun } from '../local/local-run.ts';
import { answerDueSignals, testSignalOf } from '../local/local-signals.ts';
import { msOf } from './virtual-sleep.ts';
import type { RecordingRunner } from './recording-runner.ts';
import type {
  TestClock,
  TestedCall,
  TestedFailure,
  TestedHandler,
  TestedRun,
  TestSignalOptions,
} from './tested-run.ts';
import { yieldToEventLoop, type VirtualClock } from './virtual-clock.ts';

/** The run counts as idle after this many event loop iterations without activity. */
const idleIterations = 8;
/** The maximum virtual time for which `finish` waits. A run that needs longer is assumed never to end. */
const maxRunMs = 366 * 24 * 3_600_000;

export interface EngineRunParts {
  readonly run: LocalRun;
  readonly clock: VirtualClock;
  /** The signals that are sent whenever their step is due. */
  readonly answers: readonly SignalContent[];
  /** `calls` is optional, because the pytest fixture records its calls in Python. */
  readonly runner: Pick<RecordingRunner, 'whenIdle' | 'isIdle'> & Partial<Pick<RecordingRunner, 'calls'>>;
}

/** Combines a local run, its virtual clock and the recorded calls of its tasks. */
export class EngineRun implements TestedRun {
  readonly clock: TestClock;
  readonly #run: LocalRun;
  readonly #clock: VirtualClock;
  readonly #runner: EngineRunParts['runner'];
  readonly #answers: EngineRunParts['answers'];
  #result: unknown;

  constructor({ run, clock, runner, answers }: EngineRunParts) {
    this.#answers = answers;
    this.#run = run;
    this.#clock = clock;
    this.#runner = runner;
    const startMs = clock.nowMs();
    this.clock = {
      get now() {
        return new Date(clock.nowMs());
      },
      get elapsedMs() {
        return clock.nowMs() - startMs;
      },
      advance: (duration) => this.#advance(msOf(duration)),
    };
  }

  get state(): string {
    return this.#run.status().state ?? 'Pending';
  }

  get message(): string {
    return this.#run.status().conditions?.[0]?.message ?? '';
  }

  get result(): unknown {
    return this.#result;
  }

  get calls(): readonly TestedCall[] {
    return (this.#runner.calls ?? []).map(({ id, ...call }) => ({ ...call, ...this.#run.locateTask(id) }));
  }

  get failures(): readonly TestedFailure[] {
    const { failures = [] } = this.#run.status();
    return failures.map(({ path, task = '', type, message = '' }) => ({ path, task, type, message }));
  }

  get handlers(): readonly TestedHandler[] {
    const { handlers = [] } = this.#run.status();
    return handlers.map(({ kind, path, task, state }) => ({ kind, path, task, state }));
  }

  stateOf(path: string): string {
    const rows = this.#run.elementRows();
    const row = rows.get(path);
    if (row !== undefined) return row.state;
    throw new RangeError(`the workflow has no element at path ${path}; the paths are ${[...rows.keys()].join(', ')}`);
  }

  callsOf(task: string): readonly TestedCall[] {
    return this.calls.filter((call) => call.task === task);
  }

  async finish(): Promise<void> {
    const endMs = this.#clock.nowMs() + maxRunMs;
    await this.settle();
    while (!this.#run.hasEnded) {
      const nextMs = this.#clock.nextMs();
      if (nextMs === undefined || nextMs > endMs)
        throw new Error(`the workflow cannot finish: its state is ${this.state}, ${this.message}`);
      this.#clock.moveTo(nextMs);
      await this.settle();
    }
  }

  cancel(): Promise<void> {
    return this.#configure({ cancel: true });
  }

  suspend(): Promise<void> {
    return this.#configure({ suspended: true });
  }

  resume(): Promise<void> {
    return this.#configure({ suspended: false });
  }

  async signal(name: string, value?: unknown, options: TestSignalOptions = {}): Promise<void> {
    return this.sendSignal(testSignalOf(name, encodeValue(value ?? null), options));
  }

  async sendSignal(content: SignalContent): Promise<void> {
    const reply = await this.#run.signal(content);
    if (!reply.ok) throw new Error(reply.message);
    await this.settle();
  }

  retryFailed(): Promise<void> {
    return this.#retry({});
  }

  retryItems(): Promise<void> {
    return this.#retry({ retryItems: true });
  }

  retrySetup(): Promise<void> {
    return this.#retry({ retrySetup: true });
  }

  #retry({ retryItems = false, retrySetup = false }): Promise<void> {
    return this.#configure({ cancel: false, retryFailed: this.#run.settings.retryFailed + 1, retryItems, retrySetup });
  }

  /** Waits until nothing more can happen without advancing the clock. */
  async settle(): Promise<void> {
    let seen = -1;
    for (let quiet = 0; quiet < idleIterations; quiet += 1) {
      await this.#runner.whenIdle();
      await yieldToEventLoop();
      const { events } = this.#clock;
      if (events !== seen || !this.#runner.isIdle) quiet = 0;
      else if (quiet === idleIterations - 1 && (await answerDueSignals(this.#run, this.#answers))) quiet = 0;
      seen = events;
    }
    const text = await this.#run.resultText();
    this.#result = text === undefined ? undefined : decodeValue(text);
  }

  async #configure(changed: Parameters<LocalRun['configure']>[0]): Promise<void> {
    this.#run.configure(changed);
    await this.settle();
  }

  async #advance(ms: number): Promise<void> {
    const endMs = this.#clock.nowMs() + ms;
    await this.settle();
    for (let next = this.#clock.nextMs(); next !== undefined && next <= endMs; next = this.#clock.nextMs()) {
      this.#clock.moveTo(next);
      await this.settle();
    }
    this.#clock.moveTo(endMs);
  }
}
