// Serves the CeleryJob resource of the data API: `kubectl get celeryjob ID` shows the native canvas that has a task or a
// group with this id, from the task history, the messages that still wait, and stored results.
import { recordsOfJob, type JobRecord } from '#core/tasks/attempts/jobs/job-records.ts';
import { showJob, type CeleryJob } from '#core/tasks/attempts/jobs/show-job.ts';
import {
  idsWithoutOutcome,
  storedOutcomeLimits,
  storedOutcomeOf,
  type StoredOutcome,
} from '#core/tasks/attempts/jobs/stored-outcomes.ts';
import { recordWarnings } from '#core/tasks/attempts/show/record-warnings.ts';
import type { Column } from '#core/queues/contents/table.ts';
import { toOpenApiSchema } from '#core/resources/crd/open-api-schema.ts';
import { celeryJobSchema } from '#core/resources/queue-contents/celery-job.ts';
import { readJobRecords, type StoredJobRecords } from '#io/attempts/read-job-records.ts';
import { readStoredResults } from '#io/results/redis/browse-results.ts';
import type { QueueGateway } from '../contents/queue-gateway.ts';
import type { ObjectRef, Page, ServedResource } from '../contents/served-resource.ts';
import { ApiFailure } from '../serving/api-failure.ts';
import type { AttemptGateway, RecordLocation } from './attempt-gateway.ts';
import { readWaitingRecords } from './waiting-job-records.ts';

const columns: readonly Column<CeleryJob>[] = [
  { name: 'State', description: 'The state of the job.', cell: ({ state }) => state },
  {
    name: 'Done',
    description: 'How many of its known tasks have ended.',
    cell: ({ counts }) => `${counts.done}/${counts.total}`,
  },
  { name: 'Message', description: 'What the job waits for, or why it has stopped.', cell: ({ message }) => message },
];

export class CeleryJobs implements ServedResource<CeleryJob> {
  readonly kind = 'CeleryJob';
  readonly plural = 'celeryjobs';
  readonly singular = 'celeryjob';
  readonly shortNames = [];
  /** There is no list, because a job has no id of its own. */
  readonly verbs = ['get'] as const;
  readonly schema = toOpenApiSchema(celeryJobSchema);
  readonly columns = columns;
  readonly #records: AttemptGateway;
  readonly #gateway: Pick<QueueGateway, 'list' | 'visit'>;
  readonly #lastLookups = new Map<string, Promise<unknown>>();

  constructor(records: AttemptGateway, gateway: Pick<QueueGateway, 'list' | 'visit'>) {
    this.#records = records;
    this.#gateway = gateway;
  }

  list(): Promise<Page<CeleryJob>> {
    return Promise.resolve({ items: [], warnings: [] });
  }

  /** A lookup holds megabytes, so each namespace gets one at a time. */
  async get(ref: ObjectRef): Promise<CeleryJob | undefined> {
    const lookUp = (): Promise<CeleryJob | undefined> => this.#lookUp(ref);
    const lookup = this.#lastLookups.get(ref.namespace)?.then(lookUp, lookUp) ?? lookUp();
    this.#lastLookups.set(ref.namespace, lookup);
    try {
      return await lookup;
    } finally {
      if (this.#lastLookups.get(ref.namespace) === lookup) this.#lastLookups.delete(ref.namespace);
    }
  }

  async #lookUp({ namespace, name: id }: ObjectRef): Promise<CeleryJob | undefined> {
    // Messages are read before attempts, in the order in which a task passes them.
    const waiting = await readWaitingRecords(this.#gateway, namespace);
    const stores: (RecordLocation & StoredJobRecords)[] = [];
    const { unreachable } = await this.#records.visit({ namespace }, async (location) => {
      stores.push({ ...location, ...(await readJobRecords(location.kept)) });
      return undefined;
    });
    const known = waiting.records.concat(stores.flatMap(({ running, dropped }) => [...running, ...dropped]));
    const trimmedUntilMs = Math.max(0, ...stores.map((store) => store.trimmedUntilMs));
    const unseen = [...new Set([...waiting.gaps, ...(unreachable === undefined ? [] : [unreachable])])];
    const records = recordsOfJob(
      known,
      id,
      stores.flatMap(({ packed }) => packed),
    );
    const [reason] = [...unreadText(waiting.records), ...unseen];
    if (records[0] === undefined && reason !== undefined)
      throw new ApiFailure(
        'ServiceUnavailable',
        `it is not known whether the id is a later step of a waiting job: ${reason}`,
      );
    if (records[0] === undefined) return undefined;
    const nowMs = Date.now();
    const sinceMs = records[0].beganAtMs;
    const lost = stores.flatMap((state) => recordWarnings(state, { namespace, sinceMs, inUseSinceMs: nowMs, nowMs }));
    return showJob(records, {
      namespace,
      id,
      trimmedUntilMs,
      gaps: [...unseen, ...lost],
      hasUnseenMessages: unseen.length > 0,
      mayDropWaiting: waiting.mayDropWaiting,
      stored: await readOutcomes(stores, idsWithoutOutcome(records)),
      nowMs,
    });
  }
}

async function readOutcomes(
  stores: readonly RecordLocation[],
  ids: readonly string[],
): Promise<Map<string, StoredOutcome>> {
  const outcomes = new Map<string, StoredOutcome>();
  for (const { results } of ids.length === 0 ? [] : stores) {
    for (const raw of await readStoredResults(results, ids, storedOutcomeLimits.bytes)) {
      const outcome = storedOutcomeOf(raw);
      if (outcome !== undefined) outcomes.set(raw.id, outcome);
    }
  }
  return outcomes;
}

function unreadText(records: readonly JobRecord[]): readonly string[] {
  const queue = records.find(({ isUnread }) => isUnread)?.queue;
  if (queue === undefined) return [];
  return [`TaskQueue ${queue} has messages that only a worker can read, because they are not JSON or are very long`];
}
