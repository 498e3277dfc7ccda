import * as fc from 'fast-check';
import { beforeEach, describe, expect, test } from 'vitest';
import { maxExpeditedMessages, allowedUnclaimed } from '#core/runs/workflow/decide/backpressure.ts';
import { defaultPriority, Backpressure } from '#operator/engine/backpressure/backpressure.ts';
import { ManualClock, settle } from '../../../support/fixtures/manual-clock.ts';

const queue = 'gpu';

interface World {
  readonly clock: ManualClock;
  readonly window: Backpressure;
  slots: number | undefined;
  readonly told: (readonly string[])[];
}

function openWorld(slots: number | undefined): World {
  const clock = new ManualClock();
  const told: (readonly string[])[] = [];
  const world: World = {
    clock,
    slots,
    told,
    window: new Backpressure({ clock, capacityOf: () => world.slots, onCapacity: (runs) => told.push(runs) }),
  };
  return world;
}

function want(
  window: Backpressure,
  run: string,
  ...counts: readonly (readonly [priority: number, count: number])[]
): void {
  window.request(run, new Map([[queue, new Map(counts)]]));
}

function wantAndTake(window: Backpressure, run: string, count: number, most = Infinity): number {
  want(window, run, [defaultPriority, count]);
  return window.grant(run, queue, defaultPriority, most);
}

