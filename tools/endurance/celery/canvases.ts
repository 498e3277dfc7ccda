// Generates the random workload of the Celery endurance test: tasks, chains, groups and chords, sent by a Celery client
// or as Workflows. Also computes each canvas's dependencies and expected result.
import type { SeededRandom } from '../../simulation/kernel/seeded-random.ts';

export interface Step {
  readonly task: 'work' | 'gather' | 'insist' | 'delegate';
  /** Identifies this call in the journal, the log of all task executions. */
  readonly key: string;
  readonly queue: string;
  /** How long it takes, in milliseconds. */
  readonly hold: number;
  readonly countdownMs?: number;
  /** For `insist`, a task that retries itself: the countdown of each retry. */
  readonly retryAfterMs?: readonly number[];
  /** For `delegate`, a task that replaces itself. */
  readonly replacement?: Replacement;
}

/** What a task passes to `self.replace`. */
export interface Replacement {
  readonly kind: 'chain' | 'group';
  readonly steps: readonly Step[];
}

/** One canvas, as a Celery client or a Workflow runs it. The last step of a chord is its body. */
export interface Canvas {
  readonly name: string;
  readonly sender: 'Client' | 'Workflow';
  readonly kind: 'task' | 'chain' | 'group' | 'chord';
  readonly steps: readonly Step[];
  /** When it is sent, in milliseconds from the start of the test. */
  readonly afterMs: number;
}

export interface LoadOptions {
  readonly tasks: number;
  readonly lengthMs: number;
  readonly queues: readonly string[];
  /** Default: half of the tasks belong to Workflows. */
  readonly sender?: 'Client' | undefined;
}

/** Generates canvases with `tasks` tasks in total, spread evenly over `lengthMs`. */
export function canvasesOf(
  { tasks, lengthMs, queues, sender: only }: LoadOptions,
  random: SeededRandom,
): readonly Canvas[] {
  const canvases: Canvas[] = [];
  const sent = { Client: 0, Workflow: 0 };
  while (sent.Client + sent.Workflow < tasks) {
    const sender = only ?? (sent.Client <= sent.Workflow ? 'Client' : 'Workflow');
    const remaining = tasks - sent.Client - sent.Workflow;
    const afterMs = Math.round((lengthMs * (tasks - remaining)) / tasks);
    const canvas = canvasOf(`${sender === 'Client' ? 'c' : 'w'}${String(canvases.length)}`, remaining, queues, random);
    sent[sender] += canvas.steps.length;
    canvases.push({ ...canvas, sender, afterMs });
  }
  return canvases;
}

type Shape = Pick<Canvas, 'name' | 'kind' | 'steps'>;

function canvasOf(name: string, maxSteps: number, queues: readonly string[], random: SeededRandom): Shape {
  // At least three steps, because Celery turns a chord whose header has one task into a chain.
  const kind = maxSteps < 3 ? 'task' : random.pick(['task', 'task', 'chain', 'group', 'chord'] as const);
  const size = kind === 'task' ? 1 : Math.min(maxSteps, random.between(3, kind === 'chain' ? 6 : 20));
  // Half of the canvases have all their steps in one queue.
  const only = random.happens(0.5) ? [random.pick(queues)] : queues;
  const steps = Array.from({ length: size }, (_, index): Step => {
    const task = kind === 'chord' && index === size - 1 ? 'gather' : 'work';
    // One task in fifty runs long enough that some of them are certain to be hit by a worker's death.
    const hold = random.happens(0.02) ? 2_000 : random.between(0, 60);
    return { task, key: `${name}.${String(index)}`, queue: random.pick(only), hold };
  });
  return { name, kind, steps };
}

/** The steps that must end before this step starts. */
export function prerequisitesOf({ kind, steps }: Pick<Canvas, 'kind' | 'steps'>, step: Step): readonly Step[] {
  const index = steps.indexOf(step);
  if (kind === 'chain') return steps.slice(Math.max(0, index - 1), index);
  return kind === 'chord' && index === steps.length - 1 ? steps.slice(0, -1) : [];
}

/** The `spec` of a Workflow that runs this canvas. */
export function specOf({ kind, steps }: Canvas): object {
  const tasks = steps.map(({ task, queue, countdownMs, ...kwargs }) => ({
    task,
    kwargs,
    queue,
    ...(countdownMs === undefined ? {} : { countdown: `${String(countdownMs)}ms` }),
  }));
  if (kind === 'task') return tasks[0] ?? {};
  return kind === 'chord' ? { chord: { header: tasks.slice(0, -1), body: tasks.at(-1) } } : { [kind]: tasks };
}

/** The result of the whole canvas, as a Workflow shows it. */
export function resultOf({ kind, steps }: Pick<Canvas, 'kind' | 'steps'>): unknown {
  const results = steps.map(({ key, replacement }) => (replacement === undefined ? key : resultOf(replacement)));
  if (kind === 'chord') return steps.length - 1;
  return kind === 'group' ? results : results.at(-1);
}
