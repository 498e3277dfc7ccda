import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { globsOverlap, matchesGlob } from '#core/queues/routing/glob.ts';
import { findRouteConflict } from '#core/queues/routing/route-conflicts.ts';
import { buildRouteTable, resolveQueue, type RoutedQueue } from '#core/queues/routing/route-table.ts';

function aQueue(name: string, ...routes: string[]): RoutedQueue {
  return { name, queueName: `${name}-wire`, connection: 'arpeggio', routes };
}

describe('a task is routed', () => {
  test.each([
    { why: 'to the queue that it names', queues: [aQueue('a', 'x'), aQueue('b')], wish: { queue: 'b' }, want: 'b' },
    { why: 'to the queue that lists its name', queues: [aQueue('a', 'x'), aQueue('b')], wish: {}, want: 'a' },
    { why: 'to an exact name before a glob', queues: [aQueue('a', 'x*'), aQueue('b', 'x')], wish: {}, want: 'b' },
    {
      why: 'to the glob with the longer prefix',
      queues: [aQueue('a', '*'), aQueue('b', 'x*')],
      wish: {},
      want: 'b',
    },
    { why: 'to a queue that claims it twice', queues: [aQueue('a', 'x*', 'x?*', 'x')], wish: {}, want: 'a' },
    {
      why: 'by its route before the default of the run',
      queues: [aQueue('a', 'x'), aQueue('b')],
      wish: { defaultQueue: 'b' },
      want: 'a',
    },
    {
      why: 'to the default of the run when nothing routes it',
      queues: [aQueue('a', 'y'), aQueue('b')],
      wish: { defaultQueue: 'b' },
      want: 'b',
    },
    {
      why: 'to the TaskQueue "default" when nothing else routes it',
      queues: [aQueue('a', 'y'), aQueue('default')],
      wish: {},
      want: 'default',
    },
    {
      why: 'nowhere when it names a queue that is not there',
      queues: [aQueue('a', 'x')],
      wish: { queue: 'z' },
      want: 'NoQueue',
    },
    {
      why: 'to a queue that lists it among its tasks',
      queues: [{ ...aQueue('a', 'x'), tasks: ['y', 'x*'] }],
      wish: {},
      want: 'a',
    },
    {
      why: 'nowhere when its queue takes other tasks only',
      queues: [{ ...aQueue('a', 'x'), tasks: ['y'] }, aQueue('default')],
      wish: {},
      want: 'NoQueue',
    },
    { why: 'nowhere when no queue takes it', queues: [aQueue('a', 'y')], wish: {}, want: 'NoQueue' },
    {
      why: 'nowhere when two queues list its name',
      queues: [aQueue('a', 'x'), aQueue('b', 'x')],
      wish: {},
      want: 'RouteConflict',
    },
    {
      why: 'nowhere when two globs fit equally well',
      queues: [aQueue('a', 'x*'), aQueue('b', 'x*')],
      wish: {},
      want: 'RouteConflict',
    },
    {
      why: 'to the queue it names even if routes clash',
      queues: [aQueue('a', 'x'), aQueue('b', 'x')],
      wish: { queue: 'b' },
      want: 'b',
    },
  ])(
    "according to its own `queue` option, the queues' routes and the default queue, in that order: it goes $why",
    ({ queues, wish, want }) => {
      const found = resolveQueue(buildRouteTable(queues), { task: 'x', ...wish });
      expect(found.ok ? found.value.name : found.error.reason).toBe(want);
    },
  );

  test('nowhere if two queues match equally, with a message that names the task and both queues', () => {
    const found = resolveQueue(buildRouteTable([aQueue('a', 'x'), aQueue('b', 'x')]), { task: 'x' });
    expect(found).toMatchObject({
      error: { message: expect.stringMatching(/a and b claim task x equally/) as string },
    });
  });
});

describe("a glob pattern in a queue's routes", () => {
  test.each([
    ['proj.*', 'proj.add', true],
    ['proj.*', 'proj', false],
    ['*.add', 'proj.tasks.add', true],
    ['a?c', 'abc', true],
    ['a?c', 'ac', false],
    ['a*b*c', 'axxbyybzzc', true],
    ['a*b*c', 'axxbyybzz', false],
    ['a.b', 'axb', false],
    ['*', '', true],
  ])('must match the whole task name (pattern %s, name %s: %s)', (pattern, text, want) => {
    expect(matchesGlob(pattern, text)).toBe(want);
  });

  test('with many stars is matched quickly', () => {
    expect(matchesGlob('*a'.repeat(120), 'a'.repeat(119))).toBe(false);
  });

  test('overlaps another pattern exactly when some name matches both', async () => {
    const glob = fc.string({ unit: fc.constantFrom('a', 'b', '*', '?'), maxLength: 4 });
    const texts = ['', ...['a', 'b'].flatMap((x) => grow(x, 6))];
    await fc.assert(
      fc.property(glob, glob, (one, other) => {
        expect(globsOverlap(one, other)).toBe(texts.some((text) => matchesGlob(one, text) && matchesGlob(other, text)));
      }),
      { numRuns: 300 },
    );
  });
});

/** All texts over a and b that begin so, up to a length. */
function grow(text: string, length: number): string[] {
  return text.length >= length ? [text] : [text, ...grow(`${text}a`, length), ...grow(`${text}b`, length)];
}

describe('the routes of two queues', () => {
  test.each([
    { why: 'conflict over the same name', routes: ['x'], others: ['x'], want: true },
    { why: 'conflict over the same glob', routes: ['x*'], others: ['x*'], want: true },
    {
      why: 'conflict over different globs that match a common task equally',
      routes: ['x*a'],
      others: ['x*b*'],
      want: true,
    },
    { why: 'do not conflict over a glob and a name', routes: ['x*'], others: ['xy'], want: false },
    { why: 'do not conflict over globs of which one is more specific', routes: ['x*'], others: ['xy*'], want: false },
    { why: 'do not conflict over globs without a common task', routes: ['x?'], others: ['x??'], want: false },
  ])('conflict only if they match some task equally well: they $why', ({ routes, others, want }) => {
    const conflict = findRouteConflict(aQueue('a', ...routes), [aQueue('a', ...routes), aQueue('b', ...others)]);
    expect(conflict !== undefined).toBe(want);
  });
});
