import { expect, test } from 'vitest';
import type { DueAttempt, DueAttempts } from '#operator/engine/backpressure/due-attempts.ts';
import { RunPermits } from '#operator/engine/backpressure/run-permits.ts';
import { defaultPriority, Backpressure } from '#operator/engine/backpressure/backpressure.ts';
import { ManualClock, settle } from '../../../support/fixtures/manual-clock.ts';

const queue = 'gpu';
const TASK_SECONDS = 6;

/** Workers that take from the front of a queue. The operator is always quicker than they are. */
function openWorld(slots: number, secondsOf = (_run: string): number => TASK_SECONDS) {
  const clock = new ManualClock();
  const window = new Backpressure({ clock, capacityOf: () => slots, onCapacity: (told) => told.forEach(take) });
  const waiting: { run: string; since: number; isAhead: boolean }[] = [];
  let running: { run: string; until: number; isAhead: boolean }[] = [];
  const begun = new Set<string>();
  let now = 0;
  function take(run: string): void {
    const count = window.grant(run, queue, defaultPriority, 500);
    const ahead = window.grantAhead(run, queue, count);
    for (let at = 0; at < count; at += 1)
      waiting[at < ahead ? 'unshift' : 'push']({ run, since: now, isAhead: at < ahead });
  }
  return {
    waiting,
    begun,
    oldestWait: (): number => Math.max(0, ...waiting.map(({ since }) => now - since)),
    come(run: string, tasks: number): void {
      window.request(run, new Map([[queue, new Map([[defaultPriority, tasks]])]]));
    },
    async passSecond(): Promise<void> {
      const ended = running.filter(({ until }) => until <= now);
      running = running.filter(({ until }) => until > now);
      for (const { run } of ended) {
        const ahead = [...waiting, ...running].filter((each) => each.run === run && each.isAhead);
        window.recordEnded(run, queue, 1, ahead.length);
      }
      await settle(3);
      // At most two in a second, so that the tasks do not all end together.
      for (const { run, isAhead } of waiting.splice(0, Math.min(2, slots - running.length)))
        running.push({ run, isAhead, until: now + secondsOf(run) });
      for (const { run } of running) begun.add(run);
      await clock.advance(1_000);
      now += 1;
    },
  };
}

const loads = [1, 2, 12].flatMap((slots) => [
  { slots, runs: 200, tasks: 12 },
  { slots, runs: 2_000, tasks: 1 },
]);

test.each(loads)(
  'no message waits indefinitely in its queue while $runs workflow runs of $tasks long tasks each compete for $slots worker slots',
  async ({ slots, runs, tasks }) => {
    const world = openWorld(slots);
    for (let at = 0; at < runs; at += 1) world.come(`run-${at}`, tasks);
    await world.passSecond();
    const inOrder = (world.waiting.length * TASK_SECONDS) / slots;
    for (let second = 0; second < 7 * inOrder; second += 1) {
      await world.passSecond();
      // They keep a quarter of the workers at worst.
      expect(world.oldestWait()).toBeLessThan(5 * inOrder);
    }
  },
);

test("a chain's single task goes to the front of the queue even while large workflow runs of long tasks compete for the workers", async () => {
  const world = openWorld(12);
  for (const run of ['a', 'b', 'c']) world.come(run, 1_000);
  for (let second = 0; second < 60; second += 1) await world.passSecond();
  world.come('chain', 1);
  for (let second = 0; second < TASK_SECONDS; second += 1) await world.passSecond();
  expect(world.begun).toContain('chain');
});

test('a small workflow run may have only one unfinished task at a time that was sent to the front of a queue', () => {
  const window = new Backpressure({ clock: new ManualClock(), capacityOf: () => 2, onCapacity: () => undefined });
  window.setInFlight('wide', new Map([[queue, 15]]));
  const run = new RunPermits('small', window);
  const goesFirst = (at: number): boolean => {
    const attempt = { at, route: { queue }, priority: defaultPriority } as DueAttempt;
    const list: DueAttempts['list'] = (budgetOf) => {
      budgetOf({ ...attempt, count: 1 })!.left -= 1;
      return [attempt];
    };
    const counts = new Map([[queue, new Map([[defaultPriority, 1]])]]);
    return run.granted({ counts, withheld: new Map(), list }, 1)[0]!.goesFirst === true;
  };
  const end = (at: number): void => run.releaseEnded({ landed: [at], unanswered: new Set() }, () => queue);
  expect([goesFirst(0), goesFirst(1)]).toEqual([true, false]);
  end(1);
  expect(goesFirst(2)).toBe(false);
  end(0);
  expect(goesFirst(3)).toBe(true);
});

test('all workflow runs get their share of the workers while one run has a task that takes hours', async () => {
  const world = openWorld(4, (run) => (run === 'hours' ? Infinity : 1));
  world.come('hours', 1);
  await world.passSecond();
  const runs = Array.from({ length: 60 }, (_, at) => `run-${at}`);
  for (const run of runs) world.come(run, 1_000);
  world.come('hours', 1_000);
  for (let second = 0; second < 300; second += 1) {
    if (second === 200) world.begun.clear();
    await world.passSecond();
  }
  const served = new Set([...world.begun, ...world.waiting.map(({ run }) => run)]);
  expect(runs.filter((run) => !served.has(run))).toEqual([]);
});
