// Part of `arpeggio check`: validates a CronWorkflow, including the Workflow that it would create, and formats its next
// run times.
import { withoutEmptyKeys } from '#core/resources/validation/empty-keys.ts';
import type { CronWorkflowSpec } from '#core/resources/schedules/cron-workflow.ts';
import { cronFields } from '#core/runs/schedules/cron-expression.ts';
import { validateSchedule, sampleTimes, withRunTimes } from '#core/runs/schedules/validate-schedule.ts';
import { timingText, zonedText } from '#core/runs/schedules/time-text.ts';
import { timesIn, type Timetable } from '#core/runs/schedules/timetable.ts';
import { findingOf, type Finding } from '../manifest/finding.ts';
import { fieldsOf, titleOf, type Manifest } from '../manifest/manifest.ts';
import { findNode } from '../manifest/yaml-node.ts';
import { checkSchema } from './check-schema.ts';

export interface CheckedSchedule {
  readonly manifest: Manifest;
  readonly spec: CronWorkflowSpec;
  readonly timetable: Timetable;
}

const shownTimes = 5;

/** Checks a CronWorkflow. `checkRun` is called with a sample of the Workflow that the schedule would create. */
export function checkSchedule(
  manifest: Manifest,
  checkRun: (workflow: Manifest) => readonly Finding[],
): { readonly findings: readonly Finding[]; readonly schedule?: CheckedSchedule } {
  const findings = checkSchema(manifest, 'CronWorkflow');
  const spec = withoutEmptyKeys(fieldsOf(manifest.value)['spec'] ?? undefined) as CronWorkflowSpec | undefined;
  if (spec === undefined || findings.length > 0) return { findings };
  const { timetable, problems } = validateSchedule(spec);
  const run = withRunTimes(spec.workflow, sampleTimes);
  if (timetable === undefined || problems.length > 0 || !run.ok)
    return { findings: problems.map(({ path, message }) => findingOf(manifest, path, { severity: 'error', message })) };
  const runFindings = checkRun(asWorkflow(manifest, run.value)).map((finding) =>
    finding.path === undefined ? finding : { ...finding, path: finding.path.replace(/^spec/, 'spec.workflow') },
  );
  return { findings: [...checkCronSteps(manifest, spec), ...runFindings], schedule: { manifest, spec, timetable } };
}

/**
 * Warns about a cron step that exceeds the range of its field. Users write a step of 90 minutes to mean an interval,
 * but in cron it runs every hour.
 */
function checkCronSteps(manifest: Manifest, { cron = [] }: CronWorkflowSpec): readonly Finding[] {
  return cron.flatMap((line, at) => {
    const texts = line.trim().split(/\s+/);
    return Object.values(cronFields).flatMap(({ name, min, max }, position) => {
      const step = Number(/\/(\d+)/.exec(texts[position] ?? '')?.[1] ?? 1);
      if (step <= max - min + 1) return [];
      const message =
        `the cron step ${step} exceeds the range of the ${name} field, so only the first value matches; for a ` +
        'fixed interval, use spec.every';
      return [findingOf(manifest, `spec.cron[${at}]`, { severity: 'warning', message })];
    });
  });
}

/** Builds a Workflow manifest whose spec has the file position of `spec.workflow`, so that findings point there. */
function asWorkflow(manifest: Manifest, spec: object): Manifest {
  const { node, start } = findNode(manifest.root, ['spec', 'workflow']);
  const entries = new Map([['spec', { keyStart: start, node }]]);
  return { ...manifest, kind: 'Workflow', root: { kind: 'Mapping', start, size: node.size, entries }, value: { spec } };
}

/** Formats the rule of a schedule and its next run times, in its time zone. */
export function formatNextTimes({ manifest, spec, timetable }: CheckedSchedule, nowMs: number): string {
  const times = timesIn(timetable, { afterMs: nowMs, throughMs: Infinity, maxCount: shownTimes }).map((ms) => {
    const weekday = new Date(ms + timetable.zone.offsetMsAt(ms)).toUTCString().slice(0, 3);
    return `  ${weekday} ${zonedText(ms, timetable.zone)}`;
  });
  const rule = [
    timingText(spec),
    ...(spec.cron === undefined ? [] : [spec.timeZone ?? 'UTC']),
    ...(spec.jitter === undefined ? [] : [`with up to ${spec.jitter} of jitter`]),
    ...(spec.suspend === true ? ['suspended'] : []),
  ];
  const lines = times.length === 0 ? ['  never: all of its times are skipped by daylight saving time changes'] : times;
  return [`${titleOf(manifest)}: ${rule.join(', ')}`, ...lines, ''].join('\n');
}