describe('backpressure, which limits how many tasks of workflow runs wait in a broker queue,', () => {
  let world: World;
  let window: Backpressure;
  beforeEach(() => {
    world = openWorld(10);
    window = world.window;
  });

  test("lets a lone run fill the queue up to the limit at once, and holds the run's other tasks in the operator", () => {
    expect(wantAndTake(window, 'a', 20_000)).toBe(46);
    expect(window.heldBack()).toEqual(new Map([[queue, 19_954]]));
    expect(window.grant('a', queue, defaultPriority, 500)).toBe(0);
  });

  test('lets a waiting run send more tasks when earlier tasks end, and notifies that run only once', async () => {
    wantAndTake(window, 'a', 20_000);
    window.recordEnded('a', queue, 3);
    window.recordEnded('a', queue, 4);
    await settle();
    expect(world.told).toEqual([['a']]);
    expect(window.grant('a', queue, defaultPriority, 500)).toBe(7);
  });

  test('does not notify a run that could send all its tasks at once', async () => {
    wantAndTake(window, 'a', 5);
    await settle();
    expect(world.told).toEqual([]);
    expect(window.heldBack()).toEqual(new Map());
  });

  test('lets a run with a single task send it at once, ahead of the 100,000 tasks of another run', () => {
    wantAndTake(window, 'large', 100_000);
    expect(window.grantAhead('large', queue, 46)).toBe(0);
    expect(wantAndTake(window, 'small', 1)).toBe(1);
    expect(window.grantAhead('small', queue, 1)).toBe(1);
  });

  test("lets a small run's task jump the queue only if the queue is not empty and holds no messages from other clients", () => {
    expect(window.grantAhead('small', queue, wantAndTake(window, 'small', 1))).toBe(0);
    wantAndTake(window, 'large', 100_000);
    window.recordWaiting(queue, 1_000);
    expect(window.grantAhead('other', queue, wantAndTake(window, 'other', 1))).toBe(0);
  });

  test('admits the task with the higher priority first, whichever has waited longer', async () => {
    wantAndTake(window, 'large', 100_000);
    want(window, 'urgent', [3, 5]);
    want(window, 'large', [2, 100_000]);
    window.recordEnded('large', queue, 4);
    await settle();
    expect(window.grant('large', queue, 2, 500)).toBe(0);
    expect(window.grant('urgent', queue, 3, 500)).toBe(5);
  });

  test('raises the limit for fast workers to the number of tasks that they finished within the last 100 ms', async () => {
    window.setInFlight('a', new Map([[queue, 500]]));
    want(window, 'a', [defaultPriority, 20_000]);
    window.recordEnded('a', queue, 400);
    await settle();
    // 100 are in flight, of which 10 fill the slots; 400 may wait.
    expect(window.grant('a', queue, defaultPriority, 1_000)).toBe(310);
    await world.clock.advance(150);
    window.recordEnded('a', queue, 10);
    await settle();
    expect(window.grant('a', queue, defaultPriority, 1_000)).toBe(0);
  });

  test('frees room in the queue when messages are removed or lost, but does not count them as finished tasks that raise the limit', async () => {
    window.setInFlight('a', new Map([[queue, 500]]));
    want(window, 'a', [defaultPriority, 20_000]);
    window.recordRemoved('a', queue, 460);
    await settle();
    // 40 are in flight, of which 10 fill the slots; 36 may wait.
    expect(window.grant('a', queue, defaultPriority, 1_000)).toBe(6);
    window.recordRemoved('a', queue, 1_000);
    await settle();
    expect(window.grant('a', queue, defaultPriority, 1_000)).toBe(46);
  });

  test('raises the limit by itself when new workers appear', async () => {
    wantAndTake(window, 'a', 20_000);
    world.slots = 20;
    await world.clock.advance(100);
    expect(world.told).toEqual([['a']]);
    expect(window.grant('a', queue, defaultPriority, 500)).toBe(30);
  });

  test("sets the limit from the number of messages that have left the queue if the workers' concurrency is unknown", async () => {
    world.slots = undefined;
    expect(wantAndTake(window, 'a', 1_000)).toBe(64);
    window.recordWaiting(queue, 64);
    window.recordWaiting(queue, 4);
    await world.clock.advance(100);
    expect(window.grant('a', queue, defaultPriority, 500)).toBe(60);
  });

  test("lets other runs use a stalled run's share of the queue until the stalled run sends tasks again", async () => {
    wantAndTake(window, 'first', 46);
    want(window, 'stuck', [defaultPriority, 100]);
    want(window, 'busy', [defaultPriority, 100]);
    window.recordEnded('first', queue, 20);
    await settle();
    const granted = window.grant('busy', queue, defaultPriority, 500);
    expect(granted).toBeLessThan(15);
    await world.clock.advance(400);
    expect(granted + window.grant('busy', queue, defaultPriority, 500)).toBeGreaterThanOrEqual(20);
    window.recordEnded('first', queue, 10);
    expect(wantAndTake(window, 'stuck', 54)).toBeGreaterThan(0);
  });

  test("tells a waiting run that the queue has room even if the operator's process was frozen for a moment", async () => {
    wantAndTake(window, 'first', 50);
    window.recordEnded('first', queue, 10);
    want(window, 'second', [defaultPriority, 1]);
    await world.clock.pause(400);
    expect(world.told.flat()).toContain('first');
    expect(window.grant('first', queue, defaultPriority, 500)).toBe(4);
  });

  test('gives other runs the capacity that a run was granted but did not use', async () => {
    expect(wantAndTake(window, 'a', 46)).toBe(46);
    want(window, 'b', [defaultPriority, 100]);
    window.release('a', queue, 40);
    await settle();
    expect(window.grant('b', queue, defaultPriority, 500)).toBe(40);
  });

  test('frees the capacity of a deleted run, and forgets the tasks that the run wanted to send', async () => {
    wantAndTake(window, 'a', 1_000);
    want(window, 'b', [defaultPriority, 5]);
    window.drop('a');
    await settle();
    expect(window.grant('b', queue, defaultPriority, 500)).toBe(5);
    expect(window.heldBack()).toEqual(new Map());
    window.recordEnded('a', queue, 40);
    window.release('a', queue, 40);
    expect(wantAndTake(window, 'b', 1_000)).toBe(41);
  });

  test("stops counting a run's tasks as waiting in the operator once the run no longer asks to send them", () => {
    wantAndTake(window, 'a', 1_000);
    window.request('a', new Map([['cpu', new Map([[defaultPriority, 90]])]]));
    expect(window.heldBack()).toEqual(new Map([['cpu', 90]]));
    window.request('a', new Map());
    expect(window.heldBack()).toEqual(new Map());
  });

  test('counts tasks that were sent before an operator restart against the limit', () => {
    window.setInFlight('a', new Map([[queue, 46]]));
    expect(wantAndTake(window, 'a', 100)).toBe(0);
    window.setInFlight('a', new Map());
    expect(wantAndTake(window, 'a', 100)).toBe(46);
  });

  test('keeps a queue from growing while all workers have long tasks, however many runs wait', async () => {
    const { clock, told } = world;
    const runs = Array.from({ length: 100 }, (_, at) => `run-${at}`);
    const take = (run: string): number => {
      const count = window.grant(run, queue, defaultPriority, Infinity);
      window.grantAhead(run, queue, count);
      return count;
    };
    for (const run of runs) want(window, run, [defaultPriority, 1_000]);
    let sent = runs.reduce((sum, run) => sum + take(run), 0);
    for (let seconds = 0; seconds < 20; seconds += 1) {
      await clock.advance(1_000);
      await settle();
      for (const run of told.splice(0).flat()) sent += take(run);
    }
    expect(sent).toBeLessThanOrEqual(
      10 + allowedUnclaimed({ slots: 10, inFlight: 0, recentlyEnded: 0 }) + maxExpeditedMessages(10),
    );
  });

  test('notifies no run after it has been shut down', async () => {
    wantAndTake(window, 'a', 100);
    window.close();
    world.slots = 50;
    await world.clock.advance(1_000);
    expect(world.told).toEqual([]);
  });
});

