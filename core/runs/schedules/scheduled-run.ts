// Links a Workflow to the CronWorkflow and the scheduled time for which it was created, through its name, labels and
// annotations. Also has the check that prevents a scheduled time from running twice.
import { hashFraction } from '#core/base/hash-fraction.ts';
import { defined } from '#core/base/defined.ts';
import { apiVersion } from '#core/resources/api-group.ts';
import type { CachedSchedule, CachedWorkflow } from '#core/resources/trimmed.ts';
import type { CronWorkflow } from '#core/resources/schedules/cron-workflow.ts';
import type { Workflow } from '#core/resources/workflow/workflow.ts';

/** The label on each Workflow of a schedule. Its value is the name of the schedule. */
export const scheduleLabel = 'arpeggio.dev/cron-workflow';
export const scheduledForAnnotation = 'arpeggio.dev/scheduled-for';
export const backfillAnnotation = 'arpeggio.dev/backfill';

/** Identifies a run of a schedule. Times are in the format of `utcText`. */
export interface ScheduledRunIdentity {
  readonly time: string;
  /** The generation of its backfill, if it belongs to one. */
  readonly backfill?: number;
}

export interface ScheduledRun extends ScheduledRunIdentity {
  readonly schedule: { readonly name: string; readonly uid: string };
}

/**
 * Returns the name of a run's Workflow, such as `nightly-20270131-020000-k3x9ab`. Every operator computes the same
 * name. The suffix distinguishes schedules whose names have the same prefix, and a schedule that was recreated under
 * the same name.
 */
export function runName({ schedule, time, backfill }: ScheduledRun): string {
  const stem = schedule.name.slice(0, 34).replace(/[-.]+$/, '');
  const stamp = time.slice(0, 19).replaceAll(/[-:]/g, '').replace('T', '-');
  const suffix = Math.floor(hashFraction(schedule.uid) * 36 ** 6).toString(36);
  return `${stem}-${stamp}-${suffix.padStart(6, '0')}${backfill === undefined ? '' : `-b${backfill}`}`;
}

export function runMetadata({ metadata, spec }: CronWorkflow, run: ScheduledRunIdentity) {
  const { name, namespace, uid } = metadata;
  return {
    name: runName({ ...run, schedule: metadata }),
    namespace,
    labels: { ...spec.workflowLabels, [scheduleLabel]: name },
    annotations: defined({ [scheduledForAnnotation]: run.time, [backfillAnnotation]: run.backfill?.toString() }),
    ownerReferences: [{ apiVersion, kind: 'CronWorkflow', name, uid, controller: true }],
  };
}

/** Returns undefined for a Workflow that no schedule has created, including a copy under another name. */
export function scheduledRunOf({ metadata }: Pick<Workflow, 'metadata'>): ScheduledRun | undefined {
  const { [scheduledForAnnotation]: time, [backfillAnnotation]: backfill } = metadata.annotations ?? {};
  const schedule = metadata.ownerReferences?.find((owner) => owner.kind === 'CronWorkflow');
  if (time === undefined || schedule === undefined) return undefined;
  const run = { schedule, time, ...(backfill === undefined ? {} : { backfill: Number(backfill) }) };
  return runName(run) === metadata.name ? run : undefined;
}

/**
 * Whether a Workflow of a schedule must not begin yet. Its name alone cannot prevent a second run, because a Workflow
 * may be deleted, and a stalled operator may then create it again. So it begins only when the status of its schedule
 * lists its UID. The write that lists it also advances the cursor, and the API server accepts only one such write.
 */
export function awaitsItsSchedule(
  workflow: CachedWorkflow,
  scheduleAt: (key: string) => CachedSchedule | undefined,
): boolean {
  const run = workflow.status === undefined ? scheduledRunOf(workflow) : undefined;
  if (run === undefined) return false;
  const { namespace, uid } = workflow.metadata;
  return scheduleAt(`${namespace}/${run.schedule.name}`)?.status?.active?.some((each) => each.uid === uid) !== true;
}
