// Reads the history of ended runs from the data API: the list for the Past runs page, and the earlier runs with which a
// run's durations are compared.
import { hasStepsOf, mayHaveSameSteps } from '#core/history/typical-durations.ts';
import type { PastWorkflowFields } from '#core/resources/queue-contents/past-workflow.ts';
import { readAcrossNamespaces } from '../../connection/fan-out.ts';
import { dataPath, readJson, readPage, type ItemPage } from '../../connection/request.ts';
import { earlierRunsSelectorOf } from './past-run-selectors.ts';

/** An ended run, as the data API lists it. */
export type PastRun = PastWorkflowFields & {
  readonly metadata: { readonly name: string; readonly namespace: string; readonly uid: string };
};

/** Maximum number of runs that are read from each namespace. */
const MAX_PAST_RUNS = 2_000;

/**
 * The maximum number of earlier runs that a run is compared with, and of the candidates with the same tasks from which
 * they are picked.
 */
const [MAX_COMPARED_RUNS, MAX_CANDIDATE_RUNS] = [10, 100];

/**
 * The past runs in these namespaces that match the selector, most recently ended first. Rejects only if no namespace
 * can be read.
 */
export async function readPastRuns(
  namespaces: readonly string[],
  fieldSelector: string,
  signal: AbortSignal,
): Promise<{ readonly runs: readonly PastRun[]; readonly mayGoOn: boolean }> {
  const query = { fieldSelector, limit: String(MAX_PAST_RUNS) };
  const pages = await readAcrossNamespaces(namespaces, async (namespace) => {
    let page = await readRuns(namespace, query, signal);
    // The data API ends a page after a time limit, even if it has found nothing yet.
    while (page.items.length === 0 && page.next !== '')
      page = await readRuns(namespace, { ...query, continue: page.next }, signal);
    return [page];
  });
  return {
    runs: pages.flatMap(({ items }) => items).sort((a, b) => (a.finishedAt < b.finishedAt ? 1 : -1)),
    mayGoOn: pages.some(({ next }) => next !== ''),
  };
}

/** The latest runs that succeeded with the same steps before this one ended, each with its step durations. */
export async function readEarlierRuns(run: PastRun, signal: AbortSignal): Promise<readonly PastRun[]> {
  const { namespace, uid } = run.metadata;
  const fieldSelector = earlierRunsSelectorOf(run.tasks, run.finishedAt);
  const { items } = await readRuns(namespace, { fieldSelector, limit: String(MAX_CANDIDATE_RUNS) }, signal);
  const similar = items.filter((other) => other.metadata.uid !== uid && mayHaveSameSteps(run, other));
  const names = similar.slice(0, MAX_COMPARED_RUNS).map(({ metadata }) => metadata.name);
  const detailed = await readAcrossNamespaces(names, async (name) => [
    await readJson<PastRun>(dataPath('pastworkflows', namespace, name), signal),
  ]);
  return detailed.filter((other) => hasStepsOf(run, other));
}

function readRuns(namespace: string, query: Record<string, string>, signal: AbortSignal): Promise<ItemPage<PastRun>> {
  return readPage(`${dataPath('pastworkflows', namespace)}?${new URLSearchParams(query).toString()}`, signal);
}
