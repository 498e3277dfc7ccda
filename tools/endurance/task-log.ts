// Parses the task log of the cluster endurance tests: the lines that each task appends to a Redis list when it begins
// and when it ends.

/** What the log says about one task: where it began, and how many times it ended. */
export interface TaskExecutions {
  /** The pods in which it began, in order. */
  readonly beganIn: readonly string[];
  readonly ended: number;
}

/** Keyed by `step/item`. A line is `began STEP/ITEM POD MS` or `ended STEP/ITEM POD MS`. */
export function parseTaskLog(lines: readonly string[]): ReadonlyMap<string, TaskExecutions> {
  const executions = new Map<string, { beganIn: string[]; ended: number }>();
  for (const line of lines) {
    const [what, task, pod] = line.split(' ');
    if (task === undefined || pod === undefined) continue;
    const known = executions.get(task) ?? { beganIn: [], ended: 0 };
    executions.set(task, known);
    if (what === 'began') known.beganIn.push(pod);
    else known.ended += 1;
  }
  return executions;
}
