// Runs random calls twice: in batches, and with `batchSize: 1`. ARPEGGIO_BATCH_CASES sets the number of cases.
import { AsyncLocalStorage } from 'node:async_hooks';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { expect, onTestFinished, test } from 'vitest';
import { VirtualClock, yieldToEventLoop } from '#cli/testing/virtual-clock.ts';
import type { JsonText } from '#core/base/json-text.ts';
import { emptyEmbed } from '#core/celery/embed.ts';
import { encodeTaskMessage } from '#core/celery/encode-task-message.ts';
import { MemoryBroker } from '#io/brokers/memory/memory-broker.ts';
import { MemoryConsumer } from '#io/brokers/memory/memory-consumer.ts';
import { MemoryResultStore } from '#io/results/memory/memory-result-store.ts';
import type { CallRunner } from '#worker/runtime/runners/call-runner.ts';
import { InlineRunner } from '#worker/runtime/runners/inline-runner.ts';
import { ThreadRunner } from '#worker/runtime/runners/thread-runner.ts';
import { TaskWorker } from '#worker/runtime/worker.ts';
import type { WorkerPorts } from '#worker/runtime/worker-ports.ts';
import { registryOf } from '#worker/tasks/registry.ts';
import { taskThreadUrl } from '#worker/tasks/task-thread-url.ts';
import * as tasks from './random-batch-tasks.ts';

const cases = Number(process.env['ARPEGGIO_BATCH_CASES'] ?? 30);
const nothing = (): undefined => undefined;
const json = (value: unknown): JsonText => JSON.stringify(value) as JsonText;
const registry = registryOf([{ name: 'tasks', exports: tasks }]);
const inline = new InlineRunner(registry);
const needTime = ['isSlow', 'hangs', 'stopsAtSignal', 'catchesSignal', 'isTerminated'];

const scenarioOf = (behaviours: readonly string[], maxLength: number) =>
  fc.record({
    size: fc.constantFrom(...tasks.sizes.slice(1)),
    workers: fc.integer({ min: 1, max: 2 }),
    concurrency: fc.integer({ min: 1, max: 3 }),
    tenants: fc.constantFrom(1, 1, 2, 40),
    soft: fc.constantFrom(null, 5),
    calls: fc.array(
      fc.oneof({ weight: 2, arbitrary: fc.constant('succeeds') }, fc.constantFrom(...behaviours, 'isRevoked')),
      { minLength: 2, maxLength, size: 'max' },
    ),
  });
type Scenario = ReturnType<typeof scenarioOf> extends fc.Arbitrary<infer Value> ? Value : never;

const endOfRun = new AsyncLocalStorage<() => void>();

/** Runs inline, and injects the death of a thread. */
const mortal: CallRunner = {
  run: (call, support) =>
    support.batch?.join(call, support, (...all) => mortal.run(...all)) ??
    new Promise((end) => {
      const die = (): void => end({ kind: 'Lost', message: 'died' });
      void endOfRun.run(die, () => inline.run(call, support)).then(end);
    }),
  close: () => inline.close(),
};

function messageOf({ size, tenants, soft }: Scenario, does: string, at: number): string {
  const id = String(at);
  const handlers = (kind: string) => [json({ task: 'handler', args: [`${kind} ${id}`], kwargs: {}, options: {} })];
  return encodeTaskMessage({
    id,
    task: `size${size}`,
    argsText: json([{ id, does, visits: 0 }, { visits: 0 }]),
    kwargsText: json({}),
    headers: new Map([['tenant', json(at % tenants)]]),
    timelimit: [10, soft],
    embed: { ...emptyEmbed, callbacks: handlers('callback'), errbacks: handlers('errback') },
    queue: 'q',
    deliveryTag: id,
  });
}

