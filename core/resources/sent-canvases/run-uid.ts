import type { CachedWorkflow } from '../trimmed.ts';

/**
 * Returns the UID under which a Workflow's run is stored. It is the Workflow's own UID, unless the run began as a
 * CanvasRun (a run without a Workflow object). It is read from status, which only the operator writes, so the author of
 * a Workflow cannot claim somebody else's run.
 */
export function runUidOf({ metadata, status }: Pick<CachedWorkflow, 'metadata' | 'status'>): string {
  return status?.runUid ?? metadata.uid;
}
