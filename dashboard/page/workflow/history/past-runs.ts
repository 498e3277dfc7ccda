// Reads the history of ended runs from the data API: the list for the Past runs page, and the earlier runs with which a
// run's durations are compared.
import { hasStepsOf, mayHaveSameSteps } from '#core/runs/history/typical-durations.ts';
import type { PastWorkflowFields } from '#core/resources/queue-contents/past-workflow.ts';
import { mapReadResult, readResultOf } from '#core/base/read-result.ts';
import { readAcrossNamespaces, mapSettled, type List } from '../../connection/fan-out.ts';
import { asProblem } from '../../connection/problem.ts';
import { dataPath, readJson, readList } from '../../connection/request.ts';
import type { Read } from '../../connection/use-remote.ts';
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
const MAX_COMPARED_RUNS = 10;
const MAX_CANDIDATE_RUNS = 100;

/** The past runs in these namespaces that match the selector, most recently ended first. */
export async function readPastRuns(
  namespaces: readonly string[],
  fieldSelector: string,
  signal: AbortSignal,
): Promise<Read<List<PastRun>>> {
  const query = { fieldSelector, limit: MAX_PAST_RUNS, atLeast: 1 };
  return mapReadResult(
    await readAcrossNamespaces(namespaces, (namespace) =>
      readList<PastRun>(dataPath('pastworkflows', namespace), signal, query),
    ),
    ({ items, cutShort }) => ({ items: items.toSorted((a, b) => (a.finishedAt < b.finishedAt ? 1 : -1)), cutShort }),
  );
}

/** The latest runs that succeeded with the same steps before this one ended, each with its step durations. */
export async function readEarlierRuns(run: PastRun, signal: AbortSignal): Promise<Read<readonly PastRun[]>> {
  const { namespace, uid } = run.metadata;
  const fieldSelector = earlierRunsSelectorOf(run.tasks, run.finishedAt);
  const query = { fieldSelector, limit: MAX_CANDIDATE_RUNS, atLeast: 0 };
  const { items, warnings } = await readList<PastRun>(dataPath('pastworkflows', namespace), signal, query);
  const similar = items.filter((other) => other.metadata.uid !== uid && mayHaveSameSteps(run, other));
  const names = similar.slice(0, MAX_COMPARED_RUNS).map(({ metadata }) => metadata.name);
  const detailed = await mapSettled(names, (name) =>
    readJson<PastRun>(dataPath('pastworkflows', namespace, name), signal),
  );
  const runs = detailed.flatMap((each) =>
    each.status === 'fulfilled' && hasStepsOf(run, each.value) ? [each.value] : [],
  );
  const errors = detailed.flatMap((each) => (each.status === 'rejected' ? [asProblem(each.reason).message] : []));
  return readResultOf(runs, [...warnings, ...errors]);
}