/** Resolves to what callers and the task history see. With real threads, the time stands still while a call runs. */
async function play(scenario: Scenario, threads: CallRunner) {
  const clock = new VirtualClock(Date.UTC(2027, 0));
  const broker = new MemoryBroker();
  const results = new MemoryResultStore();
  const attempts: string[] = [];
  const ids = scenario.calls.map((_, at) => String(at));
  const writeAttemptEvents: WorkerPorts['writeAttemptEvents'] = ({ batch }) => {
    for (const { id, retries, attempt, error } of batch?.notes ?? [])
      if (ids.includes(id) && attempt !== 'Begun' && attempt !== 'Requeued')
        attempts.push(`${id} ${retries} ${attempt} ${error}`);
    return Promise.resolve();
  };
  const workers = Array.from({ length: scenario.workers }, (_, at) => {
    const ports: WorkerPorts = {
      consumer: new MemoryConsumer({ broker, results, queues: ['q'], podUid: `pod${at}` }),
      results,
      threads,
      inline,
      writeAttemptEvents,
      log: { debug: nothing, info: nothing, warn: nothing, error: nothing },
      chords: {} as WorkerPorts['chords'],
      lease: { claimed: nothing, released: nothing },
      tasks: new Map([...registry].map(([name, { info }]) => [name, info])),
      newId: () => crypto.randomUUID(),
      nowMs: clock.nowMs,
      after: clock.after,
    };
    return new TaskWorker(ports, {
      queues: ['q'],
      concurrency: scenario.concurrency,
      hostname: 'w@h',
      trackStarted: false,
    });
  });
  const revoke = (id: string, terminate: boolean) => workers.forEach((each) => each.revoke([id], { terminate }));
  Object.assign(tasks.world, {
    wait: (seconds: number) => new Promise<void>((resolve) => void clock.after(seconds * 1_000, resolve)),
    die: () => new Promise(() => endOfRun.getStore()?.()),
    terminate: (id: string) => revoke(id, true),
    handled: [],
  });
  for (const id of ids) if (scenario.calls[Number(id)] === 'isRevoked') revoke(id, false);
  await broker.publish(
    scenario.calls.map((does, at) => ({ queue: 'q', priority: 0, text: messageOf(scenario, does, at) })),
  );
  for (const worker of workers) worker.start();
  const isBusy = () => broker.count('q') > 0 || workers.some((each) => each.busy > 0 || !each.delayed.isEmpty);
  do {
    for (let turn = 0; turn < 8; turn += 1) await yieldToEventLoop();
    if (threads !== mortal && isBusy()) await new Promise((resolve) => setTimeout(resolve, 5));
    else clock.moveTo(clock.nextMs() ?? 0);
  } while (isBusy());
  await Promise.all(workers.map((worker) => worker.drain(0)));
  const stored = (await results.read(ids)).map((text) => {
    const { status, result } = JSON.parse(text ?? '{}') as { status?: string; result?: unknown };
    return { status, result };
  });
  const seen = { stored, attempts: attempts.toSorted(), handled: tasks.world.handled.toSorted() };
  return JSON.parse(json(seen).replaceAll(/size\d+/g, 'task')) as typeof seen;
}

async function compare(scenario: Scenario, threads: CallRunner): Promise<void> {
  const alone = await play({ ...scenario, size: 1 }, threads);
  for (const [at, does] of scenario.calls.entries())
    if (does === 'succeeds') expect(alone.handled).toContain(`callback ${at}`);
    else if (does === 'throws') expect(alone.handled).toContain(`errback ${at}`);
  expect(await play(scenario, threads)).toEqual(alone);
}

test('a call in a batch has the outcome, attempts, callbacks and errbacks that it has alone', async () => {
  const scenarios = scenarioOf(Object.keys(tasks.behaviours), 32);
  await fc.assert(
    fc.property(scenarios, (scenario) => compare(scenario, mortal)),
    { numRuns: cases },
  );
}, 600_000);

test('a call in a batch ends as it does alone in real threads, which its items may kill', async () => {
  const tasksPath = join(import.meta.dirname, 'random-batch-tasks.ts');
  const threads = await ThreadRunner.open({ url: taskThreadUrl, tasksPath, onBackgroundError: nothing });
  onTestFinished(() => threads.close());
  const scenarios = scenarioOf(
    Object.keys(tasks.behaviours).filter((each) => !needTime.includes(each)),
    12,
  );
  await fc.assert(
    fc.property(scenarios, (scenario) => compare({ ...scenario, concurrency: 1 }, threads)),
    {
      numRuns: Math.ceil(cases / 10),
      endOnFailure: true,
    },
  );
}, 600_000);
