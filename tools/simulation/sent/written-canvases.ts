import { chainOf, chordOf, groupOf, listOf, partOf, type Part, type SentCanvas, type SentTask } from './sent-canvas.ts';

export interface WrittenCanvas {
  readonly canvas: SentCanvas;
  /** The task that fails. */
  readonly failing: string | undefined;
}

interface Wishes extends Partial<Pick<SentTask, 'countdownSeconds' | 'retries'>> {
  readonly after?: Part;
  /** The names of its handlers. */
  readonly link?: string;
  readonly errback?: string;
}

type NewTask = (name: string, wishes?: Wishes) => Part;

function chain(task: NewTask, second: Wishes = {}): Part {
  const a = task('a');
  const b = task('b', { after: a, ...second });
  return chainOf([a, b, task('c', { after: b })]);
}

const shapes = {
  chain,
  group: (task) => groupOf(listOf([task('a'), task('b')])),
  chord: (task) => {
    const header = listOf([task('a'), task('b')]);
    return chordOf(header, task('c', { after: header }));
  },
  handlers: (task) => chain(task, { link: 'link', errback: 'errback' }),
  countdown: (task) => chain(task, { countdownSeconds: 1 }),
  retry: (task) => chain(task, { retries: 1 }),
} as const satisfies Record<string, (task: NewTask) => Part>;

export interface Writing {
  readonly shape: keyof typeof shapes;
  /** Each task but a handler has a `task_id`. Default no. */
  readonly givesIds?: boolean;
  /** The task `b` fails. Default no. */
  readonly fails?: boolean;
}

/** A canvas of two or three tasks. What is special about it, is so about its task `b`. */
export function writtenCanvas({ shape, givesIds = false, fails = false }: Writing): WrittenCanvas {
  const tasks: SentTask[] = [];
  const plain = { id: undefined, countdownSeconds: undefined, retries: 0 };
  const add = (call: SentTask): SentTask => tasks[tasks.push(call) - 1]!;
  const { text, value } = shapes[shape]((task, { after, link, errback, ...wishes } = {}) => {
    const id = givesIds ? `00000000-0000-4000-8000-00000000000${task}` : undefined;
    const args = after === undefined ? ['1'] : [after.value, '1'];
    const call = add({ ...plain, ...wishes, task, id, args, needs: after?.last ?? [] });
    const handler = (name: string, more: Pick<SentTask, 'args' | 'isImmutable'>): Part =>
      partOf(add({ ...plain, task: name, needs: [task], ...more }));
    return partOf(call, {
      ...(link !== undefined && { link: handler(link, { args: [partOf(call).value, '2'] }) }),
      ...(errback !== undefined && { link_error: handler(errback, { args: ['3'], isImmutable: true }) }),
    });
  });
  return { canvas: { text, value, tasks }, failing: fails ? 'b' : undefined };
}
