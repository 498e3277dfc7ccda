// The Workflows that the cluster endurance tests submit: maps of short and of long tasks, tasks that kill their worker,
// and tasks that only a new release knows.

/** A Workflow to create, and what is expected of it. */
export interface PlannedWorkflow {
  readonly name: string;
  readonly spec: object;
  readonly isHealthy: boolean;
  /** Its tasks that write to the task log, as `step/item`. */
  readonly tasks: readonly string[];
}

/** The name of the Redis list that holds the task log. */
export const TASK_LOG_NAME = 'endurance';

/**
 * The Workflow with this number, cycling through `kinds`: short ones, long ones that outlast a drain, and some greedy
 * ones that kill their worker.
 */
export function mixedWorkflowOf(number: number): PlannedWorkflow {
  const kind = kinds[number % kinds.length] ?? long;
  return kind(`w${String(number)}`);
}

/** A Workflow whose tasks usually end while their pod drains. In every third one they take too long for that. */
export function steadyWorkflowOf(number: number): PlannedWorkflow {
  return mapped(`w${String(number)}`, { range: 12, holdMs: [4_000, 9_000, 25_000][number % 3] ?? 0 });
}

function short(name: string): PlannedWorkflow {
  return mapped(name, { range: 12, holdMs: 1_500 });
}

function long(name: string): PlannedWorkflow {
  return mapped(name, { range: 3, holdMs: 50_000 });
}

function mapped(name: string, { range, holdMs }: { readonly range: number; readonly holdMs: number }): PlannedWorkflow {
  return {
    name,
    spec: { map: { task: 'work', range, kwargs: { run: TASK_LOG_NAME, step: name, holdMs }, priority: 5 } },
    isHealthy: true,
    tasks: Array.from({ length: range }, (_, item) => `${name}/${String(item)}`),
  };
}

function greedy(name: string): PlannedWorkflow {
  const spec = { task: 'greedy', kwargs: { run: TASK_LOG_NAME, step: name } };
  return { name, spec, isHealthy: false, tasks: [`${name}/0`] };
}

/**
 * A Workflow whose task only the second release knows, to be created together with its rollout. It has a high priority,
 * because that release is soon replaced.
 */
export function newReleaseWorkflow(name: string): PlannedWorkflow {
  return { name, spec: { map: { task: 'fresh', range: 10, priority: 9 } }, isHealthy: true, tasks: [] };
}

/**
 * Only one in twenty is greedy, because each death that it causes increases Kubernetes' back-off before the pod
 * restarts.
 */
const kinds = [
  ...[long, short, short, short, long, short, short, greedy, short, short],
  ...[long, short, short, short, long, short, short, short, short, short],
];
