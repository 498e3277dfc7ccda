// Small hand-written Celery canvases, one of each shape, for the tests that force a takeover at every point of a run.
import { addTask, chainOf, chordOf, groupOf, listOf } from './sent-canvas.ts';
import type { HandlerKind, CanvasPart, SentCanvas, SentTask } from './sent-canvas.ts';

export interface FixedCanvas {
  readonly canvas: SentCanvas;
  /** The task that fails. */
  readonly failing: string | undefined;
}

interface TaskOptions extends Partial<Pick<SentTask, 'countdownSeconds' | 'retries'>> {
  readonly after?: CanvasPart;
  readonly handlers?: readonly HandlerKind[];
}

type NewTask = (name: string, options?: TaskOptions) => CanvasPart;

function chain(task: NewTask, second: TaskOptions = {}): CanvasPart {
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
} as const satisfies Record<string, (task: NewTask) => CanvasPart>;

export interface FixedCanvasOptions {
  readonly shape: keyof typeof shapes;
  /** Whether each task, except handlers, has a `task_id`. Default false. */
  readonly hasClientTaskIds?: boolean;
  /** Whether the task `b` fails. Default false. */
  readonly fails?: boolean;
}

/** Builds a canvas of two or three tasks. Its task `b` has the countdown, retry, handlers or failure. */
export function fixedCanvas({ shape, hasClientTaskIds = false, fails = false }: FixedCanvasOptions): FixedCanvas {
  const tasks: SentTask[] = [];
  const plain = { id: undefined, countdownSeconds: undefined, retries: 0 };
  const { text, value } = shapes[shape]((task, { after, handlers, ...wishes } = {}) => {
    const id = hasClientTaskIds ? `00000000-0000-4000-8000-00000000000${task}` : undefined;
    const args = after === undefined ? ['1'] : [after.value, '1'];
    return addTask(tasks, { ...plain, ...wishes, task, id, args, needs: after?.last ?? [] }, handlers);
  });
  return { canvas: { text, value, tasks }, failing: fails ? 'b' : undefined };
}
