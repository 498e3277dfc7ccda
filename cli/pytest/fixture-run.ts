// One workflow run of Arpeggio's pytest fixture. The real engine runs here, with in-memory stores and a virtual clock,
// while the pytest process executes the tasks.
import { pathToFileURL } from 'node:url';
import { errorText } from '#core/base/error-text.ts';
import type { JsonText } from '#core/base/json-text.ts';
import { numberAsWritten, parsePythonJson } from '#core/base/python-json.ts';
import { decodeTaskId } from '#core/base/task-id.ts';
import { planOf } from '#core/runs/canvas/compile.ts';
import { normalise } from '#core/runs/canvas/normalise.ts';
import type { WorkflowSpec } from '#core/resources/workflow/workflow.ts';
import type { SignalContent } from '#core/runs/workflow/signals/signal-request.ts';
import { formatTaskNames, nearestTask } from '../check/check-tasks.ts';
import { routedQueueOf } from '../check/routed-queue.ts';
import type { LocalCache } from '../local/local-cache.ts';
import { openLocalEngine, type LocalEngine } from '../local/local-engine.ts';
import { LocalQueues } from '../local/local-queues.ts';
import { LocalRun } from '../local/local-run.ts';
import { assertValidAnswers, testSignalOf } from '../local/local-signals.ts';
import type { RequestHandlers } from '../local/python/link-server.ts';
import { createStoreHandlers } from '../local/python/store-handlers.ts';
import { queueNamesIn } from '../local/queue-names.ts';
import { fieldsOf } from '../manifest/manifest.ts';
import { EngineRun } from '../testing/engine-run.ts';
import { testSweepIntervalMs, silentLog, defaultTestConcurrency, defaultStartTime } from '../testing/test-defaults.ts';
import { msOf } from '../testing/virtual-sleep.ts';
import { readWorkflow, type TestedWorkflow } from '../testing/read-test-workflow.ts';
import { VirtualClock } from '../testing/virtual-clock.ts';
import { TestWorker } from './test-worker.ts';

/** The arguments of `Workflows.start` in `python/arpeggio_cli/testing.py`. User values arrive as JSON text. */
export interface StartRunRequest {
  readonly workflow: { readonly path: string } | { readonly text: string } | { readonly json: string };
  readonly tasksOfApp: readonly string[];
  readonly standIns: readonly string[];
  readonly durations: Readonly<Record<string, string | number>>;
  readonly parameters: string;
  readonly signals: Readonly<Record<string, JsonText>>;
  readonly name?: string;
  readonly at?: string;
  readonly startAtMs?: number;
  readonly concurrency?: number;
}

export type RunAction =
  | {
      readonly does:
        | 'settle'
        | 'finish'
        | 'cancel'
        | 'suspend'
        | 'resume'
        | 'retryFailed'
        | 'retryItems'
        | 'retrySetup';
    }
  | { readonly does: 'signal'; readonly name: string; readonly value: JsonText; readonly options: object }
  | { readonly does: 'advance'; readonly by: string | number };

interface FixtureRunParts {
  readonly local: LocalEngine;
  readonly queues: LocalQueues;
  readonly clock: VirtualClock;
  readonly worker: TestWorker;
  readonly run: LocalRun;
}

/** A run under a virtual clock, whose tasks pytest executes. */
export class FixtureRun {
  readonly answers: RequestHandlers;
  readonly #parts: FixtureRunParts;
  readonly #tested: EngineRun;
  readonly #warnings: string[] = [];
  #error: string | undefined;

  private constructor(parts: FixtureRunParts, signals: readonly SignalContent[]) {
    const { run, clock, worker } = parts;
    this.#parts = parts;
    this.#tested = new EngineRun({ run, clock, runner: worker, answers: signals });
    this.answers = {
      ...createStoreHandlers({ ...parts, differsFromSystemClock: () => true }),
      ...worker.answers,
      place: ({ id }: { readonly id: string }) => this.#describeCall(id),
      log: ({ text }: { readonly text: string }) => this.#warnings.push(text),
    };
  }

