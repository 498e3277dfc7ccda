import { createHash } from 'node:crypto';
import { describe, expect, onTestFinished, test } from 'vitest';
import type { JsonText } from '#core/base/json-text.ts';
import { encodeTaskMessage } from '#core/celery/encode-task-message.ts';
import { batchHeader, keyHeader, onLostHeader } from '#core/celery/task-message.ts';
import { binaryHeader, encodeBinaryValue } from '#core/celery/values/binary-value.ts';
import { markKey, referenceArgumentsHeader, urlKey } from '#core/celery/values/large-value.ts';
import { MemoryBroker } from '#io/brokers/memory/memory-broker.ts';
import { MemoryConsumer } from '#io/brokers/memory/memory-consumer.ts';
import { MemoryResultStore } from '#io/results/memory/memory-result-store.ts';
import type { ValueStore } from '#io/values/value-store.ts';
import { InlineRunner } from '#worker/runtime/runners/inline-runner.ts';
import { TaskWorker } from '#worker/runtime/worker.ts';
import type { WorkerPorts } from '#worker/runtime/worker-ports.ts';
import { registryOf } from '#worker/tasks/registry.ts';
import { ManualClock, settle } from '../../support/fixtures/manual-clock.ts';

const nothing = (): undefined => undefined;
const json = (value: unknown): JsonText => JSON.stringify(value) as JsonText;

/** The batch of one item, which is an array in the value store. */
function batchOf(item: number, moreHeaders: object) {
  const tensors = [{ dtype: 'U8', shape: [1], data: Uint8Array.of(item) }] as const;
  const content = Buffer.from(encodeBinaryValue({ valueText: json([{ $t: '0' }]), key: '$t', tensors }));
  const digest = createHash('sha256').update(content).digest('hex');
  const reference = { [markKey]: 'mark', [urlKey]: `memory://values/run/${digest}`, bytes: content.length };
  const headers = Object.entries({
    [batchHeader]: 'model',
    [keyHeader]: `run/0/${item}`,
    [referenceArgumentsHeader]: ['mark', 'model'],
    [binaryHeader]: { isList: true },
    ...moreHeaders,
  }).map(([name, value]) => [name, json(value)] as const);
  const call = { id: String(item), task: 'model', argsText: json([reference]), kwargsText: json({}) };
  const text = encodeTaskMessage({ ...call, queue: 'q', deliveryTag: call.id, headers: new Map(headers) });
  return { digest, content, queue: 'q', priority: 0, text };
}

/** A worker with one slot and five batches. Each call and each upload lasts until the test ends it. */
async function open({ isUnlimited = true, headersOf = (_item: number): object => ({}) } = {}) {
  const broker = new MemoryBroker();
  const results = new MemoryResultStore();
  const clock = new ManualClock();
  const events: string[] = [];
  const ends = new Map<string, () => void>();
  const held = (name: string): Promise<void> => {
    events.push(name);
    return new Promise((resolve) => void ends.set(name, resolve));
  };
  const batches = [0, 1, 2, 3, 4].map((item) => batchOf(item, headersOf(item)));
  const values: ValueStore = {
    url: 'memory://values',
    get({ digest }) {
      const item = batches.findIndex((each) => each.digest === digest);
      events.push(`get ${item}`);
      return Promise.resolve(batches[item]?.content);
    },
    put: (_location, content) => held(`put ${content.at(-1)}`),
    removeRun: () => Promise.resolve(),
  };
  const model = (rows: Uint8Array[]) => held(`run ${rows[0]?.[0]}`).then(() => rows);
  const registry = registryOf([{ name: 'tasks', exports: { model } }]);
  const inline = new InlineRunner(registry);
  const worker = new TaskWorker(
    {
      consumer: Object.assign(new MemoryConsumer({ broker, results, queues: ['q'], podUid: 'pod' }), { isUnlimited }),
      results,
      values,
      threads: inline,
      inline,
      log: { debug: nothing, info: nothing, warn: nothing, error: nothing },
      chords: {} as WorkerPorts['chords'],
      lease: { claimed: nothing, released: nothing },
      tasks: new Map([...registry].map(([name, { info }]) => [name, info])),
      newId: () => crypto.randomUUID(),
      nowMs: () => clock.nowMs(),
      after: (ms, call) => clock.after(ms, call),
    },
    { queues: ['q'], concurrency: 1, hostname: 'w@h', trackStarted: false },
  );
  onTestFinished(() => worker.stopClaiming());
  /** Ends these calls and uploads. Resolves to what has begun since the last time. */
  const end = async (...names: string[]): Promise<string> => {
    for (const name of names) {
      ends.get(name)?.();
      await settle();
    }
    await settle();
    return events.splice(0).toSorted().join();
  };
  const states = async (): Promise<string> =>
    (await results.read(['0', '1', '2']))
      .map((text = '{"status":"-"}') => (JSON.parse(text) as { status: string }).status)
      .join();
  await broker.publish(batches);
  worker.start();
  expect(await end()).toBe('get 0,run 0');
  return { broker, worker, clock, end, states };
}

