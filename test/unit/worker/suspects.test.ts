import { expect, test } from 'vitest';
import type { JsonText } from '#core/base/json-text.ts';
import { encodeTaskMessage } from '#core/celery/encode-task-message.ts';
import { MemoryBroker } from '#io/brokers/memory/memory-broker.ts';
import { MemoryConsumer } from '#io/brokers/memory/memory-consumer.ts';
import { MemoryResultStore } from '#io/results/memory/memory-result-store.ts';
import { systemClock } from '#io/system-clock.ts';
import { InlineRunner } from '#worker/runtime/runners/inline-runner.ts';
import { TaskWorker } from '#worker/runtime/worker.ts';
import { registryOf } from '#worker/tasks/registry.ts';

const never = (): Promise<never> => new Promise(() => undefined);
const silent = { debug: () => undefined, info: () => undefined, warn: () => undefined, error: () => undefined };

/** Its process may be killed: from then on it says nothing to the broker. */
class MortalConsumer extends MemoryConsumer {
  isDead = false;

  override claim(...args: Parameters<MemoryConsumer['claim']>): ReturnType<MemoryConsumer['claim']> {
    return this.isDead ? never() : super.claim(...args);
  }

  override settle(...args: Parameters<MemoryConsumer['settle']>): Promise<void> {
    return this.isDead ? never() : super.settle(...args);
  }
}

/** Pods whose containers start again when a task kills them. */
class Pods {
  readonly broker = new MemoryBroker();
  readonly results = new MemoryResultStore();
  /** The pods in which each task was started. */
  readonly starts = new Map<string, string[]>();
  /** How many tasks the workers said that they have room for, whenever that changed. */
  readonly rooms: (number | undefined)[] = [];
  readonly #concurrency: number;
  #ids = 0;

  constructor(concurrency: number) {
    this.#concurrency = concurrency;
  }

  start(podUid: string): void {
    const consumer = new MortalConsumer({ broker: this.broker, results: this.results, queues: ['q'], podUid });
    void this.broker.requeueFromDeadWorkers(podUid);
    const note = (id: string): void => void this.starts.set(id, [...(this.starts.get(id) ?? []), podUid]);
    const exports = {
      good: async (id: string, ms: number) => {
        note(id);
        await new Promise((resolve) => setTimeout(resolve, ms));
        return id;
      },
      greedy: async (id: string, _ms: number) => {
        note(id);
        await new Promise((resolve) => setTimeout(resolve, 5));
        if (consumer.isDead) return never();
        consumer.isDead = true;
        this.start(podUid);
        return never();
      },
    };
    const tasks = registryOf([{ name: 'tasks', exports }]);
    const inline = new InlineRunner(tasks);
    const ports = { consumer, results: this.results, threads: inline, inline, log: silent, ...systemClock };
    const chords = {} as ConstructorParameters<typeof TaskWorker>[0]['chords'];
    const reportCapacity = (tasks: number | undefined): void => void this.rooms.push(tasks);
    const lease = { claimed: () => undefined, released: () => undefined, reportCapacity };
    const infos = new Map([...tasks].map(([name, { info }]) => [name, { ...info, inline: true }]));
    const newId = (): string => `n${(this.#ids += 1)}`;
    const settings = { queues: ['q'], concurrency: this.#concurrency, hostname: 'w@h', trackStarted: false };
    new TaskWorker({ ...ports, chords, lease, tasks: infos, newId }, settings).start();
  }

  async send(task: string, id: string, ms = 0): Promise<void> {
    const argsText = JSON.stringify([id, ms]) as JsonText;
    const kwargsText = '{}' as JsonText;
    const text = encodeTaskMessage({ id, task, argsText, kwargsText, queue: 'q', deliveryTag: id });
    await this.broker.publish([{ queue: 'q', priority: 0, text }]);
  }

  /** How each of them ended, once all have. */
  async ends(ids: readonly string[]): Promise<readonly string[]> {
    const read = async (): Promise<readonly string[]> =>
      (await this.results.read(ids)).map((text = '') => /SUCCESS|PoisonMessage/.exec(text)?.[0] ?? '');
    await expect.poll(async () => (await read()).includes('')).toBe(false);
    return read();
  }
}

test('only the tasks that kill their workers fail, and the other tasks that were running on those workers succeed', async () => {
  const pods = new Pods(4);
  const good = Array.from({ length: 30 }, (_, index) => `good${index}`);
  const greedy = ['greedy1', 'greedy2', 'greedy3'];
  for (const [index, id] of good.entries()) {
    await pods.send('good', id, 5 + (index % 3) * 5);
    if (index % 10 === 2) await pods.send('greedy', greedy[Math.floor(index / 10)]!);
  }
  for (const podUid of ['one', 'two']) pods.start(podUid);
  expect(await pods.ends(good)).toEqual(good.map(() => 'SUCCESS'));
  expect(await pods.ends(greedy)).toEqual(greedy.map(() => 'PoisonMessage'));
  for (const id of greedy) expect(pods.starts.get(id)!.length).toBeLessThanOrEqual(6);
});

test('after its worker died, a task is rerun alone on an idle worker instead of waiting for a busy worker to become free', async () => {
  const pods = new Pods(2);
  await pods.send('good', 'hour', 3_600_000);
  pods.start('busy');
  await expect.poll(() => pods.starts.get('hour')).toEqual(['busy']);
  const dying = new MemoryConsumer({ broker: pods.broker, results: pods.results, queues: ['q'], podUid: 'dying' });
  await pods.broker.cordon(['busy'], 1);
  await pods.send('good', 'a');
  await pods.send('good', 'b');
  await dying.claim(2);
  await pods.broker.uncordon(['busy']);
  await pods.broker.retire('dying');
  pods.start('idle');
  expect(await pods.ends(['a', 'b'])).toEqual(['SUCCESS', 'SUCCESS']);
  expect(pods.starts).toEqual(
    new Map([
      ['hour', ['busy']],
      ['a', ['idle']],
      ['b', ['idle']],
    ]),
  );
});

test('a worker that runs a task alone, because it may have killed a worker, reports no free capacity, so that more pods are started', async () => {
  const pods = new Pods(4);
  const dying = new MemoryConsumer({ broker: pods.broker, results: pods.results, queues: ['q'], podUid: 'dying' });
  for (const id of ['a', 'b']) await pods.send('good', id);
  await dying.claim(2);
  await pods.broker.retire('dying');
  pods.start('next');
  await pods.ends(['a', 'b']);
  await expect.poll(() => pods.rooms).toEqual([1, undefined, 1, undefined]);
});
