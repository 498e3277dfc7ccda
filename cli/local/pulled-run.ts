import { jsonIn } from '#core/base/json-fields.ts';
import { parseJson, stringifyJson, type JsonText } from '#core/base/json-text.ts';
import { Unusable } from '../exit-code.ts';
import { fieldsOf, type SourceFile } from '../manifest/manifest.ts';

/** A result of a run on a cluster, as `kubectl arpeggio pull` brings it home. */
export interface PulledResult {
  /** The number of the step, as task ids have it. */
  readonly step: number;
  /** Of a step within a map: its member, else 0. */
  readonly member: number;
  /** For readers of the file. */
  readonly path: string;
  readonly task: string;
  readonly result: unknown;
}

/** A file from which `arpeggio run --from` goes on. */
export interface PulledRun {
  readonly workflow: object;
  readonly results: readonly PulledResult[];
}

export function pulledText(run: PulledRun): string {
  const results = run.results.map((result) => `    ${stringifyJson(result)}`);
  return `{\n  "workflow": ${stringifyJson(run.workflow)},\n  "results": [\n${results.join(',\n')}\n  ]\n}\n`;
}

export interface OpenedRun {
  /** The Workflow alone, as a file. */
  readonly source: SourceFile;
  /** The texts of the results, by step and member. */
  readonly results: ReadonlyMap<string, JsonText>;
}

/** Throws `Unusable` for a file that `pull` did not write. */
export function openPulled({ name, text }: SourceFile): OpenedRun {
  const { workflow, results } = fieldsOf(jsonIn(text, parseJson));
  if (typeof workflow !== 'object' || workflow === null || !Array.isArray(results))
    throw new Unusable(`${name} is no pulled run: kubectl arpeggio pull NAME writes one, and --from takes it`);
  const kept = (results as readonly PulledResult[])
    .filter(({ path }) => !isOfEachRound(path))
    .map(({ step, member, result }) => [placeKey({ step, member }), stringifyJson(result)] as const);
  const { spec, ...others } = workflow as { readonly spec?: unknown };
  const source = { name, text: stringifyJson({ ...others, spec: withoutTimers(spec) }) };
  return { source, results: new Map(kept) };
}

/** `linkError` and `finally` are called at the end of each round, also if they have succeeded in the one before. */
function isOfEachRound(path: string): boolean {
  return /\.(?:linkError|finally)\b/.test(path);
}

export function placeKey({ step, member }: Pick<PulledResult, 'step' | 'member'>): string {
  return `${step}/${member}`;
}

/** The keys under which elements stand in elements. All others hold values of users. */
const elementKeys: ReadonlySet<string> = new Set(
  ['chain', 'group', 'chord', 'header', 'body', 'map', 'each', 'link', 'linkError', 'finally'], //
);

/** Nobody who looks for a fault waits for a countdown that has passed on the cluster. */
function withoutTimers(element: unknown): unknown {
  if (Array.isArray(element)) return element.map(withoutTimers);
  const entries = Object.entries(fieldsOf(element)).filter(([key]) => key !== 'countdown' && key !== 'eta');
  return Object.fromEntries(entries.map(([key, value]) => [key, elementKeys.has(key) ? withoutTimers(value) : value]));
}
