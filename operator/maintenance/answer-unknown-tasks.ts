import { whereKnown } from '#core/routing/where-known.ts';
import type { TaskAnswer } from '#io/brokers/task-places.ts';
import type { AskedTask } from '#io/brokers/broker-depths.ts';
import { crewsOn } from '../observed/crews.ts';
import type { Job } from './job.ts';

/** Questions about the same task belong together if they follow one another within this time. */
const sameWithinMs = 5_000;

/** The questions about one task of a queue. Times are those of the Redis server. */
interface Inquiry {
  readonly queue: string;
  readonly task: string;
  readonly refusedBy: Set<string>;
  beganAtMs: number;
  latestAtMs: number;
  answeredAtMs: number;
}

/**
 * Answers workers that took a task which they do not know: whether other workers of the queue may know it. A rollout
 * brings new tasks while old workers still take messages, and pools with different images may share a queue.
 */
export const answerUnknownTasks: Job = ({ reflectors, config }) => ({
  onConnection: ({ connection: { ref, broker }, attempt }) => {
    let inquiries: ReadonlyMap<string, Inquiry> | undefined;
    return {
      see: ({ reading }) => {
        const asked = reading?.unknown ?? [];
        inquiries = asked.length === 0 ? undefined : inquiriesOf(asked, inquiries);
        if (inquiries === undefined) return;
        const answers = answersTo(inquiries, crewsOn(ref, { reflectors, defaultImage: config.workerImage }));
        if (answers.length === 0) return;
        // A worker that gets no answer asks again.
        void attempt({ message: 'could not answer where a task is known' }, () => broker.answerWhereKnown(answers));
      },
    };
  },
});

function answersTo(
  inquiries: ReadonlyMap<string, Inquiry>,
  crewsOf: ReturnType<typeof crewsOn>,
): readonly TaskAnswer[] {
  const answers: TaskAnswer[] = [];
  for (const inquiry of inquiries.values()) {
    const { latestAtMs, beganAtMs, answeredAtMs, queue, task } = inquiry;
    if (latestAtMs <= answeredAtMs) continue;
    const place = whereKnown(crewsOf(inquiry), latestAtMs - beganAtMs);
    if (place === undefined) continue;
    inquiry.answeredAtMs = latestAtMs;
    answers.push({ queue, task, place, atMs: latestAtMs });
  }
  return answers;
}

function inquiriesOf(
  asked: readonly AskedTask[],
  before: ReadonlyMap<string, Inquiry> | undefined,
): ReadonlyMap<string, Inquiry> {
  const inquiries = new Map<string, Inquiry>();
  for (const { queue, task, podUid, atMs } of asked) {
    const key = `${queue}\n${task}`;
    const inquiry = inquiries.get(key) ?? { queue, task, refusedBy: new Set(), ...timesOf(before?.get(key), atMs) };
    inquiry.refusedBy.add(podUid);
    inquiry.latestAtMs = Math.max(inquiry.latestAtMs, atMs);
    inquiries.set(key, inquiry);
  }
  for (const [key, inquiry] of inquiries) {
    const known = before?.get(key);
    if (known === undefined || inquiry.latestAtMs - known.latestAtMs > sameWithinMs)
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
