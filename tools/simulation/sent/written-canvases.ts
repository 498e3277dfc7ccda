// Small hand-written Celery canvases, one of each shape, for the tests that force a takeover at every point of a run.
import { addTask, chainOf, chordOf, groupOf, listOf } from './sent-canvas.ts';
import type { HandlerKind, Part, SentCanvas, SentTask } from './sent-canvas.ts';

export interface WrittenCanvas {
  readonly canvas: SentCanvas;
  /** The task that fails. */
  readonly failing: string | undefined;
}

interface TaskOptions extends Partial<Pick<SentTask, 'countdownSeconds' | 'retries'>> {
  readonly after?: Part;
  readonly handlers?: readonly HandlerKind[];
}

type NewTask = (name: string, options?: TaskOptions) => Part;

function chain(task: NewTask, second: TaskOptions = {}): Part {
  const a = task('a');
  const b = task('b', { after: a, ...second });
  return chainOf([a, b, task('c', { after: b })]);
}

const shapes = {
  chain,
  group: (task) => groupOf(listOf([task('a'), task('b')])),
  chord: (task) => {
    const header = listOf([task('a'), task('b')]);
    return chordOf(header, task('c', { after: header, handlers: ['link_error'] }));
  },
  handlers: (task) => chain(task, { handlers: ['link', 'link_error'] }),
  countdown: (task) => chain(task, { countdownSeconds: 1 }),
  retry: (task) => chain(task, { retries: 1 }),
} as const satisfies Record<string, (task: NewTask) => Part>;

export interface Writing {
  readonly shape: keyof typeof shapes;
  /** Whether each task, except handlers, has a `task_id`. Default false. */
  readonly givesIds?: boolean;
  /** Whether the task `b` fails. Default false. */
  readonly fails?: boolean;
}

/** Builds a canvas of two or three tasks. Its task `b` has the countdown, retry, handlers or failure. */
export function writtenCanvas({ shape, givesIds = false, fails = false }: Writing): WrittenCanvas {
  const tasks: SentTask[] = [];
  const plain = { id: undefined, countdownSeconds: undefined, retries: 0 };
  const { text, value } = shapes[shape]((task, { after, handlers, ...wishes } = {}) => {
    const id = givesIds ? `00000000-0000-4000-8000-00000000000${task}` : undefined;
    const args = after === undefined ? ['1'] : [after.value, '1'];
    return addTask(tasks, { ...plain, ...wishes, task, id, args, needs: after?.last ?? [] }, handlers);
  });
  return { canvas: { text, value, tasks }, failing: fails ? 'b' : undefined };
}
