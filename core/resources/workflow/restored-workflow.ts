// Detects a Workflow that was restored from a backup, so that it does not run a second time. A backup keeps
// annotations, but drops UID and status. The operator therefore marks each Workflow that has run with an annotation,
// and a marker with another UID reveals a restore.
import { msOf } from '#core/base/iso-date.ts';
import type { CachedWorkflow } from '../trimmed.ts';
import type { Workflow } from './workflow.ts';

/**
 * The marker: the Workflow's name, its UID, and how it ended. A manifest that is applied again has no marker, and runs.
 */
export const ranAnnotation = 'arpeggio.dev/ran';

/**
 * Velero puts this label on everything that it restores, including a Workflow that was backed up before it got its
 * marker.
 */
export const restoreLabel = 'velero.io/restore-name';

/** A run that is shorter than this is marked only at its end, which saves a write. */
const markRunningAfterMs = 10_000;
/**
 * Delays the final marker, so that it does not compete with the last status write. A Workflow that is deleted at once
 * needs none.
 */
const markEndAfterMs = 5_000;

const runningState = 'Running';

/** Returns the marker that a Workflow should have now. */
export function ranMarkerOf({ metadata: { name, uid }, status }: CachedWorkflow): string {
  return `${name} ${uid} ${status?.finishedAt === undefined ? runningState : (status.state ?? runningState)}`;
}

/** Returns when that marker should be written, in epoch milliseconds. */
export function ranMarkerDueAtMs({ metadata, status }: Workflow): number {
  if (status?.finishedAt === undefined) return msOf(metadata.creationTimestamp) + markRunningAfterMs;
  return msOf(status.finishedAt) + markEndAfterMs;
}

/**
 * Returns the state that a restored Workflow had in the backup, which is empty if unknown. Returns undefined if the
 * Workflow was not restored.
 */
export function restoredState({ metadata, status }: CachedWorkflow): string | undefined {
  if (status?.home !== undefined) return undefined;
  const marker = metadata.annotations?.[ranAnnotation];
  if (marker !== undefined) return stateIn(marker, metadata);
  return metadata.labels?.[restoreLabel] === undefined ? undefined : '';
}

export function hadEndedInBackup(workflow: CachedWorkflow): boolean {
  return ![undefined, '', runningState].includes(restoredState(workflow));
}

/** Returns the state in a marker that reveals a restore. A copy under another name counts as a new Workflow. */
function stateIn(marker: string, metadata: Workflow['metadata']): string | undefined {
  const [name, uid, state = ''] = marker.split(' ');
  return name === metadata.name && uid !== metadata.uid ? state : undefined;
}

/** `whyUnopened` says why a sealed Workflow cannot be opened, which `resubmit` needs. */
export function describeRestore(state: string, name: string, whyUnopened?: string): string {
  const was = state === '' ? 'may already have run' : state === runningState ? 'was running' : `had ended as ${state}`;
  const advice =
    whyUnopened === undefined
      ? `to run it: kubectl arpeggio resubmit ${name}`
      : `it cannot be resubmitted: ${whyUnopened}`;
  return `the workflow was restored from a backup and ${was} at the time of the backup, so it does not run again; ${advice}`;
}
