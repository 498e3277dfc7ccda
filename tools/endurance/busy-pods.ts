// Evaluates the task log of an endurance run on a cluster: for each pod that was told to terminate while it ran tasks,
// whether it finished them or they were requeued. Also finds tasks that ended twice.

/** A pod whose termination was requested. */
export interface TerminatedPod {
  readonly name: string;
  /** When that happened. Kubernetes stores whole seconds, so the true moment is up to a second later. */
  readonly atMs: number;
  /** The reason for the termination. */
  readonly why: string;
}

/** What became of the busy pods that were terminated for one reason. */
export interface DrainOutcomes {
  /** The number that finished all their tasks. */
  readonly finished: number;
  /** The number of the others, whose tasks ran again elsewhere. */
  readonly handedBack: number;
}

/** One execution of a task in a pod. */
interface Span {
  readonly task: string;
  readonly beganMs: number;
  endedMs?: number;
}

const PRECISION_MS = 1_000;

/**
 * Counts the outcomes, by reason, of the pods that were running tasks when they were terminated. Each of `lines` is
 * `began STEP/ITEM POD MS`, or the same with `ended`.
 */
export function drainOutcomesOf(
  lines: readonly string[],
  terminated: readonly TerminatedPod[],
): ReadonlyMap<string, DrainOutcomes> {
  const spans = spansByPod(lines);
  const outcomes = new Map<string, DrainOutcomes>();
  for (const { name, atMs, why } of terminated) {
    const running = (spans.get(name) ?? []).filter(
      ({ beganMs, endedMs = Infinity }) => beganMs <= atMs && endedMs > atMs + PRECISION_MS,
    );
    if (running.length === 0) continue;
    const isFinished = running.every(({ endedMs }) => endedMs !== undefined);
    const { finished, handedBack } = outcomes.get(why) ?? { finished: 0, handedBack: 0 };
    outcomes.set(why, { finished: finished + Number(isFinished), handedBack: handedBack + Number(!isFinished) });
  }
  return outcomes;
}

/** The tasks that ended more than once, with the pods in which they did. */
export function endedTwice(lines: readonly string[]): readonly string[] {
  const ends = Map.groupBy(
    lines.map((line) => line.split(' ')).filter(([what]) => what === 'ended'),
    ([, task = '']) => task,
  );
  return [...ends]
    .filter(([, each]) => each.length > 1)
    .map(([task, each]) => `${task} ended in ${each.map(([, , pod]) => pod).join(' and in ')}`);
}

function spansByPod(lines: readonly string[]): ReadonlyMap<string, readonly Span[]> {
  const pods = new Map<string, Span[]>();
  for (const line of lines) {
    const [what, task = '', pod = '', ms] = line.split(' ');
    const spans = pods.get(pod) ?? [];
    pods.set(pod, spans);
    const open = spans.findLast((each) => each.task === task);
    if (what === 'began') spans.push({ task, beganMs: Number(ms) });
    else if (open !== undefined) open.endedMs = Number(ms);
  }
  return pods;
}

/** The counts as a table. */
export function formatDrainTable(outcomes: ReadonlyMap<string, DrainOutcomes>): readonly string[] {
  const rows = [...outcomes].map(([why, { finished, handedBack }]) => [
    why,
    finished + handedBack,
    finished,
    handedBack,
  ]);
  const sums = [1, 2, 3].map((at) => rows.reduce((sum, row) => sum + Number(row[at]), 0));
  const head = ['busy pods', 'had to go', 'finished their tasks', 'handed tasks back'];
  return [head, ...rows, ['all', ...sums]].map(([why, ...counts]) =>
    [
      String(why).padEnd(24),
      ...counts.map((count, at) => String(count).padStart((head[at + 1] ?? '').length + 2)),
    ].join(''),
  );
}