interface Kind {
  readonly taskMs: number;
  readonly tasks: number;
  /** Default: at the beginning. */
  readonly comesAtMs?: number;
  readonly team?: string;
}

/** Ten workers that take from the front of a queue. Returns how many tasks of each run have ended after ten seconds. */
async function work(runs: Readonly<Record<string, Kind>>): Promise<(run: string) => number> {
  const { clock, window } = openWorld(10);
  const waiting = [] as { run: string; isAhead: boolean }[];
  const ended = new Map<string, number>();
  let running: { readonly run: string; readonly isAhead: boolean; readonly untilMs: number }[] = [];
  const come = (run: string, { team = '', tasks }: Kind): void => {
    window.assign(run, team);
    want(window, run, [defaultPriority, tasks]);
  };
  const take = (run: string): void => {
    const count = window.grant(run, queue, defaultPriority, 500);
    const ahead = window.grantAhead(run, queue, count);
    for (let at = 0; at < count; at += 1) waiting[at < ahead ? 'unshift' : 'push']({ run, isAhead: at < ahead });
  };
  for (let nowMs = 0; nowMs < 10_000; nowMs += 10) {
    for (const [run, kind] of Object.entries(runs)) if ((kind.comesAtMs ?? 0) === nowMs) come(run, kind);
    const over = running.filter(({ untilMs }) => untilMs <= nowMs);
    running = running.filter(({ untilMs }) => untilMs > nowMs);
    for (const { run } of over) {
      const ahead = [...waiting, ...running].filter((each) => each.run === run && each.isAhead);
      window.recordEnded(run, queue, 1, ahead.length);
      add(ended, run, 1);
    }
    await settle(3);
    for (const run of Object.keys(runs)) take(run);
    for (const { run, isAhead } of waiting.splice(0, 10 - running.length))
      running.push({ run, isAhead, untilMs: nowMs + (runs[run]?.taskMs ?? 0) });
    await clock.advance(10);
  }
  window.close();
  return (run) => ended.get(run) ?? 0;
}

describe('when workflow runs compete for the workers of one queue', () => {
  test('a run of short tasks keeps making progress beside a run of long tasks that started first', async () => {
    const ended = await work({
      long: { taskMs: 2_000, tasks: 1_000 },
      short: { taskMs: 10, tasks: 10_000, comesAtMs: 500 },
    });
    expect(ended('short')).toBeGreaterThan(1_000);
    expect(ended('long')).toBeGreaterThan(20);
  });

  test('ten runs of one team together get as much worker capacity as one run of another team', async () => {
    const many = Array.from({ length: 10 }, (_, at) => `many-${at}`);
    const kind = { taskMs: 50, tasks: 10_000 };
    const ended = await work({
      ...Object.fromEntries(many.map((run) => [run, { ...kind, team: 'many' }])),
      one: { ...kind, team: 'one' },
    });
    const ofMany = many.reduce((sum, run) => sum + ended(run), 0);
    expect(ended('one') / ofMany).toBeGreaterThan(0.8);
    expect(ended('one') / ofMany).toBeLessThan(1.25);
  });

  test('a run with many tasks makes progress, however many small runs there are', async () => {
    const runs = ['wide', ...Array.from({ length: 200 }, (_, at) => `small-${at}`)];
    const ended = await work(Object.fromEntries(runs.map((run) => [run, { taskMs: 20, tasks: 10_000 }])));
    expect(Math.min(...runs.map(ended))).toBeGreaterThan(10);
  });
});

const event = fc.oneof(
  { weight: 4, arbitrary: fc.record({ does: fc.constant('want' as const), run: fc.nat(7), count: fc.nat(300) }) },
  { weight: 4, arbitrary: fc.record({ does: fc.constant('end' as const), run: fc.nat(7), count: fc.nat(60) }) },
  { weight: 2, arbitrary: fc.record({ does: fc.constant('wait' as const), run: fc.nat(7), count: fc.nat(400) }) },
  { weight: 1, arbitrary: fc.record({ does: fc.constant('drop' as const), run: fc.nat(7), count: fc.nat(1) }) },
);

