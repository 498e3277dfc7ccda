// The oracle of the cluster endurance tests. It checks that no task was lost, that no healthy Workflow failed, and that
// a task ran again only if its pod had ended.
import type { TaskExecutions } from './task-log.ts';

/** What became of one workflow. */
export interface ObservedWorkflow {
  readonly name: string;
  /** Whether all its tasks are healthy, in which case it must succeed. */
  readonly isHealthy: boolean;
  /** Absent while it has not ended. */
  readonly outcome?: 'Succeeded' | 'Failed';
  /** The reason, if it failed. */
  readonly message?: string;
  /** Its tasks that write to the task log. */
  readonly tasks: readonly string[];
}

/** Everything that was observed, once all Workflows have had time to end. */
export interface Observations {
  readonly workflows: readonly ObservedWorkflow[];
  readonly marks: ReadonlyMap<string, TaskExecutions>;
  /** Pods that were terminated or killed, or whose container died at least once. */
  readonly endedPods: ReadonlySet<string>;
}

export interface Verdict {
  readonly workflows: number;
  readonly tasks: number;
  /** The number of repeated executions that the end of a pod explains. */
  readonly explainedRuns: number;
  /** One sentence for each violation. */
  readonly faults: readonly string[];
}

export function checkOutcomes({ workflows, marks, endedPods }: Observations): Verdict {
  const faults = workflows.flatMap(faultOf);
  let explainedRuns = 0;
  for (const { isHealthy, tasks } of workflows)
    for (const task of tasks) {
      const { beganIn = [], ended = 0 } = marks.get(task) ?? {};
      if (isHealthy && ended === 0) faults.push(`${task} is lost: it began ${beganIn.length} times and never ended`);
      const unexplained = beganIn.slice(0, -1).filter((pod) => !endedPods.has(pod));
      if (unexplained.length > 0) faults.push(`${task} ran again although ${unexplained.join(', ')} lived on`);
      explainedRuns += Math.max(0, beganIn.length - 1 - unexplained.length);
    }
  return { workflows: workflows.length, tasks: workflows.flatMap(({ tasks }) => tasks).length, explainedRuns, faults };
}

/** What is wrong with the way in which a Workflow ended, if anything. */
function faultOf({ name, isHealthy, outcome, message = '' }: ObservedWorkflow): readonly string[] {
  if (outcome === undefined) return [`${name} did not end: ${message}`];
  if (isHealthy && outcome === 'Failed') return [`${name} is healthy and failed: ${message}`];
  return !isHealthy && outcome === 'Succeeded' ? [`${name} kills its workers and succeeded`] : [];
}
