// Part of `arpeggio check`: reports task names in a Workflow that the user's task modules do not export, and suggests
// the nearest name.
import { nearestWord } from '#core/base/nearest-word.ts';
import type { WorkflowSpec } from '#core/resources/workflow/workflow.ts';
import { graphOf, type GraphElement } from '#core/runs/canvas/graph-element.ts';
import { findingOf, type Finding, type Severity } from '../manifest/finding.ts';
import type { Manifest } from '../manifest/manifest.ts';

/** The tasks that exist, and how to report a name that is not among them. */
export interface KnownTasks {
  readonly known: ReadonlySet<string>;
  readonly severity: Severity;
  /** The start of the message for an unknown task, such as `no module given by --tasks exports`. */
  readonly missing: string;
  /** More tasks exist than are known, so no name is reported as missing. */
  readonly hasOthers?: true;
}

export const missingFromModules = 'no module given by --tasks exports';

/** Reports the tasks that a Workflow names and that do not exist. */
export function checkTasks(
  manifest: Manifest,
  spec: WorkflowSpec,
  { known, severity, missing, hasOthers }: KnownTasks,
): readonly Finding[] {
  if (hasOthers === true) return [];
  return tasksIn(graphOf(spec))
    .filter(({ task }) => !known.has(task))
    .map(({ path, task }) => {
      const near = nearestTask(task, [...known]);
      const advice = near === undefined ? `the known tasks are: ${formatTaskNames(known)}` : `did you mean ${near}?`;
      return findingOf(manifest, path, {
        severity,
        message: `${missing} this task; ${advice}`,
      });
    });
}

/**
 * Finds the most similar task name. Celery prefixes a task's name with its module, which users often omit or get wrong.
 */
export function nearestTask(task: string, known: readonly string[]): string | undefined {
  const shortName = (name: string): string => name.slice(name.lastIndexOf('.') + 1);
  const near = nearestWord(shortName(task), known.map(shortName));
  const alike = known.filter((name) => shortName(name) === near);
  return nearestWord(task, known) ?? alike.find((name) => name.endsWith(`.${task}`)) ?? alike[0];
}

function tasksIn(element: GraphElement): readonly { readonly path: string; readonly task: string }[] {
  const below = element.children.flatMap(tasksIn);
  if (element.kind === 'task') return [{ path: `${element.path}.task`, task: element.label }, ...below];
  if (element.kind !== 'map' || element.label === 'map') return below;
  return [{ path: `${element.path}.map.task`, task: element.label.slice('map '.length) }, ...below];
}

const maxNamesShown = 12;

export function formatTaskNames(known: ReadonlySet<string>): string {
  const names = [...known].sort();
  if (names.length === 0) return 'none';
  const hidden = names.length - maxNamesShown;
  return names.slice(0, maxNamesShown).join(', ') + (hidden > 0 ? ` and ${hidden} more` : '');
}