  /** Starts a run. `nth` is its index within the test, so that runs get distinct but reproducible task ids. */
  static async begin(
    request: StartRunRequest,
    { nth, cache }: { nth: number; cache: LocalCache },
  ): Promise<FixtureRun> {
    const { concurrency = defaultTestConcurrency, startAtMs = Date.parse(defaultStartTime) } = request;
    const clock = new VirtualClock(startAtMs);
    const { workflow, queues: declared } = workflowOf(request, startAtMs);
    const { spec } = workflow;
    const signals = Object.entries(request.signals).map(([name, value]) => testSignalOf(name, value));
    assertValidAnswers(spec, signals);
    const durationsMs = new Map(Object.entries(request.durations).map(([task, time]) => [task, msOf(time)]));
    const queues = new LocalQueues(declared.map(routedQueueOf), queueNamesIn(spec), spec.defaultQueue, () => true);
    const engine = { clock, cache, log: silentLog, slots: concurrency, sweepIntervalMs: testSweepIntervalMs };
    const local = await openLocalEngine({ ...engine, isForPython: () => true });
    const worker = new TestWorker({ local, queues, clock, concurrency, durationsMs });
    const uid = `a5e7a5e7-${nth.toString(16).padStart(4, '0')}-4000-8000-000000000000`;
    const run = await LocalRun.begin({ local, queues, workflow, nowMs: clock.nowMs, uid, onChange: () => undefined });
    return new FixtureRun({ local, queues, clock, worker, run }, signals);
  }

  /** Starts the action and returns immediately. pytest then polls for jobs until it gets none. */
  applyAction(action: RunAction): void {
    const perform = async (): Promise<void> => {
      if (action.does === 'signal')
        return this.#tested.sendSignal(testSignalOf(action.name, action.value, action.options));
      return action.does === 'advance' ? this.#tested.clock.advance(action.by) : this.#tested[action.does]();
    };
    this.#error = undefined;
    void perform()
      .catch((error: unknown) => (this.#error = errorText(error)))
      .then(() => this.#parts.worker.dismiss());
  }

  async snapshot(): Promise<object> {
    const { run, clock } = this.#parts;
    const { state, message, failures, handlers } = this.#tested;
    return {
      state,
      message,
      failures,
      handlers,
      nowMs: clock.nowMs(),
      elapsedMs: this.#tested.clock.elapsedMs,
      result: await run.resultText(),
      states: Object.fromEntries([...run.elementRows()].map(([path, row]) => [path, row.state])),
      warnings: this.#warnings.splice(0),
      error: this.#error,
    };
  }

  close(): void {
    this.#parts.local.engine.close();
    this.#parts.worker.close();
  }

  #describeCall(taskId: string): object | undefined {
    const begun = this.#parts.worker.begunAs(taskId);
    if (begun === undefined) return undefined;
    const id = begun.stepId ?? begun.id;
    const { queue, atMs, isOverdue } = begun;
    return { ...this.#parts.run.locateTask(id), attempt: decodeTaskId(id)?.attempt ?? 0, queue, atMs, isOverdue };
  }
}

function workflowOf(request: StartRunRequest, nowMs: number): TestedWorkflow {
  const { workflow: given, name, at, tasksOfApp, standIns } = request;
  const source = 'path' in given ? pathToFileURL(given.path) : 'text' in given ? given.text : parseDict(given.json);
  const tested = readWorkflow(source, {
    name,
    parameters: parseDict(request.parameters),
    firing: { at, nowMs, option: 'the option "at"' },
    known: new Set([...tasksOfApp, ...standIns]),
    missing: 'neither the app nor the option "tasks" has',
  });
  const validTasks = new Set([...tasksOfApp, ...tasksIn(tested.workflow.spec)]);
  for (const task of standIns) assertKnownTask('tasks', task, validTasks);
  for (const task of Object.keys(request.durations)) assertKnownTask('durations', task, validTasks);
  return tested;
}

/** A large integer keeps its text, because `readWorkflow` takes a `number` of that size for a float. */
function parseDict(text: string): Readonly<Record<string, unknown>> {
  return fieldsOf(parsePythonJson(text, numberAsWritten));
}

function tasksIn(spec: WorkflowSpec): readonly string[] {
  return planOf(normalise(spec)).steps.flatMap((step) => (step.kind === 'Task' ? [step.task] : []));
}

/** Throws if an option names an unknown task. With a typo in the name of a stub, the real task would run. */
function assertKnownTask(option: string, task: string, known: ReadonlySet<string>): void {
  if (known.has(task)) return;
  const near = nearestTask(task, [...known]);
  const advice = near === undefined ? `the known tasks are: ${formatTaskNames(known)}` : `did you mean ${near}?`;
  throw new Error(`the option "${option}" names ${task}, which is not a task of the app or the Workflow; ${advice}`);
}
