// Deletes a run from the history, for `kubectl delete pastworkflow`.
import { errorText } from '#core/base/error-text.ts';
import { parsePastWorkflowName, pastWorkflowName } from '#core/queues/contents/show-past-workflow.ts';
import { ApiFailure } from '../serving/api-failure.ts';
import { historyLocationsOf, type HistoryDeps } from './history-stores.ts';
import { pastRuns, type PastRun } from './past-runs.ts';
import type { ObjectRef } from './served-resource.ts';

/** Finds the run that a deletion names. Throws if a store cannot be read, because that store may have a copy. */
export async function findRunToDelete(
  history: HistoryDeps,
  { namespace, name }: ObjectRef,
): Promise<PastRun | undefined> {
  const { workflow, uidStart } = parsePastWorkflowName(name);
  const warnings: string[] = [];
  let found: PastRun | undefined;
  for await (const run of pastRuns(history, { namespace, hint: { workflow } }, warnings)) {
    if (run.summary.workflow !== workflow || !run.uid.startsWith(uidStart)) continue;
    found = run;
    break;
  }
  if (warnings.length > 0) throw notDeleted(name, warnings.join('; '));
  if (found === undefined) return undefined;
  const fullName = pastWorkflowName(found.summary);
  if (fullName === name) return found;
  // A short name means the latest run, so a repeated request would delete another one.
  throw new ApiFailure('BadRequest', `a past run is deleted by its full name; the latest of ${name} is ${fullName}`);
}

/** Deletes a run from every store of its namespace. Resolves to whether it existed. */
export async function deletePastRun(history: HistoryDeps, ref: ObjectRef): Promise<boolean> {
  const run = await findRunToDelete(history, ref);
  if (run === undefined) return false;
  const warnings: string[] = [];
  const locations = await historyLocationsOf(history, ref.namespace, warnings);
  if (warnings.length > 0) throw notDeleted(ref.name, warnings.join('; '));
  const deletedAtMs = Math.max(Date.now(), run.endedAtMs);
  // PostgreSQL goes first. If it fails, a run that it has yet to receive is still in Redis, where a retry finds it.
  for (const { store, connection } of locations.toReversed()) {
    await store.remove(run.uid, deletedAtMs).catch((error: unknown) => {
      const where = connection === undefined ? 'PostgreSQL' : `connection ${connection}`;
      throw notDeleted(ref.name, `${where}: ${errorText(error)}`);
    });
  }
  return true;
}

function notDeleted(name: string, why: string): ApiFailure {
  return new ApiFailure('ServiceUnavailable', `past run ${name} was not deleted: ${why}; try again when that is fixed`);
}
