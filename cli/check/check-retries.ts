// Part of `arpeggio check`: warns about exception classes in `retry.for` whose subclasses would not be retried, because
// a Celery worker reports only the name of an exception's class, not its base classes.
import { payloadKeys } from '#core/resources/validation/empty-keys.ts';
import { isKnownClass } from '#core/celery/results/exception-classes.ts';
import { failureTypes } from '#core/resources/reasons.ts';
import type { WorkflowSpec } from '#core/resources/workflow/workflow.ts';
import { findingOf, type Finding } from '../manifest/finding.ts';
import type { Manifest } from '../manifest/manifest.ts';
import type { KnownTasks } from './check-tasks.ts';

interface NamedException {
  readonly path: string;
  readonly task: string;
  readonly name: string;
}

/** Skips the tasks in `tasks`, which run on Arpeggio's Node workers, and classes whose hierarchy is known. */
export function checkRetries(
  manifest: Manifest,
  spec: WorkflowSpec,
  tasks: KnownTasks | undefined,
): readonly Finding[] {
  return exceptionsIn(spec, 'spec')
    .filter(
      ({ task, name }) => tasks?.known.has(task) !== true && !isKnownClass(name) && !Object.hasOwn(failureTypes, name),
    )
    .map(({ path, task, name }) =>
      findingOf(manifest, path, {
        severity: 'warning',
        message:
          `a Celery worker reports only the name of an exception's class, not its base classes: if ${task} runs ` +
          `on a Celery worker, also list the subclasses of ${name}`,
      }),
    );
}

function exceptionsIn(value: unknown, path: string): readonly NamedException[] {
  if (Array.isArray(value)) return value.flatMap((each, index) => exceptionsIn(each, `${path}[${index}]`));
  if (typeof value !== 'object' || value === null) return [];
  const { task, retry } = value as { readonly task?: string; readonly retry?: { readonly for?: readonly string[] } };
  const listed = (task === undefined ? undefined : retry?.for) ?? [];
  return [
    ...listed.map((name, index) => ({ path: `${path}.retry.for[${index}]`, task: task ?? '', name })),
    ...Object.entries(value)
      .filter(([key]) => !payloadKeys.has(key))
      .flatMap(([key, inner]) => exceptionsIn(inner, `${path}.${key}`)),
  ];
}
