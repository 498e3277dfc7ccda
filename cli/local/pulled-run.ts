// Writes and parses the file that `kubectl arpeggio pull` saves: a Workflow from a cluster with the results of its
// succeeded tasks. `arpeggio run --from` continues the run locally from that file.
import { parseKeepingNumbers, stringifyKeepingNumbers } from '#core/base/python-json.ts';
import { jsonIn } from '#core/base/json-fields.ts';
import { stringifyJson, type JsonText } from '#core/base/json-text.ts';
import { Unusable } from '../exit-code.ts';
import { fieldsOf, type SourceFile } from '../manifest/manifest.ts';

/** The result of one task that ran on a cluster. */
export interface PulledResult {
  /** The index of the step, as encoded in task ids. */
  readonly step: number;
  /** The member index for a step within a map, otherwise 0. */
  readonly member: number;
  /** The path of the step in the spec, which helps people who read the file. */
  readonly path: string;
  readonly task: string;
  readonly result: unknown;
}

/** The contents of the file. */
export interface PulledRun {
  readonly workflow: object;
  readonly results: readonly PulledResult[];
}

export function serializePulledRun(run: PulledRun): string {
  const results = run.results.map((result) => `    ${stringifyKeepingNumbers(result)}`);
  return `{\n  "workflow": ${stringifyJson(run.workflow)},\n  "results": [\n${results.join(',\n')}\n  ]\n}\n`;
}

export interface ParsedPulledRun {
  /** Only the Workflow, as a manifest file. */
  readonly source: SourceFile;
  /** The JSON of each result, keyed by `stepMemberKey`. */
  readonly results: ReadonlyMap<string, JsonText>;
}

/** Parses a pulled run. Throws `Unusable` for a file that `pull` did not write. */
export function parsePulledRun({ name, text }: SourceFile): ParsedPulledRun {
  const { workflow, results } = fieldsOf(jsonIn(text, parseKeepingNumbers));
  if (typeof workflow !== 'object' || workflow === null || !Array.isArray(results))
    throw new Unusable(`${name} is not a saved run: --from expects a file written by kubectl arpeggio pull NAME`);
  const replayable = (results as readonly PulledResult[])
    .filter(({ path }) => !runsEveryRound(path))
    .map(({ step, member, result }) => [stepMemberKey({ step, member }), stringifyKeepingNumbers(result)] as const);
  const { spec, ...others } = workflow as { readonly spec?: unknown };
  const source = { name, text: stringifyJson({ ...others, spec: withoutTimers(spec) }) };
  return { source, results: new Map(replayable) };
}

/**
 * `linkError` and `finally` handlers run at the end of every round, even if they succeeded in the previous one, so
 * their results are not replayed.
 */
function runsEveryRound(path: string): boolean {
  return /\.(?:linkError|finally)\b/.test(path);
}

export function stepMemberKey({ step, member }: Pick<PulledResult, 'step' | 'member'>): string {
  return `${step}/${member}`;
}

/** The keys under which an element contains other elements. All other keys hold user values. */
const elementKeys: ReadonlySet<string> = new Set(
  ['chain', 'group', 'chord', 'header', 'body', 'map', 'each', 'link', 'linkError', 'finally'], //
);

/**
 * Removes `countdown` and `eta` from all elements, so that a user who is debugging does not wait again for delays that
 * have passed on the cluster.
 */
function withoutTimers(element: unknown): unknown {
  if (Array.isArray(element)) return element.map(withoutTimers);
  const entries = Object.entries(fieldsOf(element)).filter(([key]) => key !== 'countdown' && key !== 'eta');
  return Object.fromEntries(entries.map(([key, value]) => [key, elementKeys.has(key) ? withoutTimers(value) : value]));
}
