// Implements `arpeggio check --app`: verifies that the tasks that manifests name exist in the user's Celery app, accept
// the arguments that they would get, and are routed to the expected queues.
import type { Finding } from '../manifest/finding.ts';
import type { AppInspection, CallToCheck } from './inspect-app.ts';
import { callShapesOf } from './call-shapes.ts';
import type { CheckResult } from './check-manifests.ts';
import { formatTaskNames, nearestTask } from './check-tasks.ts';
import { checkUniqueRoutes, checkUniqueTasks } from './check-unique.ts';
import { signatureMismatchFinding } from './signature-mismatch.ts';
import { StepQueues } from './step-queues.ts';
import { manifestSteps, type ManifestStep } from './manifest-steps.ts';

export interface CheckAppOptions {
  /** Imports the app, and runs none of its tasks. */
  readonly inspect: (calls: readonly CallToCheck[]) => Promise<AppInspection>;
  /** The names of the tasks that TypeScript modules export. */
  readonly others: ReadonlySet<string>;
}

/**
 * Checks the steps of valid objects, and the `unique` tasks of TaskQueues, against a Celery app: names, signatures and
 * queues.
 */
export async function checkApp(
  checked: CheckResult,
  { inspect, others }: CheckAppOptions,
): Promise<readonly Finding[]> {
  const steps = manifestSteps(checked);
  const calls = steps
    // The spec of a sent canvas is only for display. What runs is Celery's JSON in `celeryCanvas`.
    .filter(({ spec, step }) => spec.celeryCanvas === undefined && !others.has(step.task))
    .flatMap((written) => callShapesOf(written).map((shape) => ({ written, shape })));
  const inspection = await inspect(calls.map(({ written, shape }) => ({ task: written.step.task, ...shape })));
  const routes = new Map(Object.entries(inspection.tasks));
  const queues = new StepQueues(checked);
  const known = new Set([...routes.keys(), ...others]);
  const isKnown = ({ step }: ManifestStep): boolean => known.has(step.task);
  const names = new Set([...known].filter((name) => !name.startsWith('celery.')));
  const appQueues = new Set(steps.filter(isKnown).map((written) => queues.nameOf(written)));
  const isInOtherQueue = (written: ManifestStep): boolean =>
    appQueues.size > 0 && !appQueues.has(queues.nameOf(written));
  return [
    ...steps
      .filter((written) => !isKnown(written))
      .map((written) => unknownTaskFinding(written, names, isInOtherQueue(written))),
    ...calls.flatMap(({ written, shape }, index) => {
      const mismatch = inspection.misfits[index] ?? undefined;
      return mismatch === undefined ? [] : [signatureMismatchFinding(written, shape, mismatch)];
    }),
    ...steps.flatMap((written) => queues.findingsOf(written, routes.get(written.step.task))),
    ...checkUniqueTasks(checked.queues, { known, severity: 'error', missing: 'the app has no such task' }),
    ...checkUniqueRoutes(checked.queues, routes),
  ];
}

/**
 * Reports an unknown task. It is only a warning if no known task uses its queue, because it may belong to another app,
 * unless its name looks like a typo.
 */
function unknownTaskFinding(
  { step, finding }: ManifestStep,
  names: ReadonlySet<string>,
  isInOtherQueue: boolean,
): Finding {
  const near = nearestTask(step.task, [...names]);
  const makeFinding = (severity: Finding['severity'], advice: string): Finding =>
    finding({ severity, message: `the app has no such task; ${advice}` }, '.task');
  if (near !== undefined) return makeFinding('error', `did you mean ${near}?`);
  if (isInOtherQueue)
    return makeFinding('warning', 'this is fine only if the workers of another app consume its queue');
  return makeFinding(
    'error',
    `its tasks are: ${formatTaskNames(names)}; to load more, add their modules to the app's include setting`,
  );
}