/** Runs that do as they are told, and what must be true of them at any time. */
class Model {
  readonly world: World;
  readonly slots: number;
  readonly #inFlight = new Map<string, number>();
  readonly #due = new Map<string, number>();
  readonly #passedOver = new Map<string, number>();
  #ended = 0;

  constructor(slots: number) {
    this.slots = slots;
    this.world = openWorld(slots);
  }

  async happen({ does, run: number, count }: typeof event extends fc.Arbitrary<infer T> ? T : never): Promise<void> {
    const { clock, window, told } = this.world;
    const run = String(number);
    if (does === 'want') {
      this.#due.set(run, count);
      want(window, run, [defaultPriority, count]);
      this.#come(run);
    } else if (does === 'end') this.#end(run, count);
    else if (does === 'wait') await clock.advance(count);
    else {
      window.drop(run);
      for (const counts of [this.#inFlight, this.#due, this.#passedOver]) counts.delete(run);
    }
    await settle(2);
    for (const runs of told.splice(0)) for (const each of runs) this.#come(each);
  }

  check(): void {
    const free =
      allowedUnclaimed({ slots: this.slots, inFlight: 0, recentlyEnded: 0 }) + this.slots - sum(this.#inFlight);
    if (free > 0) expect(sum(this.#due)).toBe(0);
    expect(this.world.window.heldBack().get(queue) ?? 0).toBe(sum(this.#due));
  }

  #end(run: string, count: number): void {
    const some = Math.min(count, this.#inFlight.get(run) ?? 0);
    this.#ended += some;
    add(this.#inFlight, run, -some);
    this.world.window.recordEnded(run, queue, some);
  }

  #come(run: string): void {
    const taken = this.world.window.grant(run, queue, defaultPriority, Infinity);
    if (taken === 0) return;
    this.world.window.grantAhead(run, queue, taken);
    add(this.#inFlight, run, taken);
    add(this.#due, run, -taken);
    this.#passedOver.delete(run);
    for (const [other, left] of this.#due) {
      // Who has something in flight may wait until others have as much.
      if (left <= 0 || (this.#inFlight.get(other) ?? 0) > 0) continue;
      add(this.#passedOver, other, 1);
      // Of the eight that there are, each had its turn and each may have come anew, before it is theirs.
      expect(this.#passedOver.get(other)).toBeLessThanOrEqual(2 * 8 + 1);
    }
    const allowed = allowedUnclaimed({ slots: this.slots, inFlight: 0, recentlyEnded: this.#ended });
    expect(sum(this.#inFlight) - this.slots).toBeLessThanOrEqual(allowed + 8 * maxExpeditedMessages(this.slots));
  }
}

test('for any random sequence of events, a queue stays within its backpressure limit, freed capacity is used, and no workflow run starves', async () => {
  await fc.assert(
    fc.property(fc.integer({ min: 1, max: 20 }), fc.array(event, { maxLength: 60 }), async (slots, events) => {
      const model = new Model(slots);
      for (const each of events) {
        await model.happen(each);
        model.check();
      }
      model.world.window.close();
    }),
    { numRuns: 60 },
  );
});

test('under backpressure, ten thousand workflow runs of one task each are served in order of arrival, with little CPU time', async () => {
  const { window, told } = openWorld(10);
  const before = process.cpuUsage();
  const served: string[] = [];
  const runs = Array.from({ length: 10_000 }, (_, at) => `run-${at}`);
  for (const run of runs) if (wantAndTake(window, run, 1) === 1) served.push(run);
  for (let at = 0; at < runs.length; at += 1) {
    window.recordEnded(served[at]!, queue, 1);
    if (at % 10 < 9) continue;
    await settle(1);
    for (const run of told.splice(0).flat()) if (window.grant(run, queue, defaultPriority, 1) === 1) served.push(run);
  }
  expect(served).toEqual(runs);
  // Of the processor, for the machine may have other things to do.
  const { user, system } = process.cpuUsage(before);
  expect(user + system).toBeLessThan(5_000_000);
});

function add(counts: Map<string, number>, key: string, count: number): void {
  counts.set(key, (counts.get(key) ?? 0) + count);
}

function sum(counts: ReadonlyMap<string, number>): number {
  return [...counts.values()].reduce((a, b) => a + b, 0);
}
