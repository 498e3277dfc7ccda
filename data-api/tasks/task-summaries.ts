// Serves the TaskSummary resource of the data API (`kubectl get tasksummaries`): the statistics of each task name in a
// period, summed from the time buckets in Redis.
import { attemptRetention, otherTasks } from '#core/tasks/attempts/aggregate/retention-limits.ts';
import { knownSinceMs } from '#core/tasks/attempts/aggregate/record-gaps.ts';
import { unpackAttempts } from '#core/tasks/attempts/aggregate/recorded-attempt.ts';
import { addTally, emptyTally } from '#core/tasks/attempts/aggregate/tally.ts';
import type { TimeBucket } from '#core/tasks/attempts/aggregate/time-buckets.ts';
import {
  showSummary,
  bucketsSince,
  taskSummaryColumns,
  type TaskSummaryData,
  type TaskSummary,
} from '#core/tasks/attempts/show/show-summary.ts';
import { safeObjectName } from '#core/tasks/attempts/show/task-object.ts';
import { toOpenApiSchema } from '#core/resources/crd/open-api-schema.ts';
import { taskSummarySchema } from '#core/resources/queue-contents/task-summary.ts';
import type { ObjectRef, Page, Selection, ServedResource } from '../contents/served-resource.ts';
import {
  parseTaskSelection,
  foundOrUnavailable,
  metadataFieldsOf,
  type AttemptGateway,
  type RecordLocation,
} from './attempt-gateway.ts';
import type { VisitOutcome } from './visit-result-stores.ts';

const defaultPeriodMs = 3_600_000;
/** The number of time buckets that are read concurrently. */
const readConcurrency = 24;

interface SummaryQuery {
  readonly namespace: string | undefined;
  readonly sinceMs: number | undefined;
  readonly nowMs: number;
  readonly withSeries: boolean;
  readonly isWanted: (task: string, namespace: string) => boolean;
}

/** The default period is the last hour. */
export class TaskSummaries implements ServedResource<TaskSummary> {
  readonly kind = 'TaskSummary';
  readonly plural = 'tasksummaries';
  readonly singular = 'tasksummary';
  readonly shortNames = [];
  readonly verbs = ['get', 'list'] as const;
  readonly schema = toOpenApiSchema(taskSummarySchema);
  readonly columns = taskSummaryColumns;
  readonly #records: AttemptGateway;

  constructor(records: AttemptGateway) {
    this.#records = records;
  }

  list(selection: Selection): Promise<Page<TaskSummary>> {
    const nowMs = Date.now();
    const { sinceMs, valuesOf, isWanted } = parseTaskSelection(selection, ['task', 'text', 'since'], nowMs);
    return this.#summarise({
      namespace: selection.namespace,
      sinceMs,
      nowMs,
      withSeries: valuesOf('task')?.length === 1,
      isWanted: (task, namespace) =>
        isWanted({ ...metadataFieldsOf({ name: safeObjectName(task), namespace }), task }, task),
    });
  }

  async get({ namespace, name }: ObjectRef): Promise<TaskSummary | undefined> {
    const isWanted = (task: string): boolean => safeObjectName(task) === name;
    const found = await this.#summarise({
      namespace,
      sinceMs: undefined,
      nowMs: Date.now(),
      withSeries: true,
      isWanted,
    });
    return foundOrUnavailable(found.items[0], found);
  }

  async #summarise(query: SummaryQuery): Promise<VisitOutcome & Page<TaskSummary>> {
    const { namespace, nowMs, sinceMs = nowMs - defaultPeriodMs, withSeries } = query;
    const steps = bucketsSince(sinceMs, nowMs);
    const facts = new Map<string, TaskSummaryData>();
    const visited = await this.#records.visit({ namespace, sinceMs }, (location) =>
      gather(facts, location, steps, query),
    );
    const ordered = [...facts].sort(([one], [other]) => (one < other ? -1 : 1));
    const tooOld =
      nowMs - sinceMs > attemptRetention.ageMs
        ? [`task statistics are kept for only ${attemptRetention.ageMs / 3_600_000} hours`]
        : [];
    return {
      ...visited,
      warnings: [...visited.warnings, ...tooOld],
      items: ordered.map(([, each]) => showSummary(each, { first: steps[0], nowMs, withSeries })),
    };
  }
}

/** Adds the data of one Redis to `all`. Resolves to warnings. */
async function gather(
  all: Map<string, TaskSummaryData>,
  { kept, namespace, progress }: RecordLocation,
  steps: readonly TimeBucket[],
  { isWanted, withSeries, nowMs }: SummaryQuery,
): Promise<readonly string[]> {
  const factsOf = (task: string): TaskSummaryData => {
    const key = `${namespace} ${task}`;
    const fresh = { namespace, task, steps: new Map(), releases: [], running: 0, lastAtMs: undefined };
    const facts = all.get(key) ?? { ...fresh, recordedSinceMs: Infinity };
    facts.recordedSinceMs = Math.min(facts.recordedSinceMs, progress === undefined ? 0 : knownSinceMs(progress, nowMs));
    all.set(key, facts);
    return facts;
  };
  const known = [...(await kept.names()).keys()];
  const names = known.filter((task) => isWanted(task, namespace));
  for (const [task, { releases, latest }] of await kept.read('profiles', names)) {
    const facts = factsOf(task);
    facts.releases.push(...releases);
    facts.lastAtMs = Math.max(facts.lastAtMs ?? 0, unpackAttempts(latest)[0]?.endedAtMs ?? 0);
  }
  for (const { running } of (await kept.read('workers')).values())
    for (const { task } of running) if (isWanted(task, namespace)) factsOf(task).running += 1;
  for (let at = 0; at < steps.length; at += readConcurrency) {
    const adding = steps.slice(at, at + readConcurrency).map(async (step) => {
      for (const [task, tally] of await kept.tallies(step, names)) {
        // A list needs only the sum.
        const { steps: sums } = factsOf(task);
        const startMs = withSeries ? step.startMs : 0;
        sums.set(startMs, addTally(sums.get(startMs) ?? emptyTally(), tally));
      }
    });
    await Promise.all(adding);
  }
  return known.includes(otherTasks)
    ? [`task names beyond the first ${attemptRetention.names} are grouped as ${otherTasks}`]
    : [];
}
