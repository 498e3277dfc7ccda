// Manages the engine and the workers of `arpeggio run`: one worker for TypeScript tasks and one for Python tasks, each
// only if that language has tasks.
import { randomUUID } from 'node:crypto';
import { setTimeout as after } from 'node:timers/promises';
import { formatDuration } from '#core/base/format-duration.ts';
import type { JsonText } from '#core/base/json-text.ts';
import { decodeTaskId } from '#core/base/task-id.ts';
import { mappedTask } from '#core/celery/map-call.ts';
import type { Outcome } from '#core/tasks/execution/outcome.ts';
import type { TaskReleases } from '#operator/engine/ports/run-ports.ts';
import { decodeMessage } from '#worker/runtime/intake/decode-message.ts';
import type { CallRunner, CallSupport } from '#worker/runtime/runners/call-runner.ts';
import type { TaskWorker } from '#worker/runtime/worker.ts';
import type { TaskCall } from '#worker/tasks/calls/call.ts';
import { isMap } from '#worker/tasks/calls/run-map.ts';
import { Unusable } from '../exit-code.ts';
import type { LocalCache } from './local-cache.ts';
import { openLocalEngine, type LocalEngine } from './local-engine.ts';
import { concurrencyInCalls, openLocalWorker } from './local-worker.ts';
import { stepMemberKey, type ParsedPulledRun } from './pulled-run.ts';
import type { PythonTarget } from './python/select-python.ts';
import { PythonTasks, type PythonTasksOptions } from './python/python-tasks.ts';
import type { TaskModules } from './task-modules.ts';

/**
 * After the Workflow has ended, the command still waits for tasks that other tasks have sent, if they are due within
 * this time.
 */
const sentTaskHorizonMs = 60_000;
const pollIntervalMs = 5;
const noticeDelayMs = 1_000;

export interface LocalWorkersOptions extends Omit<PythonTasksOptions, 'choice' | 'local' | 'replayed'> {
  readonly modules: TaskModules | undefined;
  readonly choice: PythonTarget | undefined;
  readonly cache: LocalCache;
  readonly releases?: TaskReleases | undefined;
  /** The results to replay for tasks that already succeeded on a cluster (`--from`). */
  readonly results: ParsedPulledRun['results'] | undefined;
}

/** The engine of a local run, and its workers. */
export class LocalWorkers {
  readonly local: LocalEngine;
  readonly python: PythonTasks | undefined;
  readonly #options: LocalWorkersOptions;
  readonly #typeScript: TaskWorker | undefined;

  private constructor(options: LocalWorkersOptions, local: LocalEngine) {
    const { modules, choice, results = new Map<string, never>() } = options;
    this.#options = options;
    this.local = local;
    const replayed = (id: string): string | undefined => {
      const decodedId = decodeTaskId(id);
      return decodedId?.kind === 'Message' ? results.get(stepMemberKey(decodedId)) : undefined;
    };
    this.python = choice && new PythonTasks({ ...options, choice, local, replayed });
    this.#typeScript =
      modules && openLocalWorker({ ...options, ...withReplay(modules, options.results), local, newId: randomUUID });
  }

  static async open(options: LocalWorkersOptions): Promise<LocalWorkers> {
    const { clock, log, cache, releases, concurrency, modules, choice } = options;
    const isForPython = (text: string): boolean =>
      choice !== undefined && (modules === undefined || !modules.tasks.has(taskNameOf(text) ?? ''));
    const slots = (modules ? concurrencyInCalls(concurrency, modules.tasks) : 0) + (choice ? concurrency : 0);
    return new LocalWorkers(options, await openLocalEngine({ clock, log, slots, cache, releases, isForPython }));
  }

