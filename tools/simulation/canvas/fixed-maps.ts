// Hand-written canvases with maps, for the worlds and planted bugs that test `maxParallel` and the task cache.
import type { Canvas, Element, MapElement, Task } from './canvas.ts';

const noHandlers = { link: [], linkError: [] } as const;

function task(name: string, more: Partial<Task> = {}): Task {
  const call = { args: [], kwargs: '{}', immutable: false };
  return { ...noHandlers, ...call, kind: 'task', task: name, outcomes: ['succeeds'], result: '1', ...more };
}

const chain = (...members: readonly Element[]): Element => ({ ...noHandlers, kind: 'chain', members });
const map = (more: Pick<MapElement, 'over' | 'each' | 'maxParallel'>): Element => ({
  ...noHandlers,
  kind: 'map',
  ...more,
});
const canvas = (root: Element): Canvas => ({ root, finally: [] });

/** A map that takes long, and whose results are all needed at its end. */
export const limitedMap = canvas(chain(map({ over: 24, maxParallel: 2, each: task('score') }), task('sum')));

/**
 * Cached calls that run one after the other. Each six consecutive calls are equal, and their entry expires before the
 * last of them.
 */
export const sequentialCalls = canvas(
  map({
    over: Array.from({ length: 18 }, (_, at) => String(Math.floor(at / 6))),
    maxParallel: 1,
    each: task('embed', { cacheMs: 1_000, countdownMs: 400 }),
  }),
);

/** Equal cached calls that become due while the first one runs. */
export const equalCalls = canvas(
  map({ over: 6, each: chain(task('load'), task('embed', { cacheMs: 3_600_000, immutable: true })) }),
);

/** Like `equalCalls`, but each call has different arguments. */
export const unequalCalls = canvas(map({ over: 6, each: chain(task('load'), task('embed', { cacheMs: 3_600_000 })) }));

const batches = (over: readonly number[]): Element => ({
  ...noHandlers,
  kind: 'map',
  over: over.map(String),
  isBare: true,
  batch: 3,
  each: task('embed', { cacheMs: 3_600_000, batched: 'Whole' }),
});

/** Cached batches, followed by the same items mixed with new ones. One new item occurs twice. */
export const shiftedBatches = canvas(
  chain(batches([1, 2, 3, 4, 5, 6]), batches([7, 1, 2, 8, 3, 4, 9, 5, 7, 6, 10]), task('sum')),
);
