// Searches one Redis for the running and ended task attempts that match a list request of the data API. Ended attempts
// come from ring buffers, and a warning says when those no longer cover the requested period.
import { attemptName, type EndedAttempt } from '#core/tasks/attempts/aggregate/recorded-attempt.ts';
import { formatTimeToSecond } from '#core/tasks/attempts/show/record-warnings.ts';
import {
  endTimeOfSortKey,
  attemptSortKeyOf,
  showEndedAttempt,
  showRunningAttempt,
  type TaskAttempt,
} from '#core/tasks/attempts/show/show-attempt.ts';
import type { TaskSelection } from '#core/tasks/attempts/show/task-selection.ts';
import { unknownCause } from '#core/pools/death-cause.ts';
import { attemptStates } from '#core/resources/queue-contents/task-attempt.ts';
import { searchTaskSamples, searchRing, type AttemptRing, type AttemptSearch } from '#io/attempts/find-attempts.ts';
import { metadataFieldsOf, type RecordLocation } from './attempt-gateway.ts';

export interface AttemptPageQuery {
  readonly selection: TaskSelection;
  /** The sort key (`attemptSortKeyOf`) of the last attempt of the previous page. Empty for the first page. */
  readonly after: string;
  readonly maxMatches: number;
  readonly nowMs: number;
}

const notInOthers: ReadonlySet<string> = new Set(['Scheduled', 'Running', 'Succeeded', 'Merged']);

const ringTexts = { succeeded: 'that succeeded', others: 'that did not succeed' } as const;

export function isAttemptWanted({ isWanted }: TaskSelection, attempt: TaskAttempt): boolean {
  const { metadata, task, taskId, state, queue, pod = '', pool = '', error = '' } = attempt;
  return isWanted(
    { ...metadataFieldsOf(metadata), task, taskId, state, queue, pod, pool },
    `${task}\n${taskId}\n${error}`,
  );
}

/** Returns the attempts that may belong on a page. Some may be returned twice. */
export async function searchAttempts(
  { kept, namespace }: RecordLocation,
  query: AttemptPageQuery,
): Promise<{ readonly items: readonly TaskAttempt[]; readonly warnings: readonly string[] }> {
  const { selection, nowMs } = query;
  const workers = selection.allows('state', 'Running') ? [...(await kept.read('workers')).values()] : [];
  const running = workers.flatMap(({ at, running: own }) =>
    own
      .filter(({ beganAtMs }) => beganAtMs <= (selection.untilMs ?? Infinity))
      .map((each) => showRunningAttempt(each, at, namespace, nowMs)),
  );
  const search = searchFor(query, namespace);
  const rings = ringsFor(selection);
  const warnings: string[] = [];
  let ended: readonly EndedAttempt[] = [];
  for (const ring of rings) {
    const [found, trimmedUntilMs = -Infinity] = await Promise.all([
      searchRing(kept, ring, search),
      kept.trimmedUntilMs(ring),
    ]);
    ended = ended.concat(found);
    if (found.length < search.maxMatches && trimmedUntilMs >= search.sinceMs)
      warnings.push(
        `attempts ${ringTexts[ring]} before ${formatTimeToSecond(trimmedUntilMs + 999)} can no longer be ` +
          'listed, except the last few of each task; they are still included in the counts',
      );
  }
  if (warnings.length > 0) ended = ended.concat(await searchTaskSamples(kept, selection.valuesOf('task'), search));
  const wanted = running.filter((each) => isAttemptWanted(selection, each));
  // Of two ends of one attempt the last wins, so ends without a cause go first. An attempt may have been abandoned
  // before the cause was known.
  const ordered = [...ended.filter(lacksCause), ...ended.filter((each) => !lacksCause(each))];
  return { items: [...wanted, ...ordered.map((each) => showEndedAttempt(each, namespace))], warnings };
}

function lacksCause({ state, error = '' }: EndedAttempt): boolean {
  return state === 'Lost' && error.includes(unknownCause);
}

function ringsFor({ allows }: TaskSelection): readonly AttemptRing[] {
  const hasOthers = attemptStates.some((state) => !notInOthers.has(state) && allows('state', state));
  return [
    ...(allows('state', 'Succeeded') || allows('state', 'Merged') ? (['succeeded'] as const) : []),
    ...(hasOthers ? (['others'] as const) : []),
  ];
}

function searchFor({ selection, after, maxMatches }: AttemptPageQuery, namespace: string): AttemptSearch {
  const lastMs = endTimeOfSortKey(after) ?? Infinity;
  const exact = ['taskId', 'task', 'pod', 'queue'].map(selection.valuesOf).find((values) => values !== undefined);
  const hasName = selection.keys.includes('metadata.name');
  return {
    sinceMs: selection.sinceMs ?? 0,
    untilMs: Math.min(selection.untilMs ?? Infinity, lastMs),
    maxMatches,
    clues: exact?.map((value) => JSON.stringify(value)),
    // Called for every stored attempt, so it avoids building the API object.
    isWanted: (attempt) => {
      const { task, id: taskId, state, queue, at, error = '' } = attempt;
      const fields = { task, taskId, state, queue, pod: at.pod, pool: at.pool, 'metadata.namespace': namespace };
      const named = hasName ? { ...fields, 'metadata.name': attemptName(attempt) } : fields;
      if (!selection.isWanted(named, `${task}\n${taskId}\n${error}`)) return false;
      return attempt.endedAtMs < lastMs || attemptSortKeyOf(showEndedAttempt(attempt, namespace)) > after;
    },
  };
}
