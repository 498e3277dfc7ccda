// Resolves the name of a DeadLetter or QueuedTask, `<queue>-<digest>`, to its open queue and its list entry, for
// requests that get, delete or patch a single object.
import { placeOf } from '#core/queue-contents/content-name.ts';
import type { TaskQueue } from '#core/resources/task-queue.ts';
import type { RemovableEntry } from '#io/brokers/queue-contents.ts';
import { ApiFailure } from '../serving/api-failure.ts';
import type { OpenQueue, QueueDoor } from './queue-door.ts';
import type { RecentlyGone } from './recently-gone.ts';
import type { ObjectRef } from './served-resource.ts';

export interface FoundEntry extends RemovableEntry {
  readonly queue: OpenQueue;
}

export interface Finder {
  readonly door: QueueDoor;
  readonly gone: RecentlyGone;
}

export interface NamedPlace {
  readonly taskQueue: TaskQueue;
  readonly queue: OpenQueue;
  readonly mark: string;
}

/** Opens the queue that an object's name refers to. Throws `ServiceUnavailable` if its broker is unavailable. */
export async function placeNamed({ door, gone }: Finder, ref: ObjectRef): Promise<NamedPlace | undefined> {
  const { namespace, name } = ref;
  const place = gone.has(ref) ? undefined : placeOf(name);
  const taskQueue = place && (await door.find(namespace, place.queue));
  if (place === undefined || taskQueue === undefined) return undefined;
  const opened = await door.open(taskQueue);
  if (!opened.ok) throw new ApiFailure('ServiceUnavailable', opened.error);
  return { taskQueue, queue: opened.value, mark: place.mark };
}

/** Finds a dead letter by the name of its object. */
export async function findEntryOf(finder: Finder, ref: ObjectRef): Promise<FoundEntry | undefined> {
  const place = await placeNamed(finder, ref);
  const found = await place?.queue.contents.dead.find(place.mark);
  return place && found && { ...found, queue: place.queue };
}
