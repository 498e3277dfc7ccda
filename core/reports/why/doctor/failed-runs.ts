// Adds the runs that failed in the last day to the findings that `kubectl arpeggio doctor` and the dashboard show. Runs
// that failed in the same way are merged into one finding.
import type { WorkflowReason } from '#core/resources/reasons.ts';
import { scheduleLabel } from '#core/runs/schedules/scheduled-run.ts';
import { troubleOf } from './root-cause.ts';
import type { Finding, Subject } from './troubles.ts';
import { failingRoot } from '../why-schedule.ts';
import type { Why } from '../why.ts';

/** What the diagnosis needs to know about a run, which may also be live or have succeeded. */
export interface RunOutcome {
  readonly name: string;
  readonly state: string;
  readonly why: Why;
  /** When the run ended, or else when it was created. */
  readonly atMs: number;
  /** Each as `key=value`. */
  readonly labels: readonly string[];
}

/** How long a failure is reported. */
const recentMs = 24 * 3_600_000;

const failedStates: ReadonlySet<string> = new Set<WorkflowReason>([
  'Failed',
  'DeadlineExceeded',
  'ReleaseFailed',
  'DataLost',
  'Invalid',
  'SpecChanged',
  'Restored',
]);

export function hasFailed({ state }: { readonly state: string }): boolean {
  return failedStates.has(state);
}

/**
 * Adds the recently failed runs, latest first. The runs of a failing schedule are attached to that schedule's finding.
 */
export function withFailedRuns(
  found: readonly Finding[],
  runs: readonly RunOutcome[],
  nowMs: number,
): readonly Finding[] {
  const failed = runs.filter((run) => hasFailed(run) && run.atMs > nowMs - recentMs).sort((a, b) => b.atMs - a.atMs);
  const roots = new Set(found.map(({ root }) => root));
  const byRootCause = Map.groupBy(failed, ({ labels, state, why }) => {
    const ofSchedule = failingRoot(labels.find((label) => label.startsWith(`${scheduleLabel}=`))?.split('=')[1] ?? '');
    return roots.has(ofSchedule) ? ofSchedule : `${state} ${why.sentence}`;
  });
  const runFindings = [...byRootCause].flatMap(([root, [first, ...others]]): Finding[] =>
    first === undefined || roots.has(root)
      ? []
      : [{ ...troubleOf(first.why, root), level: 'Warning', ...subjectOf(first), sufferers: others.map(subjectOf) }],
  );
  return [
    ...found.map((each) => ({
      ...each,
      sufferers: [...each.sufferers, ...(byRootCause.get(each.root) ?? []).map(subjectOf)],
    })),
    ...runFindings,
  ];
}

function subjectOf({ name }: RunOutcome): Subject {
  return { kind: 'Workflow', name };
}
