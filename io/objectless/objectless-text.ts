import { parseJson, stringifyJson } from '#core/base/json-text.ts';
import type { ObjectlessRun } from '#core/resources/objectless-run.ts';
import { mutableSpecKeys } from '#core/resources/workflow.ts';

type Fields = Readonly<Record<string, unknown>>;

/** The head of a run has everything that changes, and that lists show. Its spec, with the canvas, is written once. */
export function headText(run: ObjectlessRun): string {
  return stringifyJson(abridged(run));
}

/** The run with only those keys of its spec that may change. */
export function abridged(run: ObjectlessRun): ObjectlessRun {
  const spec: Record<string, unknown> = {};
  for (const key of mutableSpecKeys) if (key in (run.spec as Fields)) spec[key] = (run.spec as Fields)[key];
  return { ...run, spec };
}

export function specText({ spec }: ObjectlessRun): string {
  return stringifyJson(spec);
}

/** Undefined for anything that `headText` has not made. Whoever owns the Redis may have written there. */
export function parseRun(head: string | null | undefined, spec?: string): ObjectlessRun | undefined {
  try {
    const run = parseJson(head ?? '') as ObjectlessRun;
    const { name, namespace, uid } = run.metadata;
    const texts: readonly unknown[] = [name, namespace, uid, run.objectless.connection, ...run.objectless.notes];
    if (!texts.every((text) => typeof text === 'string')) return undefined;
    return { ...run, spec: { ...(parseJson(spec ?? '{}') as Fields), ...(run.spec as Fields) } };
  } catch {
    return undefined;
  }
}
