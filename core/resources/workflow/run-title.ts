// How a run is presented to people: by the title that its sender gave it, or by its shape, rather than by a generated
// name. The plugin, the dashboard and the data API all use these rules.
import { defined } from '#core/base/defined.ts';
import { limits } from '#core/base/limits.ts';
import { plainLine } from '#core/base/plain-text.ts';
import { functionNameOf } from '#core/base/task-name.ts';
import { shorten } from '#core/base/truncate.ts';
import type { WorkflowStatus } from './workflow-status.ts';

export const titleAnnotation = 'arpeggio.dev/title';

/**
 * The header of `arpeggio.run` in which a client sends the title. Unlike an argument, it is ignored by an older
 * operator, and lets workers drive the run.
 */
export const titleHeader = 'arpeggio_title';

/** What a run does. */
export interface RunDescription {
  readonly title?: string;
  readonly shape?: string;
  readonly tasks?: readonly string[];
}

/** Returns a title as one line within the length limit, or undefined if it is blank or not a string. */
export function cleanTitle(title: unknown): string | undefined {
  const line = typeof title === 'string' ? plainLine(title.toWellFormed()).trim() : '';
  if (line === '') return undefined;
  return line.length > limits.titleCharacters ? shorten(line, limits.titleCharacters - 1) : line;
}

export function titleAnnotationOf(title: unknown): Readonly<Record<string, string>> {
  const clean = cleanTitle(title);
  return clean === undefined ? {} : { [titleAnnotation]: clean };
}

interface DescribedRun {
  readonly metadata: { readonly name: string; readonly annotations?: Readonly<Record<string, string>> | undefined };
  readonly status?: Pick<WorkflowStatus, 'shape' | 'tasks' | 'steps'> | undefined;
}

/** Describes a Workflow or a CanvasRun. */
export function describeRun({ metadata, status = {} }: DescribedRun): RunDescription {
  const { shape, steps } = status;
  const tasks = status.tasks ?? (Array.isArray(steps) ? steps.map((row?: { task?: string }) => row?.task) : []);
  return describeStoredRun({ title: metadata.annotations?.[titleAnnotation], shape, tasks });
}

/**
 * Validates a description from Redis. A run that an earlier version recorded has no shape, and the order of its tasks
 * is unknown, so they are only listed.
 */
export function describeStoredRun(stored: { title?: unknown; shape?: unknown; tasks?: unknown }): RunDescription {
  const names: readonly unknown[] = Array.isArray(stored.tasks) ? stored.tasks : [];
  const tasks = [...new Set(names.filter((name) => typeof name === 'string'))];
  const shape =
    typeof stored.shape === 'string'
      ? stored.shape
      : shorten(plainLine(tasks.map(functionNameOf).join(', ')), limits.shapeCharacters);
  return defined({
    title: cleanTitle(stored.title),
    shape: shape === '' ? undefined : shape,
    tasks: tasks.length === 0 ? undefined : tasks,
  });
}

/** A name that was generated from the id of a sent canvas says nothing about the run. A reused id adds a number. */
const generatedName = /^(canvas-[\da-f]{8})(?:(?:-[\da-f]{4}){3}-[\da-f]{12}|[\da-f]{32})(-\d+)?$/;

/** The text that identifies a run to a person. Undefined if its name does that. */
export function headingOf(name: string, { title, shape }: RunDescription): string | undefined {
  return title ?? (generatedName.test(name) ? shape : undefined);
}

/** Cuts a generated name after the first group of digits. That and the number of a later run tell runs apart. */
export function shortRunName(name: string): string {
  return name.replace(generatedName, '$1$2');
}

/** The texts of a description that a search matches. */
export function searchTermsOf({ title = '', shape = '', tasks = [] }: RunDescription): readonly string[] {
  return [title, shape, ...tasks];
}
