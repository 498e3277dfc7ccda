import { runUidOf } from '#core/resources/run-uid.ts';
import type { Workflow } from '#core/resources/workflow.ts';
import { decodeCheckpoint } from '#core/workflow/recovery/checkpoint.ts';
import type { ShownRun } from '../../runs/recovery/recovery.ts';

/** What the Workflow's status says about a run that has begun. */
export function shownRun(workflow: Workflow): ShownRun | undefined {
  const { status } = workflow;
  if (status?.home === undefined) return undefined;
  const { run = '', rev = 0, round = 0, running = 0, checkpoint } = status;
  return {
    ...{ run48: run, rev, round, running },
    checkpoint: checkpoint === undefined ? undefined : decodeCheckpoint(checkpoint, runUidOf(workflow)),
  };
}

/** A lost run without a checkpoint is not begun anew: that would run its tasks a second time without being asked. */
export function loss({ status }: Workflow): { readonly reason: 'DataLost'; readonly message: string } {
  const message =
    `the Redis of connection ${status?.home?.connection ?? ''} lost the run, last seen at ${status?.progress ?? 'its beginning'}, ` +
    'and status has no checkpoint of it; create the Workflow anew to run it again';
  return { reason: 'DataLost', message };
}
