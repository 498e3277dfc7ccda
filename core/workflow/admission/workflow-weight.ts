import type { Workflow } from '#core/resources/workflow.ts';
import type { RunOutline } from './run-outline.ts';

/** Bytes of the heap of Node 24 after a full collection, rounded up. */
const bytes = { copy: 1_800, object: 24, field: 8, text: 16, run: 12_500, step: 450, task: 40 };

/** What the shortest step adds to the copy of its Workflow. */
const leastStepBytes = bytes.object + 2 * bytes.field + bytes.text;

/** The size of a canvas comes from an annotation, where a user may write any number. */
const mostCanvasBytes = 64 * 2 ** 20;

/** Taken for a copy that this operator does not look at, because another one has its namespace. */
export const usualCopyBytes = 4_000;

/** An estimate of the operator's memory for one Workflow. The results of its tasks have a share of their own. */
export interface WorkflowWeight {
  /** For as long as the Workflow exists. */
  readonly copyBytes: number;
  /** In addition, while its run is driven. */
  readonly runBytes: number;
}

/**
 * Without an `outline` it is taken to have as many steps as its status and its size allow. `canvasBytes`: the
 * size of a canvas that is compressed or kept apart.
 */
export function weightOf(workflow: Workflow, outline?: RunOutline, canvasBytes = 0): WorkflowWeight {
  const specBytes = parsedBytes(workflow.spec);
  const tasks = Math.max(workflow.status?.total ?? 0, outline?.mapTasks ?? 0);
  const sourceBytes = specBytes + Math.min(Math.ceil(canvasBytes), mostCanvasBytes);
  const steps = outline?.steps ?? Math.min(tasks, Math.ceil(sourceBytes / leastStepBytes));
  return {
    copyBytes: bytes.copy + specBytes + parsedBytes([workflow.metadata, workflow.status]),
    runBytes: bytes.run + sourceBytes + bytes.step * steps + bytes.task * tasks,
  };
}

/** Without recursion, because arguments may be nested to any depth. */
function parsedBytes(json: unknown): number {
  const open = [json];
  let sum = 0;
  while (open.length > 0) {
    const value = open.pop();
    sum += bytes.field;
    if (typeof value === 'string') sum += bytes.text + value.length;
    if (typeof value !== 'object' || value === null) continue;
    sum += bytes.object;
    for (const part of Object.values(value)) open.push(part);
  }
  return sum;
}
