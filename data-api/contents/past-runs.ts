// Reads the history of ended runs for the data API. It merges the sorted lists of all history stores, in Redis and
// PostgreSQL, into one stream without duplicates, latest first.
import { errorText } from '#core/base/error-text.ts';
import type { PastDetails } from '#core/runs/history/past-run.ts';
import { parsePastWorkflowName, showPastWorkflow } from '#core/queues/contents/show-past-workflow.ts';
import { latestFirst, type PastRunKey, type RunHint, type StoredSummary } from '#io/history/history-store.ts';
import { ApiFailure } from '../serving/api-failure.ts';
import { historyLocationsOf, type HistoryDeps, type NamespaceHistoryStore } from './history-stores.ts';
import type { ObjectRef } from './served-resource.ts';

/** An ended run, and the store that has it. */
export interface PastRun extends StoredSummary {
  readonly location: NamespaceHistoryStore;
}

/**
 * The limits on how many runs are read from a store per request. A list across all namespaces starts with a page from
 * each store, so with many stores each page is smaller, to keep the total within the last limit.
 */
const MAX_BATCH_SIZE = 500;
const MIN_BATCH_SIZE = 10;
const MAX_TOTAL_BATCH_SIZE = 10_000;

/** Which ended runs are read. */
interface PastRunRange {
  /** Undefined for all namespaces. */
  readonly namespace: string | undefined;
  /** The run after which to begin. */
  readonly last?: PastRunKey | undefined;
  readonly hint: RunHint;
}

/**
 * Yields the ended runs of a namespace, or of all namespaces. Skips stores that cannot be read, and adds a warning for
 * each.
 */
export async function* pastRuns(
  history: HistoryDeps,
  { namespace, ...range }: PastRunRange,
  warnings: string[],
): AsyncGenerator<PastRun> {
  const locations = await historyLocationsOf(history, namespace, warnings);
  const batchSize = Math.max(
    MIN_BATCH_SIZE,
    Math.min(MAX_BATCH_SIZE, Math.floor(MAX_TOTAL_BATCH_SIZE / locations.length)),
  );
  const streams = locations.map((location) => runsOf(location, { ...range, batchSize }, warnings));
  const heads = await Promise.all(streams.map((stream) => stream.next()));
  let before: string | undefined;
  for (;;) {
    let next: { readonly run: PastRun; readonly at: number } | undefined;
    for (const [at, { done, value: run }] of heads.entries())
      if (done !== true && (next === undefined || latestFirst(run, next.run) < 0)) next = { run, at };
    if (next === undefined) return;
    heads[next.at] = await (streams[next.at] as AsyncGenerator<PastRun, undefined>).next();
    // PostgreSQL has copies of what is in Redis.
    if (next.run.uid !== before) yield next.run;
    before = next.run.uid;
  }
}

async function* runsOf(
  location: NamespaceHistoryStore,
  { last: after, hint, batchSize }: Omit<PastRunRange, 'namespace'> & { readonly batchSize: number },
  warnings: string[],
): AsyncGenerator<PastRun, undefined> {
  let last = after;
  try {
    for (;;) {
      const page = await location.store.pageAfter(last, batchSize, hint);
      if (page.length === 0) return undefined;
      for (const run of page) yield { ...run, location };
      last = page.at(-1);
    }
  } catch (error) {
    const where = location.connection === undefined ? 'PostgreSQL' : `connection ${location.connection}`;
    warnings.push(`past runs in ${where} cannot be read: ${errorText(error)}`);
    return undefined;
  }
}

type WholePastRun = PastRun & { readonly details: PastDetails };

/** Finds the run that a name refers to: the latest run of the Workflow, or the one with the UID prefix in the name. */
export function findPastRun(history: HistoryDeps, { namespace, name }: ObjectRef): Promise<WholePastRun | undefined> {
  const { workflow, uidStart } = parsePastWorkflowName(name);
  const isWanted = ({ summary, uid }: PastRun): boolean => summary.workflow === workflow && uid.startsWith(uidStart);
  return findLatest(history, { namespace, hint: { workflow } }, isWanted);
}

/** Finds the latest run of the schedule or the template of this name. */
export function findRunOfSource(
  history: HistoryDeps,
  { namespace, name }: ObjectRef,
): Promise<WholePastRun | undefined> {
  return findLatest(history, { namespace, hint: { source: name } }, ({ summary }) => {
    const { schedule, template } = showPastWorkflow(summary, namespace);
    return schedule === name || template === name;
  });
}

async function findLatest(
  history: HistoryDeps,
  range: PastRunRange,
  isWanted: (run: PastRun) => boolean,
): Promise<WholePastRun | undefined> {
  const warnings: string[] = [];
  for await (const run of pastRuns(history, range, warnings))
    if (isWanted(run)) return { ...run, details: await run.location.store.details(run.uid) };
  const [unreachable] = warnings;
  if (unreachable !== undefined) throw new ApiFailure('ServiceUnavailable', unreachable);
  return undefined;
}
