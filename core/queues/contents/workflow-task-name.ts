// Builds and parses the names of the data API's WorkflowTask objects. A name consists of the Workflow's name and the
// task's path in the spec, such as `nightly:chain-2.map.17`.
import type { PlanStep } from '#core/runs/canvas/plan.ts';

/** A parsed name: the name of the Workflow, and the rest. */
export interface ParsedTaskName {
  readonly workflow: string;
  /** The task's path in the spec, such as `chain-2.map.17`. Empty for the only task of a Workflow. */
  readonly path: string;
}

/**
 * Returns the name of a task's object, such as `nightly:chain-2.map.17` for item 17 of `spec.chain[2].map`. `positions`
 * has one item index for each map around the task. The name stays the same whatever happens to the task. The separator
 * is a colon, because the name of a Workflow may contain dots but no colon.
 */
export function workflowTaskName(workflow: string, step: PlanStep, positions: readonly number[]): string {
  const pathName = taskPathName(step, positions);
  return pathName === '' ? workflow : `${workflow}:${pathName}`;
}

export function parseWorkflowTaskName(name: string): ParsedTaskName {
  const [workflow = '', path = ''] = name.split(':');
  return { workflow, path };
}

/** Returns the part of the name after the colon. */
export function taskPathName({ path }: Pick<PlanStep, 'path'>, positions: readonly number[]): string {
  const dottedPath = path.replace(/^spec\.?/, '').replace(/\[(\d+)\]/g, '-$1');
  return [dottedPath.toLowerCase(), ...positions].join('.');
}
