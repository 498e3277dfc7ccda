// The parts of `kubectl arpeggio why` about interrupted tasks: the deadline of a stopping pod, and the attempts that a
// run has lost.
import { msOf, secondsTimeOf } from '#core/base/iso-date.ts';
import { serverNamesOf } from '#core/resources/worker-pool/servers.ts';
import type { RunImage } from '#core/resources/workflow/releases.ts';
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import { pluralize, type Why, type WhyContext } from '../why.ts';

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

export function whyInterrupted({ metadata, status = {} }: Workflow, around: WhyContext): Why | undefined {
  const { interrupted, steps = [] } = status.cost ?? {};
  if (interrupted === undefined) return undefined;
  const affected = steps.filter((step) => step.interrupted !== undefined);
  const tasks = [...new Set(affected.map(({ task }) => task))];
  const attempts = pluralize(interrupted, 'attempt') + (tasks.length === 0 ? '' : ` of ${tasks.join(', ')}`);
  const images = status.images?.filter((ran) => affected.some(({ step }) => ran.steps.includes(step)));
  const who = workerOrServers(around, images);
  return {
    sentence: `${attempts} ${interrupted === 1 ? 'was' : 'were'} interrupted because ${who} stopped or died`,
    command: `kubectl arpeggio tasks -n ${metadata.namespace}`,
  };
}

/** A run does not record whether a worker or its server ended an attempt, so both are named. */
function workerOrServers({ pools = [] }: WhyContext, images: readonly RunImage[] = []): string {
  const used = pools.filter(({ metadata }) => images.some(({ pool }) => pool === metadata.name));
  return ['a worker', ...new Set(used.flatMap(({ spec }) => serverNamesOf(spec)))].join(' or its server ');
}
