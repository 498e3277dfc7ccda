// Reads the waiting messages of a namespace for the jobs that they belong to. No worker has seen these yet, so only the
// message itself links the id that a client holds to the step that waits.
import { leavesOf } from '#core/tasks/attempts/jobs/canvas-links.ts';
import type { JobRecord } from '#core/tasks/attempts/jobs/job-records.ts';
import { recordOfMessage } from '#core/tasks/attempts/jobs/message-links.ts';
import { BrokerUnavailable } from '#io/brokers/broker.ts';
import type { WaitingSearch } from '#io/brokers/waiting-search.ts';
import type { OpenQueue, QueueGateway } from '../contents/queue-gateway.ts';
import { argumentsInDetail } from '../contents/shown-arguments.ts';

export interface WaitingRecords {
  readonly records: readonly JobRecord[];
  /** A sentence for each queue with messages that were not read. */
  readonly gaps: readonly string[];
  readonly mayDropWaiting: boolean;
}

/** A queue may hold millions of messages, and reading them takes time from the workers' Redis. */
const maxMessages = 20_000;
const maxReadMs = 1_200;
const pageSize = 1_000;
/** Bounds the memory for messages that each name many later steps. */
const maxNamedSteps = 60_000;

export async function readWaitingRecords(
  gateway: Pick<QueueGateway, 'list' | 'visit'>,
  namespace: string,
): Promise<WaitingRecords> {
  const gaps: string[] = [];
  let mayDropWaiting = false;
  const searches = new Map<OpenQueue, WaitingSearch>();
  await gateway.visit(await gateway.list(namespace), gaps, async (queue) => {
    const { name, connection, contents } = queue;
    const [waiting, scheduled] = await Promise.all([contents.waiting.count(), contents.waiting.countScheduled()]);
    if (waiting + scheduled > 0) searches.set(queue, contents.waiting.search({ matches: () => true }));
    const { canListWaiting, name: broker } = connection.broker.traits;
    mayDropWaiting ||= connection.broker.traits.mayDropWaiting;
    if (!canListWaiting && waiting > ((await contents.parked.count())?.parked ?? 0))
      gaps.push(`the messages that wait in TaskQueue ${name} are unknown, because ${broker} cannot list them`);
    return false;
  });
  const records = await readInTurns(searches, gaps);
  for (const { name } of searches.keys()) gaps.push(`only the first messages that wait in TaskQueue ${name} were read`);
  return { records, gaps, mayDropWaiting };
}

/** Takes a page of each queue in turn, so that one backlog hides no other queue. Removes the searches that end. */
async function readInTurns(searches: Map<OpenQueue, WaitingSearch>, gaps: string[]): Promise<readonly JobRecord[]> {
  const seenAtMs = Date.now();
  const endsAtMs = performance.now() + maxReadMs;
  const records: JobRecord[] = [];
  let namedSteps = 0;
  const readPage = async (queue: OpenQueue, search: WaitingSearch): Promise<number> => {
    const step = await search.next(pageSize).catch((error: unknown) => {
      if (!(error instanceof BrokerUnavailable)) throw error;
      gaps.push(`TaskQueue ${queue.name}: ${error.message}`);
      return undefined;
    });
    if (step === undefined) searches.delete(queue);
    const found = step?.found ?? [];
    for (const { entry, isScheduled } of found) {
      const record = recordOfMessage({ entry, isScheduled, queue: queue.name, seenAtMs }, argumentsInDetail.inflate);
      if (record !== undefined) records.push(record);
      namedSteps += leavesOf(record?.canvas?.next).length;
      // Decompressing a page of bodies can take long.
      if (performance.now() > endsAtMs + maxReadMs) return maxMessages;
    }
    return found.length;
  };
  let count = 0;
  const hasRoom = (): boolean => count < maxMessages && namedSteps < maxNamedSteps && performance.now() < endsAtMs;
  while (searches.size > 0 && hasRoom())
    for (const [queue, search] of searches) if (hasRoom()) count += await readPage(queue, search);
  return records;
}
