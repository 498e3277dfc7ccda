import { describe, expect, test } from 'vitest';
import type { JsonText } from '#core/base/json-text.ts';
import { decodeTaskMessage } from '#core/celery/decode-task-message.ts';
import { encodeTaskMessage } from '#core/celery/encode-task-message.ts';
import { toRunStateText, referenceText, valuesAboveHeader, withMarkedValues } from '#core/celery/values/large-value.ts';
import type { TaskMessage } from '#core/celery/task-message.ts';
import { MemoryResultStore } from '#io/results/memory/memory-result-store.ts';
import { MemoryValueStore } from '#io/values/memory/memory-value-store.ts';
import { ValueStoreFailure, type ValueLocation, type ValueStore } from '#io/values/value-store.ts';
import { InlineRunner } from '#worker/runtime/runners/inline-runner.ts';
import { LargeValues } from '#worker/runtime/large-values.ts';
import { taskCallOf } from '#worker/runtime/task-execution.ts';
import { TaskExecutor } from '#worker/runtime/task-executor.ts';
import type { CallHost, CallOutcome } from '#worker/tasks/calls/call.ts';
import { registryOf } from '#worker/tasks/registry.ts';
import { runCall } from '#worker/tasks/calls/run-call.ts';

const silent = { debug: () => undefined, info: () => undefined, warn: () => undefined, error: () => undefined };
const large = `"${'x'.repeat(2_000)}"` as JsonText;

/** A worker whose pauses end at once, and how long they were. */
function worker(values: ValueStore | undefined, spentMs = () => 0) {
  const pausesMs: number[] = [];
  const after = (delayMs: number, call: () => void) => {
    pausesMs.push(delayMs);
    queueMicrotask(call);
    return () => undefined;
  };
  const nowMs = (): number => pausesMs.reduce((sum, ms) => sum + ms, spentMs());
  return { pausesMs, nowMs, given: new LargeValues({ values, after, nowMs, log: silent }) };
}

/** A message of a run, as a worker reads it. */
function messageOf(run: string, argument: JsonText = '1' as JsonText): TaskMessage {
  const headers = new Map([
    ['arpeggio_key', `"${run}/1/0"` as JsonText],
    [valuesAboveHeader, '1024' as JsonText],
  ]);
  const call = { id: 'id', task: 'add', argsText: `[${argument}]` as JsonText, kwargsText: '{}' as JsonText };
  const text = encodeTaskMessage(withMarkedValues({ ...call, headers, queue: 'celery', deliveryTag: 'a-random-tag' }));
  const decoded = decodeTaskMessage(text);
  if (!decoded.ok) throw new Error(decoded.error.message);
  return decoded.value;
}

/** Runs a task that returns its arguments. */
function run(given: LargeValues, message: TaskMessage): Promise<CallOutcome> {
  const registry = registryOf([{ name: 'tasks', exports: { add: (...args: unknown[]) => args } }]);
  const host: Partial<CallHost> = {
    requestValues: (question) => given.fetchFor(message, question),
    signal: () => new AbortController().signal,
  };
  return runCall(registry, taskCallOf(message, 'worker'), host as CallHost);
}

/** Stores a large result of this run, and returns it as the run keeps it. */
async function keptOf(values: ValueStore, run: string): Promise<JsonText> {
  const stored = await worker(values).given.store(messageOf(run), { kind: 'Succeeded', resultText: large });
  if (stored.kind !== 'Succeeded') throw new Error('it was not stored');
  return toRunStateText(stored.resultText, stored.isReference === true);
}

describe('a large task argument that is passed by reference to an object store', () => {
  test('is fetched by the worker, so that the task receives the value itself', async () => {
    const values = new MemoryValueStore();
    const message = messageOf('run', await keptOf(values, 'run'));
    expect(message.task).toBe('add');
    expect(await run(worker(values).given, message)).toEqual({ kind: 'Succeeded', resultText: `[${large}]` });
  });

  test.each([
    { why: 'is gone', change: (objects: Map<string, Buffer>) => objects.clear(), says: /is not there any more/ },
    {
      why: 'was changed',
      change: (objects: Map<string, Buffer>) =>
        [...objects.keys()].forEach((path) => objects.set(path, Buffer.from(large.replace('x', 'y')))),
      says: /was changed there/,
    },
  ])('fails the task with a specific error, after a few tries, if the stored object $why', async ({ change, says }) => {
    const objects = new Map<string, Buffer>();
    const values = new MemoryValueStore(objects);
    const message = messageOf('run', await keptOf(values, 'run'));
    change(objects);
    const { given, pausesMs } = worker(values);
    const failed = await run(given, message);
    const missingValue = expect.stringMatching(/\/run\/[0-9a-f]{64}$/) as string;
    expect(failed).toMatchObject({ kind: 'Failed', exception: { type: 'ValueUnavailable', missingValue } });
    expect(JSON.stringify(failed)).toMatch(says);
    expect(pausesMs).toHaveLength(2);
  });

  test('is not read if it belongs to another run or is in another store', async () => {
    const values = new MemoryValueStore();
    const ofOther = messageOf('run', await keptOf(values, 'other'));
    expect(JSON.stringify(await run(worker(values).given, ofOther))).toMatch(/can read values only from memory:.*run/);
    const elsewhere = toRunStateText(referenceText({ url: `s3://elsewhere/run/${'0'.repeat(64)}`, bytes: 5 }), true);
    expect(await run(worker(values).given, messageOf('run', elsewhere))).toMatchObject({ kind: 'Failed' });
    const own = messageOf('run', await keptOf(values, 'run'));
    expect(JSON.stringify(await run(worker(undefined).given, own))).toMatch(/has no value store \(the values key\)/);
  });
});

