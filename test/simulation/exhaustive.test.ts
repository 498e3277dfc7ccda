import { describe, expect, test } from 'vitest';
import { isFullRun } from '../support/vitest/full-run.ts';
import type { Canvas, Task } from '../../tools/simulation/canvas/canvas.ts';
import { tryAllInterleavings } from '../../tools/simulation/runner/all-interleavings.ts';
import { runWithCrash, countOperatorCalls, smallWorld } from '../../tools/simulation/runner/exhaustive.ts';

function task(name: string, more: Partial<Task> = {}): Task {
  const bare = {
    args: [],
    kwargs: '{}',
    immutable: false,
    outcomes: ['succeeds'],
    result: '1.0',
    link: [],
    linkError: [],
  };
  return { kind: 'task', task: name, ...(bare as Omit<Task, 'kind' | 'task'>), ...more };
}

const none = { link: [], linkError: [] };
const scenarios: readonly { readonly name: string; readonly canvas: Canvas }[] = [
  {
    name: 'a chord of two, and what runs at the end',
    canvas: {
      root: { kind: 'chord', header: [task('t1'), task('t2')], body: task('t3'), ...none },
      finally: [task('t4')],
    },
  },
  {
    name: 'a chain whose second task fails once, then for good, and its errback',
    canvas: {
      root: {
        kind: 'chain',
        members: [
          task('t1'),
          task('t2', { outcomes: ['fails'], retry: { maxRetries: 1, backoffMs: 10, jitter: true } }),
          task('t3'),
        ],
        link: [],
        linkError: [task('t4')],
      },
      finally: [],
    },
  },
  {
    name: 'a map over what came in, and a task that gets the list',
    canvas: {
      root: {
        kind: 'chain',
        members: [task('t1'), { kind: 'map', each: task('t2'), over: 'input', ...none }, task('t3')],
        ...none,
      },
      finally: [],
    },
  },
];

const places = [{ isElsewhere: false }, { isElsewhere: true }];
const cases = scenarios.flatMap((scenario) => places.map((place) => ({ ...scenario, ...place })));

/** In random worlds a crash comes with other faults. By itself it gives no reason for these. */
const needsMoreThanCrash = ['WithdrawnTooLate', 'WritesAfterFault', 'UnevenAfterFault'] as const;

describe('in simulation, with an operator crash before or after each of its calls in turn,', () => {
  test.each(cases)(
    'every invariant holds for $name (broker on a separate server: $isElsewhere)',
    async ({ canvas, isElsewhere }) => {
      const options = smallWorld(canvas, { isElsewhere });
      const effects = await countOperatorCalls(1, options);
      expect(effects).toBeGreaterThan(10);
      for (let effect = 1; effect <= effects; effect += 1) {
        for (const when of ['Before', 'After'] as const) {
          const { violation, findings } = await runWithCrash(1, { effect, when }, options);
          expect(violation === undefined ? '' : `crash ${when} call ${effect}: ${violation}`).toBe('');
          expect(
            needsMoreThanCrash.filter((name) => findings.uses.has(name)),
            `${when} ${effect}`,
          ).toEqual([]);
        }
      }
    },
  );
});

describe.runIf(isFullRun)(
  'in simulation, under every ordering of concurrent operations with at most two preemptions,',
  () => {
    // The cluster suite shares the cores. A world that hangs fails long before this timeout (`world-threads.ts`).
    test.each(scenarios)('every invariant holds for $name', { timeout: 900_000 }, async ({ canvas }) => {
      const { orders, violations } = await tryAllInterleavings(canvas);
      expect(violations).toEqual([]);
      expect(orders).toBeGreaterThan(100);
    });
  },
);
