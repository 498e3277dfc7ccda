// Serializes a CanvasRun (a run without a Workflow object) for its store as two JSON texts: the head, which is
// rewritten on each change, and the spec with the canvas, which is written once.
import { parseJson, stringifyJson } from '#core/base/json-text.ts';
import type { StoredCanvasRun } from '#core/resources/sent-canvases/stored-canvas-run.ts';
import { mutableSpecKeys } from '#core/resources/workflow/workflow.ts';

type Fields = Readonly<Record<string, unknown>>;

/** The head has everything that can change, and everything that lists show. */
export function headText(run: StoredCanvasRun): string {
  return stringifyJson(withMutableSpecOnly(run));
}

/** Returns the run with only the mutable keys of its spec. */
export function withMutableSpecOnly(run: StoredCanvasRun): StoredCanvasRun {
  const spec: Record<string, unknown> = {};
  for (const key of mutableSpecKeys) if (key in (run.spec as Fields)) spec[key] = (run.spec as Fields)[key];
  return { ...run, spec };
}

export function specText({ spec }: StoredCanvasRun): string {
  return stringifyJson(spec);
}

/** Returns undefined for anything that `headText` did not produce, since the owner of the Redis can write anything. */
export function parseCanvasRun(head: string | null | undefined, spec?: string): StoredCanvasRun | undefined {
  try {
    const run = parseJson(head ?? '') as StoredCanvasRun;
    const { name, namespace, uid } = run.metadata;
    const texts: readonly unknown[] = [name, namespace, uid, run.objectless.connection, ...run.objectless.notes];
    if (!texts.every((text) => typeof text === 'string')) return undefined;
    return { ...run, spec: { ...(parseJson(spec ?? '{}') as Fields), ...(run.spec as Fields) } };
  } catch {
    return undefined;
  }
}
