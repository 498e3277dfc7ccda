import { placeOf } from '#core/queue-contents/content-name.ts';
import type { QueueContents, RemovableEntry } from '#io/brokers/queue-contents.ts';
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

/** Finds the entry that an object shows, by the object's name. Throws `ServiceUnavailable` if its broker is away. */
export async function findEntryOf(
  { door, gone }: Finder,
  ref: ObjectRef,
  among: keyof QueueContents,
): Promise<FoundEntry | undefined> {
  const { namespace, name } = ref;
  const place = gone.has(ref) ? undefined : placeOf(name);
  const taskQueue = place && (await door.find(namespace, place.queue));
  if (place === undefined || taskQueue === undefined) return undefined;
  const opened = await door.open(taskQueue);
  if (!opened.ok) throw new ApiFailure('ServiceUnavailable', opened.error);
  const queue = opened.value;
  const found = await queue.contents[among].find(place.mark);
  return found && { ...found, queue };
}
