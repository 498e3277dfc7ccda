// A Workflow that a CronWorkflow has created may start only once the CronWorkflow's status lists it as active. These
// helpers let the Workflow controller check for that and wait for it.
import type { CachedWorkflow } from '#core/resources/trimmed.ts';
import { awaitsItsSchedule } from '#core/runs/schedules/scheduled-run.ts';
import type { Reflectors } from '../../observed/reflectors.ts';

type Schedules = Pick<Reflectors, 'cronWorkflows'>;

/**
 * Whether a CronWorkflow has created this Workflow and does not list it yet. Nothing may be done with it until then.
 */
export function isUnlisted(workflow: CachedWorkflow, { cronWorkflows }: Schedules): boolean {
  return awaitsItsSchedule(workflow, (key) => cronWorkflows.get(key));
}

/**
 * Calls the listener with the key of each Workflow that its CronWorkflow starts to list. Returns a function that
 * unsubscribes.
 */
export function onListed({ cronWorkflows }: Schedules, listener: (key: string) => void): () => void {
  return cronWorkflows.subscribe(({ object, previous }) => {
    if (object === undefined) return;
    const known = new Set(previous?.status?.active?.map(({ uid }) => uid));
    for (const { uid, workflow } of object.status?.active ?? [])
      if (!known.has(uid)) listener(`${object.metadata.namespace}/${workflow}`);
  });
}
