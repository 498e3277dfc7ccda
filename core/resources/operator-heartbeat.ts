// The operator's heartbeat: a Lease in each namespace that has a TaskQueue. Status is written only when it changes, so
// the heartbeat is how the plugin and the dashboard tell a quiet namespace from one whose status nobody updates.
import { formatDuration } from '../base/format-duration.ts';
import { msOf } from '../base/iso-date.ts';

export const heartbeatName = 'arpeggio-heartbeat';

/** Selects the heartbeats in a list. The chart's roles allow no other list of Leases. */
export const heartbeatSelector = `metadata.name=${heartbeatName}`;

export interface Heartbeat {
  readonly metadata: { readonly namespace?: string };
  readonly spec?: { readonly renewTime?: string; readonly leaseDurationSeconds?: number };
}

/** Whether an operator serves a namespace. Nothing is known of a namespace without a heartbeat. */
export interface OperatorPresence {
  readonly namespace: string;
  readonly isRunning: boolean;
  /** The time since the operator was last known to run. */
  readonly ageMs: number;
}

export function presencesOf(heartbeats: readonly Heartbeat[], nowMs: number): readonly OperatorPresence[] {
  return heartbeats.flatMap(({ metadata: { namespace = '' }, spec: { renewTime = '', leaseDurationSeconds } = {} }) => {
    const ageMs = nowMs - msOf(renewTime);
    if (Number.isNaN(ageMs) || leaseDurationSeconds === undefined) return [];
    return [{ namespace, ageMs, isRunning: ageMs <= leaseDurationSeconds * 1_000 }];
  });
}

const maxNamespacesNamed = 3;

/** Says where no operator runs, and how old the status is there. Undefined if one runs everywhere. */
export function describeMissingOperator(presences: readonly OperatorPresence[]): string | undefined {
  const missing = presences.filter(({ isRunning }) => !isRunning);
  if (missing.length === 0) return undefined;
  const names = missing.slice(0, maxNamespacesNamed).map(({ namespace }) => namespace);
  const more = missing.length > names.length ? ` and ${missing.length - names.length} more` : '';
  const ageMs = Math.min(...missing.map((each) => each.ageMs));
  return (
    `no operator is running for namespace${missing.length === 1 ? '' : 's'} ${names.join(', ')}${more}: the ` +
    `status of queues, pools and runs is ${formatDuration(ageMs - (ageMs % 1_000))} old. Until one runs, pools ` +
    'do not scale and Workflows do not advance'
  );
}
