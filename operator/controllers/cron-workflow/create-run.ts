// Creates the Workflow for one scheduled time of a CronWorkflow. It is idempotent: a retry finds the Workflow that an
// earlier try created.
import { truncateText } from '#core/base/truncate.ts';
import { msOf } from '#core/base/iso-date.ts';
import { fail, ok, type Result } from '#core/base/result.ts';
import { apiVersion } from '#core/resources/api-group.ts';
import type { CronWorkflow } from '#core/resources/schedules/cron-workflow.ts';
import { summariseProblems } from '#core/resources/validation/spec-problem.ts';
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import type { ScheduledRunRequest, ScheduleState } from '#core/schedules/schedule-decision.ts';
import { runSpecOf } from '#core/schedules/run-spec.ts';
import { runMetadata, scheduledRunOf } from '#core/schedules/scheduled-run.ts';
import { zonedText } from '#core/schedules/time-text.ts';
import type { KubeClient } from '#io/kube/client.ts';
import { isKubeError, KubeError } from '#io/kube/kube-error.ts';
import { resources } from '#io/kube/resource.ts';
import { createObject, readObject } from '#io/kube/verbs.ts';
import type { ParsedCronWorkflow } from './parsed-schedules.ts';

type Created = Result<Workflow, ScheduleState>;

const refused = (message: string): Created =>
  fail({ reason: 'Refused', message: truncateText(message, 1_000) } as const);

/**
 * The Workflow does not start until the status of the CronWorkflow lists it. Throws a `KubeError` if the failure may be
 * transient.
 */
export async function createScheduledRun(
  client: KubeClient,
  schedule: CronWorkflow,
  { order, reading: { timetable }, templates }: ParsedCronWorkflow & { readonly order: ScheduledRunRequest },
): Promise<Created> {
  const zoned = (time: string): string => (timetable === undefined ? time : zonedText(msOf(time), timetable.zone));
  const spec = runSpecOf(
    schedule.spec,
    { time: zoned(order.time), previousTime: zoned(order.previousTime) },
    templates,
  );
  if (!spec.ok) return fail({ reason: 'TemplateNotReady', message: summariseProblems(spec.error) } as const);
  const metadata = runMetadata(schedule, order);
  try {
    const workflow = { apiVersion, kind: 'Workflow', metadata, spec: spec.value };
    return ok(await createObject<Workflow>(client, resources.workflows, workflow));
  } catch (error) {
    if (isKubeError(error, 'AlreadyExists')) return findRun(client, schedule, metadata.name);
    if (!isKubeError(error) || error.retryable) throw error;
    return refused(error.message);
  }
}

async function findRun(client: KubeClient, { metadata }: CronWorkflow, name: string): Promise<Created> {
  const found = await readObject<Workflow>(client, resources.workflows, { namespace: metadata.namespace, name });
  if (found === undefined) throw new KubeError('Conflict', `Workflow ${name} was deleted concurrently`);
  if (scheduledRunOf(found)?.schedule.uid === metadata.uid) return ok(found);
  return refused(
    `a Workflow named ${name} already exists, and this CronWorkflow did not create it; delete that Workflow`,
  );
}
