// Validates the spec of a CronWorkflow beyond what the API server can check: its timing, its backfill period and the
// Workflow that it runs. Returns the timetable and all problems.
import { msOf } from '#core/base/iso-date.ts';
import { stringifyJson } from '#core/base/json-text.ts';
import { fail, ok, type Result } from '#core/base/result.ts';
import { parseOutline } from '#core/runs/templates/parse-outline.ts';
import { cronWorkflowSpecSchema, type CronWorkflowSpec } from '#core/resources/schedules/cron-workflow.ts';
import type { SpecProblem } from '#core/resources/validation/spec-problem.ts';
import type { Fields } from '#core/resources/validation/spec-walk.ts';
import { parameterKey } from '#core/runs/templates/fill-parameters.ts';
import { catchStackOverflow } from '#core/runs/templates/parse-template.ts';
import { problemsOfCall, type TemplateCall } from '#core/runs/templates/resolve-template.ts';
import { unresolvedTemplateOf } from '#core/resources/templates/template-reference.ts';
import { fillRunTimes, timeNamesText, type RunTimes } from './run-times.ts';
import { readTimetable, type Timetable } from './timetable.ts';

/** Placeholder times for validating a spec without a real run. */
export const sampleTimes: RunTimes = {
  time: '2027-01-02T00:00:00Z',
  previousTime: '2027-01-01T00:00:00Z',
  lastSuccessTime: '2027-01-01T00:00:00Z',
};

export interface ValidatedSchedule {
  /** Absent if the timing is invalid. */
  readonly timetable?: Timetable;
  /** The problems that the API server cannot detect. A referenced template is not checked. */
  readonly problems: readonly SpecProblem[];
}

export function validateSchedule(spec: CronWorkflowSpec): ValidatedSchedule {
  const timetable = readTimetable(spec);
  const problems = [...problemsOfRun(spec), ...problemsOfBackfill(spec)];
  return timetable.ok ? { timetable: timetable.value, problems } : { problems: [...timetable.error, ...problems] };
}

function problemsOfBackfill({ backfill }: CronWorkflowSpec): readonly SpecProblem[] {
  if (backfill === undefined) return [];
  const issues = cronWorkflowSpecSchema.shape.backfill.safeParse(backfill).error?.issues ?? [];
  if (issues.length > 0)
    return issues.map(({ path, message }) => ({ path: `spec.backfill.${path.join('.')}`, message }));
  const { from, to } = backfill;
  if (msOf(from) < 0) return [{ path: 'spec.backfill.from', message: `must not be before 1970; it is "${from}"` }];
  return msOf(from) > msOf(to)
    ? [{ path: 'spec.backfill.to', message: `must not be before backfill.from; it is "${to}"` }]
    : [];
}

function problemsOfRun({ workflow }: CronWorkflowSpec): readonly SpecProblem[] {
  const filled = withRunTimes(workflow, sampleTimes);
  if (!filled.ok) return underWorkflowPath(filled.error);
  if (filled.value['celeryCanvas'] !== undefined)
    return [
      {
        path: 'spec.workflow.celeryCanvas',
        message: 'contains the task ids of a single run, so it cannot be scheduled; remove it',
      },
    ];
  if (unresolvedTemplateOf(filled.value) !== undefined)
    return underWorkflowPath(problemsOfCall(filled.value as TemplateCall));
  const message = 'contains {"$parameter": …}, which is only allowed in a WorkflowTemplate; replace it with the value';
  const parsed = catchStackOverflow(() =>
    stringifyJson(filled.value).includes(`"${parameterKey}":`)
      ? fail([{ path: 'spec', message }])
      : parseOutline(filled.value),
  );
  return parsed.ok ? [] : underWorkflowPath(parsed.error);
}

/** Rewrites the paths of problems in a Workflow's spec to their paths in a CronWorkflow, under `spec.workflow`. */
export function underWorkflowPath(problems: readonly SpecProblem[]): readonly SpecProblem[] {
  return problems.map(({ path, message }) => ({ path: path.replace(/^spec/, 'spec.workflow'), message }));
}

/** Returns the spec of one run: `workflow` with a time in place of each `{$schedule: …}`. */
export function withRunTimes(workflow: Fields, times: RunTimes): Result<Fields, readonly SpecProblem[]> {
  return catchStackOverflow(() => {
    const filled = fillRunTimes(workflow, times);
    const message = `contains an invalid {"$schedule": …}: its value must be ${timeNamesText}, and the object must have no other key`;
    return filled !== undefined ? ok(filled) : fail([{ path: 'spec', message }]);
  });
}
