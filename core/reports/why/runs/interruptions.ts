// The parts of `kubectl arpeggio why` about interrupted tasks: the deadline of a stopping pod, and the attempts that a
// run has lost.
import { msOf, secondsTimeOf } from '#core/base/iso-date.ts';
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import { pluralize, type Why } from '../why.ts';

export interface StoppablePod {
  readonly metadata: { readonly deletionTimestamp?: string; readonly deletionGracePeriodSeconds?: number };
  readonly spec?: {
    readonly containers?: readonly { readonly env?: readonly { readonly name: string; readonly value?: string }[] }[];
  };
}

/** The deadline that the tasks of a terminating pod are given: the end of `drainTimeout` or of the grace period. */
export function stopDeadlineOf({ metadata, spec }: StoppablePod): string | undefined {
  const { deletionTimestamp, deletionGracePeriodSeconds: graceSeconds = 0 } = metadata;
  if (deletionTimestamp === undefined) return undefined;
  const drain = spec?.containers?.flatMap(({ env = [] }) => env).find(({ name }) => name === 'ARPEGGIO_DRAIN_SECONDS');
  const spareSeconds = graceSeconds - Number(drain?.value);
  return spareSeconds > 0 ? secondsTimeOf(msOf(deletionTimestamp) - spareSeconds * 1_000) : deletionTimestamp;
}

export function stoppingText(deadline: string): string {
  return `is stopping: its tasks have until ${deadline}`;
}

export function whyInterrupted({ metadata, status }: Workflow): Why | undefined {
  const { interrupted, steps = [] } = status?.cost ?? {};
  if (interrupted === undefined) return undefined;
  const tasks = [...new Set(steps.flatMap((step) => (step.interrupted === undefined ? [] : [step.task])))];
  const attempts = pluralize(interrupted, 'attempt') + (tasks.length === 0 ? '' : ` of ${tasks.join(', ')}`);
  return {
    sentence: `${attempts} ${interrupted === 1 ? 'was' : 'were'} interrupted because a worker stopped or died`,
    command: `kubectl arpeggio tasks -n ${metadata.namespace}`,
  };
}
