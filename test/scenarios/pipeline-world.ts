import { expect } from 'vitest';
import type { RunDriver } from '#operator/engine/driver/run-driver.ts';
import type { RunEngine } from '#operator/engine/run-engine.ts';
import { RunWorld, type Taken } from './run-world.ts';

export const resultBytes = 200_000;
const textOf = (item: number): string => String(item).padEnd(resultBytes, ' ');
export const stages = (...tasks: string[]): object => ({ chain: tasks.map((task) => ({ task })) });

/** Each task has a queue of its own, with two slots. `load` returns large texts, and the others their number. */
export class Pipeline {
  readonly world = new RunWorld();
  readonly ended: Taken[] = [];
  readonly #queues = new Map<string, Taken[]>();
  driver!: RunDriver;
  engine!: RunEngine;

  async begin(range: number, each: object): Promise<this> {
    const { world } = this;
    const { router } = world;
    world.router = (task, queue) => ({ ...router(task, queue), queue: task });
    world.slots = 2;
    this.engine = await world.engine();
    this.driver = await world.begin(this.engine, { map: { range, each } });
    return this;
  }

  /** Ends up to `count` tasks of one stage, each in a pass of its own. */
  async work(task: string, count: number, fails = (_item: number) => false): Promise<void> {
    for (let done = 0; done < count; done += 1) {
      const taken = this.#queued(task).shift();
      if (taken === undefined) return;
      const item = Number(taken.args[0]);
      const results: Record<string, unknown> = { load: textOf(item), split: [textOf(item), textOf(item)] };
      await (fails(item) ? this.world.fail(taken) : this.world.succeed(taken, results[task] ?? item));
      this.ended.push({ ...taken, args: [], raw: '' });
      // Backpressure would take tasks that end in one moment for a sign of very fast workers.
      await this.world.clock.advance(20);
    }
  }

  countOf(task: string): number {
    return this.ended.filter((each) => each.task === task).length;
  }

  /** What the pools of a queue scale for. The stored count stands in for the engine's until that has loaded its runs. */
  demandOf(task: string): number {
    const { uid, run48 } = this.driver.run.key;
    const held = this.engine.heldBack()?.get(task) ?? 0;
    expect(this.world.store.held(uid, run48, task)).toBe(held);
    return this.#queued(task).length + held;
  }

  /** The bytes of the run's copies of results, of the results themselves, and of the messages. */
  async storedBytes(): Promise<number> {
    const { store, results } = this.world;
    const copies = [...((await store.read(this.driver.run.key))?.kept.values() ?? [])];
    const messages = [...this.#queues.values()].flat().map(({ raw }) => raw);
    return [...copies, ...(await results.read(this.ended.map(({ id }) => id))), ...messages]
      .map((text) => (typeof text === 'number' ? text : (text?.length ?? 0)))
      .reduce((sum, length) => sum + length, 0);
  }

  #queued(task: string): Taken[] {
    while (this.world.waiting.length > 0) {
      const taken = this.world.take();
      this.#queues.getOrInsert(taken.task, []).push(taken);
    }
    this.world.called.length = 0;
    return this.#queues.getOrInsert(task, []);
  }
}
