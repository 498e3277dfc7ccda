// Defines the simulated worlds in which lists of results are too long for a message and are passed by reference, and
// the planted bug that these worlds must detect.
import { ReferenceList } from '#core/runs/workflow/values/reference-list.ts';
import type { Canvas, Element, MapElement, Task } from '../canvas/canvas.ts';
import type { PlantedBug } from '../bugs/planted-bug.ts';
import { patchMethod } from '../bugs/patch-method.ts';
import type { SeedOptions } from '../runner/run-seed.ts';

const noHandlers = { link: [], linkError: [] } as const;

/** A task with a large result. In these worlds, five such results do not fit into a message. */
function task(name: string, more: Partial<Task> = {}): Task {
  const call = { args: [], kwargs: '{}', immutable: false };
  return {
    ...noHandlers,
    ...call,
    kind: 'task',
    task: name,
    outcomes: ['succeeds'],
    result: `"${'x'.repeat(300)}"`,
    ...more,
  };
}

const map = (more: Omit<MapElement, 'kind' | keyof typeof noHandlers>): Element => ({
  ...noHandlers,
  kind: 'map',
  ...more,
});
const inBatches = (over: MapElement['over'], name: string): Element =>
  map({ over, isBare: true, batch: 3, each: task(name, { batched: 'Whole' }) });
const chainOf = (...members: readonly Element[]): Canvas => ({
  root: { ...noHandlers, kind: 'chain', members },
  finally: [],
});
const flaky = { outcomes: ['fails', 'succeeds'] } as const;

const canvases: readonly Canvas[] = [
  chainOf(
    map({ name: 'all', over: 9, each: task('part', { ...flaky, failsEvery: 4, continues: true }) }),
    task('reduce', flaky),
    task('again', { args: [{ name: 'all' }] }),
  ),
  chainOf(inBatches(14, 'load'), inBatches('input', 'embed'), task('train')),
  chainOf({
    ...noHandlers,
    kind: 'chord',
    header: [task('first'), map({ over: 3, each: map({ over: 3, each: task('inner') }) }), task('last')],
    body: task('body', { countdownMs: 2_000 }),
  }),
];

/** These worlds have all kinds of faults. They use Arpeggio's workers, because Celery's cannot resolve references. */
export const withLongLists: SeedOptions = {
  canvases,
  swarm: (drawn) => ({ ...drawn, hasLongLists: true, isCelery: false, workflows: canvases.length, crowd: undefined }),
};

export const listBugs: Readonly<Record<string, PlantedBug>> = {
  rangeRepeats: {
    what: 'a list by reference names a result twice',
    within: 20,
    options: {
      ...withLongLists,
      spoil: () =>
        patchMethod(ReferenceList.prototype, 'addRetained', (real) => {
          return function (this: ReferenceList, slot: number, length: number) {
            for (let times = slot % 7 === 0 ? 2 : 1; times > 0; times -= 1) real.call(this, slot, length);
          };
        }),
    },
  },
};
