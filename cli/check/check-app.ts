// Implements `arpeggio check --app`: verifies that the tasks that manifests name exist in the user's Celery app, accept
// the arguments that they would get, and are routed to the expected queues.
import type { Finding } from '../manifest/finding.ts';
import type { AppAnswer, AskedCall } from './app-answer.ts';
import { callShapesOf } from './call-shapes.ts';
import type { Checked } from './check-manifests.ts';
import { namesText, nearestTask } from './check-tasks.ts';
import { checkUniqueRoutes, checkUniqueTasks } from './check-unique.ts';
import { misfitFinding } from './misfit-finding.ts';
import { StepQueues } from './step-queues.ts';
import { writtenSteps, type WrittenStep } from './written-steps.ts';

export interface CheckedApp {
  /** Imports the app, and runs none of its tasks. */
  readonly ask: (calls: readonly AskedCall[]) => Promise<AppAnswer>;
  /** The names of the tasks that TypeScript modules export. */
  readonly others: ReadonlySet<string>;
}

/**
 * Checks the steps of valid objects, and the `unique` tasks of TaskQueues, against a Celery app: names, signatures and
 * queues.
 */
export async function checkApp(checked: Checked, { ask, others }: CheckedApp): Promise<readonly Finding[]> {
  const steps = writtenSteps(checked);
  const calls = steps
    // The spec of a sent canvas is only for display. What runs is Celery's JSON in `celeryCanvas`.
    .filter(({ spec, step }) => spec.celeryCanvas === undefined && !others.has(step.task))
    .flatMap((written) => callShapesOf(written).map((shape) => ({ written, shape })));
  const answer = await ask(calls.map(({ written, shape }) => ({ task: written.step.task, ...shape })));
  const routes = new Map(Object.entries(answer.tasks));
  const queues = new StepQueues(checked);
  const known = new Set([...routes.keys(), ...others]);
  const isKnown = ({ step }: WrittenStep): boolean => known.has(step.task);
  const names = new Set([...known].filter((name) => !name.startsWith('celery.')));
  const usual = new Set(steps.filter(isKnown).map((written) => queues.nameOf(written)));
  const isApart = (written: WrittenStep): boolean => usual.size > 0 && !usual.has(queues.nameOf(written));
  return [
    ...steps.filter((written) => !isKnown(written)).map((written) => missing(written, names, isApart(written))),
    ...calls.flatMap(({ written, shape }, index) => {
      const misfit = answer.misfits[index] ?? undefined;
      return misfit === undefined ? [] : [misfitFinding(written, shape, misfit)];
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
function missing({ step, finding }: WrittenStep, names: ReadonlySet<string>, isApart: boolean): Finding {
  const near = nearestTask(step.task, [...names]);
  const said = (severity: Finding['severity'], wayOut: string): Finding =>
    finding({ severity, message: `the app has no such task; ${wayOut}` }, '.task');
  if (near !== undefined) return said('error', `did you mean ${near}?`);
  if (isApart) return said('warning', 'other workers must have it, in its own queue');
  return said('error', `it has ${namesText(names)}, and include in its settings imports further modules`);
}
