import type { TaskQueue } from '#core/resources/task-queue.ts';
import { resultsPlaceOf, type OpenConnection } from '../../connections/connection-state.ts';
import type { QueueDoor } from '../contents/queue-door.ts';

export interface Visited {
  /** What the answer may lack, in sentences. */
  readonly warnings: string[];
  /** Set if a connection did not work. */
  readonly unreachable: string | undefined;
}

/**
 * Does something once with each Redis of results that the TaskQueues of a namespace use, or those of all. `work` may
 * resolve to warnings of its own. `inUseSinceMs` is when the oldest TaskQueue of the connection was created.
 */
export async function visitResults(
  door: Pick<QueueDoor, 'list' | 'visit'>,
  namespace: string | undefined,
  work: (connection: OpenConnection, namespace: string, inUseSinceMs: number) => Promise<readonly string[] | undefined>,
): Promise<Visited> {
  const queues = await door.list(namespace);
  const newestFirst = queues.toSorted((one, other) => createdAtMs(other) - createdAtMs(one));
  const oldestOfEach = new Map(newestFirst.map((each) => [`${each.metadata.namespace}/${each.spec.connection}`, each]));
  const ordered = [...oldestOfEach].sort(([one], [other]) => (one < other ? -1 : 1)).map(([, queue]) => queue);
  const [seen, failures, warnings] = [new Set<string>(), [] as string[], new Set<string>()];
  await door.visit(ordered, failures, async ({ connection, namespace: home }, oldest) => {
    const key = `${home} ${resultsPlaceOf(connection)}`;
    if (seen.has(key)) return false;
    seen.add(key);
    for (const warning of (await work(connection, home, createdAtMs(oldest))) ?? [])
      warnings.add(namespace === undefined ? `namespace ${home}: ${warning}` : warning);
    return false;
  });
  return { warnings: [...failures, ...warnings], unreachable: failures[0] };
}

function createdAtMs({ metadata }: TaskQueue): number {
  return Date.parse(metadata.creationTimestamp);
}
