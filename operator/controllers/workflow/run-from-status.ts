// Reads a run's revision and checkpoint (a compact copy of its state) from the status of its Workflow. The operator
// compares them with Redis to detect a data loss and to recover from it.
import { runUidOf } from '#core/resources/sent-canvases/run-uid.ts';
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import { decodeCheckpoint } from '#core/runs/workflow/recovery/checkpoint.ts';
import type { RunInStatus } from '../../engine/recovery/recovery.ts';

/** Returns undefined if the run has not started. */
export function runFromStatus(workflow: Workflow): RunInStatus | undefined {
  const { status } = workflow;
  if (status?.home === undefined) return undefined;
  const { run = '', rev = 0, round = 0, running = 0, checkpoint } = status;
  return {
    run48: run,
    rev,
    round,
    running,
    checkpoint: checkpoint === undefined ? undefined : decodeCheckpoint(checkpoint, runUidOf(workflow)),
  };
}

/**
 * The failure of a lost run that has no checkpoint. It is not restarted, because that would run its tasks a second time
 * without the user's consent.
 */
export function dataLostFailure({ status }: Workflow): { readonly reason: 'DataLost'; readonly message: string } {
  const message =
    `the Redis of connection ${status?.home?.connection ?? ''} lost the state of the run (last known progress: ` +
    `${status?.progress ?? 'none'}), and the Workflow's status has no checkpoint to restore it from; recreate ` +
    'the Workflow to run it again';
  return { reason: 'DataLost', message };
}
