// Builds the initial CanvasRun for a canvas that a client sent: the Workflow object that the run would have, plus the
// metadata that the API server would add. It is stored in Redis instead of in Kubernetes.
import { defined } from '#core/base/defined.ts';
import { parseDurationMs } from '#core/base/duration.ts';
import { secondsTimeOf } from '#core/base/iso-date.ts';
import type { StoredCanvasRun } from '#core/resources/sent-canvases/stored-canvas-run.ts';
import type { TaskQueueSpec } from '#core/resources/task-queue/task-queue.ts';
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import type { KubeObject } from '#io/kube/object.ts';
import type { SmallCanvas } from '../canvas-intake/read-canvas.ts';

/** `NameTaken`: another run has or recently had the name. `EngineFull`: the run needs the engine, which is full. */
export type AddOutcome = 'Added' | 'NameTaken' | 'EngineFull';

export interface NewRun {
  /** The Workflow that the run would have. */
  readonly wanted: KubeObject;
  readonly warnings: readonly string[];
  /** The offloaded canvas, if it has hidden arguments or is too large for the Workflow. */
  readonly offloadedCanvas?: string | undefined;
  /** Whether the run is promoted to a Workflow immediately. Default: true if `offloadedCanvas` is set. */
  readonly isWanted?: boolean;
  /** The size of the canvas's message. Default: 0. */
  readonly bytes?: number;
  /** Whether the run was promised a Workflow that its queue's limit does not allow yet. Default: false. */
  readonly isOwed?: boolean;
  readonly small?: SmallCanvas | undefined;
  /** Whether the engine has no capacity for the run. Default: false. */
  readonly isEngineFull?: boolean;
}

export function newRunOf(
  { wanted, warnings, offloadedCanvas, bytes = 0, isWanted = offloadedCanvas !== undefined, isOwed }: NewRun,
  { connection, canvases: { workflowAfter = '0s' } = {} }: TaskQueueSpec,
  { uid, nowMs }: { readonly uid: string; readonly nowMs: number },
): StoredCanvasRun {
  const { namespace = '' } = wanted.metadata;
  const added = { namespace, uid, resourceVersion: '1', generation: 1, creationTimestamp: secondsTimeOf(nowMs) };
  return {
    ...(wanted as Workflow),
    metadata: { ...(wanted as Workflow).metadata, ...added },
    objectless: {
      connection,
      notes: warnings,
      bytes,
      isWanted,
      ...defined({ isOwed: isOwed === true || undefined, workflowAfterMs: parseDurationMs(workflowAfter) }),
    },
  };
}