describe('a large task result that a worker has to write to an object store', () => {
  /** A store that fails so often before it works. */
  function failing(times: number, isRefusal: boolean): ValueStore {
    const store = new MemoryValueStore();
    let left = times;
    return {
      url: store.url,
      get: (place) => store.get(place),
      removeRun: (run) => store.removeRun(run),
      put: (place, content) =>
        (left -= 1) >= 0 ? Promise.reject(new ValueStoreFailure('no', { isRefusal })) : store.put(place, content),
    };
  }

  test.each([
    { why: 'waits for a store that is unavailable', times: 8, isRefusal: false, want: 'Succeeded' },
    { why: 'fails its task when the store stays unavailable', times: 99, isRefusal: false, want: 'Failed' },
    { why: 'fails its task soon when the store refuses it', times: 3, isRefusal: true, want: 'Failed' },
  ])(
    'is retried for about five minutes during a store outage, but for only seconds if the store rejects it: the write $why',
    async ({ times, isRefusal, want }) => {
      const { given, pausesMs } = worker(failing(times, isRefusal));
      const outcome = await given.store(messageOf('run'), { kind: 'Succeeded', resultText: large });
      expect(outcome.kind).toBe(want);
      if (outcome.kind === 'Failed') expect(outcome.exception.type).toBe('ValueNotStored');
      const waitedMs = pausesMs.reduce((sum, each) => sum + each, 0);
      expect(waitedMs).toBeLessThan(isRefusal ? 5_000 : 5.5 * 60_000);
    },
  );

  test("fails its task with a storage error before the task's time limit expires if the store stays unavailable", async () => {
    const { given, pausesMs } = worker(failing(99, false));
    const limited = { ...messageOf('run'), timelimit: [30, null] } as const;
    const outcome = await given.store(limited, { kind: 'Succeeded', resultText: large }, 20_000);
    expect(outcome).toMatchObject({ kind: 'Failed', exception: { type: 'ValueNotStored' } });
    expect(pausesMs).toEqual([250, 1_000, 4_000]);
  });

  test("stays inline if it is within the queue's size threshold, or if no store is configured", async () => {
    const small = { kind: 'Succeeded', resultText: `"${'x'.repeat(1_022)}"` as JsonText } as const;
    expect(await worker(new MemoryValueStore()).given.store(messageOf('run'), small)).toBe(small);
    const result = { kind: 'Succeeded', resultText: large } as const;
    expect(await worker(undefined).given.store(messageOf('run'), result)).toBe(result);
  });
});

describe('a task whose large arguments must first be fetched from an object store', () => {
  /** Begins a task with a time limit of 30 s. The store answers when the test says so. */
  async function begin(headers: ReadonlyMap<string, JsonText> = new Map(), { hasStore = true } = {}) {
    const store = new MemoryValueStore();
    const own = messageOf('run', await keptOf(store, 'run'));
    const gate = Promise.withResolvers<undefined>();
    const events = [] as string[];
    const values: ValueStore = Object.assign(Object.create(store) as ValueStore, {
      get: (place: ValueLocation) => (events.push('asked'), gate.promise.then(() => store.get(place))),
    });
    const inline = new InlineRunner(registryOf([{ name: 'tasks', exports: { add: () => events.push('called') } }]));
    const after = (delayMs: number) => (events.push(`timer ${delayMs}`), () => undefined);
    const runs = new TaskExecutor(
      {
        results: new MemoryResultStore(),
        threads: inline,
        inline,
        tasks: new Map(),
        log: silent,
        values: hasStore ? values : undefined,
        after,
        nowMs: () => 0,
        newId: () => 'new',
        consumer: {},
      },
      { queues: ['q'], concurrency: 1, hostname: 'w@h', trackStarted: false },
    );
    const message = { ...own, headers: new Map([...own.headers, ...headers]), timelimit: [30, null] } as const;
    const ended = runs.run({ tag: 'a', queue: 'q', text: '' }, message);
    return { runs, events, end: () => (gate.resolve(undefined), ended) };
  }

  test('still has its whole time limit after they have been fetched', async () => {
    const { events, end } = await begin();
    expect(await end()).toMatchObject({ kind: 'Succeeded' });
    expect(events).toEqual(['asked', 'timer 30000', 'called']);
  });

  test('does not start if it is revoked during the fetch', async () => {
    const { runs, events, end } = await begin();
    runs.terminate(new Set(['id']));
    expect(await end()).toMatchObject({ kind: 'Revoked' });
    expect(events).not.toContain('called');
  });

  test('does not start if its result must be stored in binary form and no store is configured', async () => {
    const { events, end } = await begin(new Map([['arpeggio_binary', '{}' as JsonText]]), { hasStore: false });
    expect(await end()).toMatchObject({ kind: 'Failed', exception: { type: 'ValueNotStored' } });
    expect(events).toEqual([]);
  });
});

test('time spent in calls to an unresponsive object store counts towards the five minutes for which a worker retries storing a result', async () => {
  let spentMs = 0;
  const put = (): Promise<void> => {
    spentMs += 30_000;
    return Promise.reject(new Error('no reply in 30 s'));
  };
  const { given, nowMs } = worker(Object.assign(new MemoryValueStore(), { put }), () => spentMs);
  expect(await given.store(messageOf('run'), { kind: 'Succeeded', resultText: large })).toMatchObject({
    kind: 'Failed',
  });
  expect(Math.round(nowMs() / 1_000)).toBe(330);
});