describe("a TypeScript worker with one slot and a map's batches", () => {
  test('fetches the next batch and stores the previous one during a call, and runs one call at a time', async () => {
    const { broker, worker, clock, end, states } = await open();
    expect(broker.count('q')).toBe(4);
    expect(await end('run 0')).toBe('get 1,get 2,put 0,run 1');
    expect([await states(), broker.count('q')]).toEqual(['-,-,-', 2]);
    expect(worker.runs.tally.work.read(clock.nowMs())).toMatchObject({ running: 1, ended: 1 });
    expect([await end('put 0'), await states()]).toEqual(['', 'SUCCESS,-,-']);
    expect(await end('run 1')).toBe('get 3,put 1,run 2');
    expect(worker.runs.tally.work.read(clock.nowMs())).toMatchObject({ running: 1, ended: 2 });
  });

  test('starts no further call while two results wait for the store', async () => {
    const { end } = await open();
    await end('run 0');
    expect(await end('run 1')).toBe('put 1');
    expect(await end('put 1')).toBe('get 3,run 2');
  });

  test('gives the next batch back after a second, and takes none ahead after a long call', async () => {
    const { broker, clock, end } = await open();
    await end('run 0', 'put 0');
    await clock.advance(1_000);
    expect([await end(), broker.count('q')]).toEqual(['', 3]);
    expect([await end('run 1'), broker.count('q')]).toEqual(['get 2,put 1,run 2', 2]);
  });

  test('does not run a batch that is revoked while it waits', async () => {
    const { worker, end, states } = await open();
    await end('run 0', 'put 0');
    worker.revoke(['2'], { terminate: true });
    expect([await end('run 1', 'put 1'), await states()]).toEqual([
      'get 3,get 4,put 1,run 3',
      'SUCCESS,SUCCESS,REVOKED',
    ]);
  });

  test('requeues the waiting batch when it drains, and waits for the upload', async () => {
    const { broker, worker, end, states } = await open();
    await end('run 0');
    let isDrained = false;
    void worker.drain(60_000).then((isClean) => (isDrained = isClean));
    expect([await end('run 1', 'put 1'), broker.count('q'), isDrained]).toEqual(['put 1', 3, false]);
    await end('put 0');
    expect([await states(), isDrained]).toEqual(['SUCCESS,SUCCESS,-', true]);
  });

  test.each([
    ['its queue has a limit', { isUnlimited: false }],
    ['they have `onLost: Fail`', { headersOf: () => ({ [onLostHeader]: 'Fail' }) }],
    ['they are no batches', { headersOf: () => ({ [batchHeader]: 'other' }) }],
  ])('holds one message at a time if %s', async (_, options) => {
    const { broker, end } = await open(options);
    expect(await end('run 0')).toBe('put 0');
    expect([await end('put 0'), broker.count('q')]).toEqual(['get 1,run 1', 3]);
  });

  test('leaves a next message with `onLost: Fail` at the front of its queue', async () => {
    const { broker, end } = await open({ headersOf: (item) => (item === 2 ? { [onLostHeader]: 'Fail' } : {}) });
    expect([await end('run 0', 'put 0'), broker.count('q')]).toEqual(['get 1,put 0,run 1', 3]);
    expect(await end('run 1')).toBe('get 2,put 1,run 2');
  });
});
