// Builds the Workflow for a manual run of a CronWorkflow, outside its schedule, like `kubectl create job
// --from=cronjob`.
import { fail, ok, type Result } from '#core/base/result.ts';
import { apiVersion } from '#core/resources/api-group.ts';
import type { CronWorkflow } from '#core/resources/schedules/cron-workflow.ts';
import { fillRunTimes, runTimesOf, timeNamesText, zonedRunTimes } from './run-times.ts';
import { scheduleLabel } from './scheduled-run.ts';
import { readTimetable } from './timetable.ts';

/**
 * The Workflow has the schedule's label, so that lists find it. But the schedule does not own it, so it does not affect
 * the next scheduled run. Fails with a message for the user.
 */
export function manualRunOf({ metadata, spec, status }: CronWorkflow, nowMs: number): Result<object, string> {
  const timetable = readTimetable(spec);
  if (!timetable.ok) return fail(timetable.error.map(({ path, message }) => `${path}: ${message}`).join('; '));
  const times = runTimesOf(Math.floor(nowMs / 1_000) * 1_000, timetable.value, status, spec.overlap);
  const filled = fillRunTimes(spec.workflow, zonedRunTimes(times, timetable.value));
  if (filled === undefined) return fail(`spec.workflow: {"$schedule": …} must name ${timeNamesText}`);
  const { name, namespace } = metadata;
  const generateName = `${name.slice(0, 34).replace(/[-.]+$/, '')}-now-`;
  const labels = { ...spec.workflowLabels, [scheduleLabel]: name };
  return ok({ apiVersion, kind: 'Workflow', metadata: { generateName, namespace, labels }, spec: filled });
}
