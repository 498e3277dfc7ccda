// `runWorkflow` and `startWorkflow` of `arpeggio/testing`. They run a workflow inside a unit test, with the real engine
// and worker, in-memory stores and a virtual clock.
import { queueNamesIn } from '../local/queue-names.ts';
import { LocalQueues } from '../local/local-queues.ts';
import { LocalRun } from '../local/local-run.ts';
import { assertValidAnswers, testSignalOf } from '../local/local-signals.ts';
import { encodeValue } from '#worker/tasks/values/encode-value.ts';
import { openLocalEngine } from '../local/local-engine.ts';
import { concurrencyInCalls, openLocalWorker } from '../local/local-worker.ts';
import { routedQueueOf } from '../check/routed-queue.ts';
import { registryOf, type Registry } from '#worker/tasks/registry.ts';
import { parametersOf } from '#worker/tasks/values/parameters.ts';
import { EngineRun } from './engine-run.ts';
import { RecordingRunner } from './recording-runner.ts';
import { testSweepIntervalMs, silentLog, defaultTestConcurrency, defaultStartTime } from './test-defaults.ts';
import { readWorkflow } from './read-test-workflow.ts';
import type { GivenWorkflow, TestedRun, TestOptions } from './tested-run.ts';
import { VirtualClock } from './virtual-clock.ts';
import { contentsOf } from './cache-contents.ts';

/** A fixed uid, so that task ids are the same each time a test runs. */
const uid = 'a5e7a5e7-0000-4000-8000-000000000000';

/**
 * Runs a workflow to its end. The virtual clock skips ahead whenever the workflow is only waiting for time, so
 * countdowns, retries and deadlines take no real time. Rejects if the workflow is invalid, names a task that is not in
 * `tasks`, or would never end.
 */
export async function runWorkflow(workflow: GivenWorkflow, options: TestOptions): Promise<TestedRun> {
  const run = await startWorkflow(workflow, options);
  await run.finish();
  return run;
}

/** Starts a workflow like `runWorkflow`, but the clock stands still until `clock.advance` or `finish` is called. */
export async function startWorkflow(workflow: GivenWorkflow, options: TestOptions): Promise<TestedRun> {
  const registry = withStubs(registryOf([{ name: 'tasks', exports: tasksOf(options) }]));
  const { name, startAt = defaultStartTime, concurrency = defaultTestConcurrency } = options;
  const infos = new Map([...registry].map(([task, { info }]) => [task, { ...info, inline: true }]));
  const clock = new VirtualClock(startMsOf(startAt));
  const { nowMs } = clock;
  const firing = { at: options.at, nowMs: nowMs(), option: 'the option "at"' };
  const tasks = { known: new Set(infos.keys()), missing: 'the option "tasks" does not have' };
  const tested = readWorkflow(workflow, { ...tasks, name, parameters: options.parameters, firing });
  const { spec } = tested.workflow;
  const answers = Object.entries(options.signals ?? {}).map(([key, value]) =>
    testSignalOf(key, encodeValue(value ?? null)),
  );
  assertValidAnswers(spec, answers);
  const runner = new RecordingRunner(registry, clock);
  const queues = new LocalQueues(tested.queues.map(routedQueueOf), queueNamesIn(spec), spec.defaultQueue);
  const cache = contentsOf(options.cache);
  const local = await openLocalEngine({
    clock,
    cache,
    log: silentLog,
    slots: concurrencyInCalls(concurrency, infos),
    sweepIntervalMs: testSweepIntervalMs,
  });
  const worker = {
    local,
    queues,
    threads: runner,
    inline: runner,
    tasks: infos,
    concurrency,
    clock,
    log: silentLog,
  };
  let ids = 0;
  openLocalWorker({
    ...worker,
    newId: () => `00000000-0000-4000-8000-${String((ids += 1)).padStart(12, '0')}`,
  }).start();
  const run = await LocalRun.begin({ local, queues, workflow: tested.workflow, nowMs, uid, onChange: () => undefined });
  const tester = new EngineRun({ run, clock, runner, answers });
  await tester.settle();
  return tester;
}

/** Returns the `tasks` option, or throws. A test in plain JavaScript can omit it without a type error. */
function tasksOf(options: { readonly tasks?: object | null } | undefined): object {
  const tasks = options?.tasks;
  if (typeof tasks === 'object' && tasks !== null) return tasks;
  throw new TypeError(
    `the option "tasks" is ${String(tasks)}; pass an object that maps task names to functions: ` +
      'runWorkflow(workflow, { tasks: { add: (a, b) => a + b } })',
  );
}

function startMsOf(startAt: Date | string): number {
  const ms = new Date(startAt).getTime();
  if (Number.isNaN(ms))
    throw new RangeError(`startAt is ${String(startAt)}; give a Date, or text such as ${defaultStartTime}`);
  return ms;
}

/** A function that names no parameter, such as `() => 1` or a test runner's mock, can replace any task. */
function withStubs(registry: Registry): Registry {
  return new Map(
    [...registry].map(([name, task]) => {
      const isStub = parametersOf(task.call, task.options).every(({ isRest }) => isRest);
      return [name, { ...task, isStub }];
    }),
  );
}