  /** Imports the Celery app, if there is one, and resolves to the names of all tasks. Throws `Unusable`. */
  async readTasks(): Promise<ReadonlySet<string>> {
    const exported = new Set(this.#options.modules?.tasks.keys());
    const appTasks = (await this.python?.open()) ?? [];
    const duplicate = appTasks.find((name) => exported.has(name));
    if (duplicate !== undefined)
      throw new Unusable(
        `the task ${duplicate} is both in the Celery app and in a module of --tasks; rename one of them`,
      );
    return new Set([...exported, ...appTasks]);
  }

  start(): void {
    this.#typeScript?.start();
    this.python?.worker.start();
  }

  /**
   * Waits until the Workflow has ended, and then for the tasks that Python tasks have sent. Resolves to an error
   * message if Python fails before that.
   */
  async waitUntilDone(ended: Promise<unknown>, say: (text: string) => void): Promise<string | undefined> {
    const { python } = this;
    await Promise.race([ended, python?.fatalError ?? ended]);
    if (python === undefined) return undefined;
    const notice = setTimeout(
      () => say("waiting for tasks that were sent by the Workflow's tasks; Ctrl-C stops them"),
      noticeDelayMs,
    );
    let broken: string | undefined;
    void python.fatalError.then((sentence) => (broken = sentence));
    const shouldWait = (): boolean => broken === undefined && this.#hasWork(python);
    do await after(pollIntervalMs);
    while (shouldWait());
    clearTimeout(notice);
    for (const [task, calls] of Map.groupBy(this.#delayedTasks(python), (each) => each.task)) {
      const dueIn = formatDuration(calls.reduce((minMs, { inMs }) => Math.min(minMs, inMs), Infinity));
      say(`not run: ${task}, ${calls.length === 1 ? 'which is' : `${calls.length} calls, the first`} due in ${dueIn}`);
    }
    return broken;
  }

  async close(): Promise<void> {
    this.local.engine.close();
    await Promise.all([this.python?.close(), this.#typeScript?.drain(0)]);
    const { modules } = this.#options;
    await Promise.all([modules?.threads.close(), modules?.inline.close()]);
  }

  #hasWork(python: PythonTasks): boolean {
    if (!python.worker.isIdle || (this.#typeScript?.busy ?? 0) > 0) return true;
    if (this.#typeScript?.batches.isEmpty === false) return true;
    const hasQueued = this.#options.queues.names.some((queue) => this.local.broker.count(queue) > 0);
    return hasQueued || this.#delayedTasks(python).some(({ inMs }) => inMs <= sentTaskHorizonMs);
  }

  #delayedTasks({ worker }: PythonTasks): readonly { readonly task: string; readonly inMs: number }[] {
    const nowMs = this.#options.clock.nowMs();
    const held = this.#typeScript?.delayed.held ?? [];
    return [
      ...worker.waiting.all.map(({ begin, dueMs }) => ({ task: begin.task, inMs: dueMs - nowMs })),
      ...held.map(({ delivery, dueMs }) => ({ task: taskNameOf(delivery.text) ?? '', inMs: dueMs - nowMs })),
    ];
  }
}

/** Returns the task name of a message, or undefined if only Python can decode the message. */
function taskNameOf(text: string): string | undefined {
  const message = decodeMessage(text);
  if (!message.ok) return undefined;
  return isMap(message.value.task) ? mappedTask(message.value.kwargsText) : message.value.task;
}

function withReplay(modules: TaskModules, results: ParsedPulledRun['results'] | undefined): TaskModules {
  if (results === undefined) return modules;
  const { threads, inline } = modules;
  return { ...modules, threads: new ReplayRunner(threads, results), inline: new ReplayRunner(inline, results) };
}

/**
 * A task runner for `arpeggio run --from`. For a task that already succeeded on a cluster, it returns the pulled result
 * instead of running the task. All other tasks go to the wrapped runner.
 */
class ReplayRunner implements CallRunner {
  readonly #runner: CallRunner;
  readonly #results: ReadonlyMap<string, JsonText>;

  constructor(runner: CallRunner, results: ReadonlyMap<string, JsonText>) {
    this.#runner = runner;
    this.#results = results;
  }

  run(call: TaskCall, support: CallSupport): Promise<Outcome> {
    const decodedId = decodeTaskId(call.request.id);
    const resultText = decodedId === undefined ? undefined : this.#results.get(stepMemberKey(decodedId));
    if (resultText === undefined) return this.#runner.run(call, support);
    support.begin();
    return Promise.resolve({ kind: 'Succeeded', resultText });
  }

  close(): Promise<void> {
    return this.#runner.close();
  }
}
