// Estimates how much of the operator's heap a Workflow takes: for its cached object, and for its run. Admission control
// (`run-admission.ts`) uses the estimate to decide which runs may start.
import { heapBytesOf, jsonBytes } from '#core/base/heap-bytes.ts';
import { keptSpecOf, largeObjectBytes, trimmedFactsOf, type CachedWorkflow } from '#core/resources/trimmed.ts';
import type { RunOutline } from './run-outline.ts';

/** Heap bytes per unit, measured on Node 24 after a full garbage collection and rounded up. */
const bytes = { copy: 1_800, run: 12_500, step: 450, task: 40 };

/** A state slot takes 8 bytes of a buffer, and 8 of an array that grows by half. `bytes.task` includes a task's own. */
const reservedSlotBytes = 20;

/** What the smallest possible step adds to the cached Workflow. */
const minStepBytes = jsonBytes.object + 2 * jsonBytes.field + jsonBytes.text;

/** The largest canvas size that the estimate believes. The size comes from an annotation, which users can edit. */
const maxCanvasBytes = 64 * 2 ** 20;

/**
 * The size assumed for a cached Workflow that this operator does not reconcile, because its namespace belongs to
 * another operator.
 */
export const typicalCachedWorkflowBytes = 4_000;

/** An estimate of the operator's memory for one Workflow. The results of its tasks have a separate budget. */
export interface WorkflowMemoryEstimate {
  /** The cached object, for as long as the Workflow exists. */
  readonly copyBytes: number;
  /** The additional memory while the engine drives the Workflow's run. */
  readonly runBytes: number;
}

/**
 * Without an `outline`, the Workflow is assumed to have as many steps as its status and its size allow. `canvasBytes`
 * is the size of a canvas that is compressed or offloaded.
 */
export function estimateWorkflowMemory(
  workflow: CachedWorkflow,
  outline?: RunOutline,
  canvasBytes = 0,
): WorkflowMemoryEstimate {
  const cachedSpecBytes = heapBytesOf(keptSpecOf(workflow));
  const missingBytes = missingBytesOf(workflow);
  const specBytes = cachedSpecBytes + missingBytes;
  const tasks = Math.max(workflow.status?.total ?? 0, outline?.mapTasks ?? 0);
  const sourceBytes = specBytes + Math.min(Math.ceil(canvasBytes), maxCanvasBytes);
  const steps = outline?.steps ?? Math.min(tasks, Math.ceil(sourceBytes / minStepBytes));
  // Each task message and each watch event makes further copies of a large spec, which are collected only later.
  const transientBytes = 4 * Math.max(0, specBytes - largeObjectBytes);
  return {
    copyBytes: bytes.copy + cachedSpecBytes + heapBytesOf([workflow.metadata, workflow.status]),
    runBytes: bytes.run + missingBytes + transientBytes + sourceBytes + bytes.step * steps + stateBytes(tasks, outline),
  };
}

function stateBytes(tasks: number, outline: RunOutline | undefined): number {
  return bytes.task * tasks + reservedSlotBytes * Math.max(0, (outline?.reservedSlots ?? 0) - tasks);
}

/** A trimmed Workflow becomes whole when it runs. */
function missingBytesOf(workflow: CachedWorkflow): number {
  return trimmedFactsOf(workflow)?.bytes ?? 0;
}
