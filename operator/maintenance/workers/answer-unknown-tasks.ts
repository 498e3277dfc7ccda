// Background job that replies to workers that received a task which they have not registered: may another worker of the
// queue know it? This happens during a rollout, when new tasks arrive while old workers still run, and when pools with
// different images share a queue.
import { taskAvailabilityOf } from '#core/queues/routing/task-availability.ts';
import type { TaskLocationReply } from '#io/brokers/task-locations.ts';
import type { UnknownTaskReport } from '#io/brokers/broker-depths.ts';
import { workerGroupsOn } from '../../observed/workers/worker-groups.ts';
import type { Job } from '../job.ts';

/** Queries about the same task belong to one inquiry if they follow one another within this time. */
const maxInquiryGapMs = 5_000;

/** The workers' queries about one task of a queue. Times are those of the Redis server. */
interface Inquiry {
  readonly queue: string;
  readonly task: string;
  readonly refusedBy: Set<string>;
  beganAtMs: number;
  latestAtMs: number;
  answeredAtMs: number;
}

/** Finds the workers' queries in each reading of queue depths, and replies through the broker. */
export const answerUnknownTasks: Job = ({ reflectors, config }) => ({
  onConnection: ({ connection: { ref, broker }, attempt }) => {
    let inquiries: ReadonlyMap<string, Inquiry> | undefined;
    return {
      see: ({ reading }) => {
        const queries = reading?.unknown ?? [];
        inquiries = queries.length === 0 ? undefined : inquiriesOf(queries, inquiries);
        if (inquiries === undefined) return;
        const answers = answersTo(inquiries, workerGroupsOn(ref, { reflectors, defaultImage: config.workerImage }));
        if (answers.length === 0) return;
        // A worker that gets no reply queries again.
        void attempt(
          { message: 'could not tell a worker whether another worker has registered a task that it does not know' },
          () => broker.records.storeTaskLocations(answers),
        );
      },
    };
  },
});

function answersTo(
  inquiries: ReadonlyMap<string, Inquiry>,
  workerGroupsOf: ReturnType<typeof workerGroupsOn>,
): readonly TaskLocationReply[] {
  const answers: TaskLocationReply[] = [];
  for (const inquiry of inquiries.values()) {
    const { latestAtMs, beganAtMs, answeredAtMs, queue, task } = inquiry;
    if (latestAtMs <= answeredAtMs) continue;
    const availability = taskAvailabilityOf(workerGroupsOf(inquiry), latestAtMs - beganAtMs);
    if (availability === undefined) continue;
    inquiry.answeredAtMs = latestAtMs;
    answers.push({ queue, task, availability, atMs: latestAtMs });
  }
  return answers;
}

function inquiriesOf(
  queries: readonly UnknownTaskReport[],
  before: ReadonlyMap<string, Inquiry> | undefined,
): ReadonlyMap<string, Inquiry> {
  const inquiries = new Map<string, Inquiry>();
  for (const { queue, task, podUid, atMs } of queries) {
    const key = `${queue}\n${task}`;
    const inquiry = inquiries.get(key) ?? { queue, task, refusedBy: new Set(), ...timesOf(before?.get(key), atMs) };
    inquiry.refusedBy.add(podUid);
    inquiry.latestAtMs = Math.max(inquiry.latestAtMs, atMs);
    inquiries.set(key, inquiry);
  }
  for (const [key, inquiry] of inquiries) {
    const known = before?.get(key);
    if (known === undefined || inquiry.latestAtMs - known.latestAtMs > maxInquiryGapMs)
      inquiry.beganAtMs = inquiry.latestAtMs;
  }
  return inquiries;
}

function timesOf(known: Inquiry | undefined, atMs: number): Pick<Inquiry, 'beganAtMs' | 'latestAtMs' | 'answeredAtMs'> {
  return {
    beganAtMs: known?.beganAtMs ?? atMs,
    latestAtMs: atMs,
    answeredAtMs: known?.answeredAtMs ?? 0,
  };
}
