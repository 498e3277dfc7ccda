// Looks up a past run for the commands of `kubectl arpeggio`, when no Workflow or CanvasRun has the name.
import type { PastWorkflow } from '#core/queues/contents/show-past-workflow.ts';
import { dataApiGroup, dataApiVersion } from '#core/resources/queue-contents/data-api-group.ts';
import { isKubeError } from '#io/kube/kube-error.ts';
import type { KubeObject } from '#io/kube/object.ts';
import { collectionPath, type Resource } from '#io/kube/resource.ts';
import { readObject } from '#io/kube/verbs.ts';
import { runNumberIn, workflowNameOf } from '#io/worker-driven-runs/run-names.ts';
import { Unusable } from '../../exit-code.ts';
import { formatCommandError } from '../format-error.ts';
import type { Invocation } from '../invocation.ts';

export type PastRun = PastWorkflow & KubeObject;

export const pastWorkflows: Resource = {
  group: dataApiGroup,
  version: dataApiVersion,
  plural: 'pastworkflows',
  kind: 'PastWorkflow',
  keepsNumberText: true,
};

/** Thrown for a name that only a past run has. Commands that work on past runs catch it. */
export class OnlyPastRun extends Unusable {
  readonly run: PastRun;

  constructor(run: PastRun) {
    const { name, namespace } = run.metadata;
    super(
      `${name} is a past run, which ended as ${run.state} at ${run.finishedAt}; only get, result, why and resubmit ` +
        `work on it: kubectl arpeggio get ${name} -n ${namespace}`,
    );
    this.run = run;
  }
}

/** For the `catch` of a lookup. Rethrows any other error. */
export function pastRunOf(error: unknown): PastRun {
  if (error instanceof OnlyPastRun) return error.run;
  throw error;
}

export function isPastRun(run: { readonly kind?: string }): run is PastRun {
  return run.kind === pastWorkflows.kind;
}

/**
 * `word` is the name of a PastWorkflow, that of a Workflow for its latest run, the task id of a sent canvas, or
 * `@latest`. `unknown` is set if the data API could not tell, and says why.
 */
export async function findPastRun(
  { cluster: { client, namespace } }: Invocation,
  word: string,
): Promise<{ readonly run?: PastRun | undefined; readonly unknown?: string | undefined }> {
  // Without the colon, the data API would answer the name of a schedule with that schedule's latest run.
  const read = (name: string) => readObject<PastRun>(client, pastWorkflows, { namespace, name });
  const readLatest = async (selector: { readonly fieldSelector?: string }) => {
    const path = collectionPath(pastWorkflows, namespace);
    const text = await client.call({ method: 'GET', path, query: { limit: 1, ...selector } });
    const [last] = (JSON.parse(text) as { readonly items: readonly PastRun[] }).items;
    return last && read(last.metadata.name);
  };
  // The names of the later runs of a reused id begin with that of its first.
  const readByTaskId = async () => {
    const first = await read(`${workflowNameOf(word)}:`);
    const last = first && (await readLatest({ fieldSelector: `text=${workflowNameOf(word)}` }));
    return last !== undefined && runNumberIn(last.workflow, word) !== undefined ? last : first;
  };
  try {
    if (word === '@latest') return { run: await readLatest({}) };
    if (word.includes(':')) return { run: await read(word) };
    return { run: (await read(`${word}:`)) ?? (await readByTaskId()) };
  } catch (error) {
    if (!isKubeError(error) || error.status === undefined) throw error;
    if (isKubeError(error, 'NotFound')) return {};
    return { unknown: isKubeError(error, 'Forbidden') ? 'you may not get pastworkflows' : formatCommandError(error) };
  }
}
