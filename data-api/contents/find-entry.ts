// Resolves the name of a DeadLetter or QueuedTask, `<queue>-<digest>`, to its open queue and its list entry, for
// requests that get, delete or patch a single object.
import { parseEntryName } from '#core/queues/contents/entry-name.ts';
import type { TaskQueue } from '#core/resources/task-queue/task-queue.ts';
import type { RemovableEntry } from '#io/brokers/queue-contents.ts';
import { ApiFailure } from '../serving/api-failure.ts';
import type { OpenQueue, QueueGateway } from './queue-gateway.ts';
import type { RecentlyDeleted } from './recently-deleted.ts';
import type { ObjectRef } from './served-resource.ts';

export interface FoundEntry extends RemovableEntry {
  readonly queue: OpenQueue;
}

export interface EntryFinderDeps {
  readonly gateway: QueueGateway;
  readonly gone: RecentlyDeleted;
}

export interface ResolvedEntry {
  readonly taskQueue: TaskQueue;
  readonly queue: OpenQueue;
  readonly mark: string;
}

/** Opens the queue that an object's name refers to. Throws `ServiceUnavailable` if its broker is unavailable. */
export async function resolveEntryName(
  { gateway, gone }: EntryFinderDeps,
  ref: ObjectRef,
): Promise<ResolvedEntry | undefined> {
  const { namespace, name } = ref;
  const entryRef = gone.has(ref) ? undefined : parseEntryName(name);
  const taskQueue = entryRef && (await gateway.find(namespace, entryRef.queue));
  if (entryRef === undefined || taskQueue === undefined) return undefined;
  const opened = await gateway.open(taskQueue);
  if (!opened.ok) throw new ApiFailure('ServiceUnavailable', opened.error);
  return { taskQueue, queue: opened.value, mark: entryRef.mark };
}

/** Finds a dead letter by the name of its object. */
export async function findDeadLetterEntry(deps: EntryFinderDeps, ref: ObjectRef): Promise<FoundEntry | undefined> {
  const resolved = await resolveEntryName(deps, ref);
  const found = await resolved?.queue.contents.dead.find(resolved.mark);
  return resolved && found && { ...found, queue: resolved.queue };
}
