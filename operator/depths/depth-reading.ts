import { isNextSoon } from '#core/scaling/starting-soon.ts';
import type { AskedTask, LinesDepth, StoredRules, TakenMessages, WorkerLease } from '#io/brokers/broker-depths.ts';
import type { ScheduleReading } from '#io/brokers/schedule.ts';

/** The last observation of one connection's queues, by their wire names. */
export interface DepthReading {
  /** The parked messages too. */
  readonly waiting: ReadonlyMap<string, number>;
  /** The queues whose messages wait by key. */
  readonly lines?: ReadonlyMap<string, LinesDepth>;
  /** The same, and also those for which there is no TaskQueue. */
  readonly linedQueues?: ReadonlySet<string>;
  /** The queues whose messages the operator keeps failing to sort or to return. */
  readonly untended?: ReadonlySet<string>;
  readonly held: ReadonlyMap<string, number>;
  /** Tasks of workflows whose time has not come, by queue. Absent when unknown. */
  readonly scheduled?: ReadonlyMap<string, number>;
  /** The messages that wait for their eta in the broker's schedule. */
  readonly schedule?: ScheduleReading;
  /** How many messages the workers of WorkerPools have taken so far, by queue. */
  readonly takenEver?: ReadonlyMap<string, number>;
  /** Queues from which workers outside of WorkerPools take, as far as it was seen. */
  readonly servedElsewhere?: ReadonlySet<string>;
  /** How many programs listen to each queue. Not every broker says so. A busy worker of Arpeggio's own does not listen. */
  readonly listeners?: ReadonlyMap<string, number>;
  /** The number of dead letters, by queue. */
  readonly dead?: ReadonlyMap<string, number>;
  /** The Redis lists that contain messages with a priority, by queue. */
  readonly lists?: ReadonlyMap<string, readonly string[]>;
  /** Queues with messages in Redis lists that the queue's Celery workers do not read. */
  readonly unread?: ReadonlySet<string>;
  /** Queues that refuse messages at present, because they are full. */
  readonly full?: ReadonlySet<string>;
  /** The messages that workers have claimed. Absent when unknown. */
  readonly taken?: readonly TakenMessages[];
  readonly leases: readonly WorkerLease[];
  /** The pods that were resting when `taken` was read, each with the milliseconds left until it takes tasks again. */
  readonly resting?: ReadonlyMap<string, number>;
  /** Tasks that workers took recently and do not know. */
  readonly unknown?: readonly AskedTask[];
  /** The rules that workers keep, by queue. */
  readonly rules?: ReadonlyMap<string, StoredRules>;
}

/** The number of messages that workers have claimed from a queue. Undefined when unknown. */
export function inFlightOf(reading: DepthReading, queue: string): number | undefined {
  return reading.taken?.filter((taken) => taken.queue === queue).reduce((sum, { count }) => sum + count, 0);
}

/** The queues that differ between two readings. All of them if there was no earlier reading. */
export function changedQueues(before: DepthReading | undefined, after: DepthReading): ReadonlySet<string> {
  if (before === undefined) return new Set(after.waiting.keys());
  const changed = takenDiffers(before, after);
  for (const queue of after.waiting.keys()) if (!isAlike(queue, before, after)) changed.add(queue);
  for (const queue of before.waiting.keys()) {
    if (!after.waiting.has(queue)) changed.add(queue);
  }
  return changed;
}

function isAlike(queue: string, before: DepthReading, after: DepthReading): boolean {
  const [one, other] = [before, after].map(({ waiting, held, scheduled, schedule, dead, full, rules, lines }) => {
    const rule = rules?.get(queue);
    // Pods for the next task have to start in time, although nothing else happens on the queue.
    const isSoon = isNextSoon(rule?.nextInMs ?? 0);
    const counts = [waiting, held, scheduled, schedule?.counts, dead].map((each) => each?.get(queue));
    return [...counts, full?.has(queue) ?? false, rule?.text, isSoon, JSON.stringify(lines?.get(queue))];
  });
  const isTendedAlike = before.untended?.has(queue) === after.untended?.has(queue);
  return isTendedAlike && one?.every((value, at) => value === other?.[at]) === true;
}

/** The queues whose claimed messages differ, by worker or by number. */
function takenDiffers(before: DepthReading, after: DepthReading): Set<string> {
  if (before.taken === undefined || after.taken === undefined) {
    return new Set(before.taken === after.taken ? [] : after.waiting.keys());
  }
  const counts = new Map(before.taken.map((taken) => [holderOf(taken), taken]));
  const changed = new Set<string>();
  for (const taken of after.taken) {
    if (counts.get(holderOf(taken))?.count !== taken.count) changed.add(taken.queue);
    counts.delete(holderOf(taken));
  }
  for (const { queue } of counts.values()) changed.add(queue);
  return changed;
}

function holderOf({ podUid, incarnation, queue }: TakenMessages): string {
  return `${podUid}.${String(incarnation)}:${queue}`;
}

/** The pods whose workers report something else than before, and those that began or ceased to rest. */
export function changedPods(before: DepthReading | undefined, after: DepthReading): ReadonlySet<string> {
  const past = new Map(before?.leases.map((lease) => [lease.podUid, lease]));
  const changed = after.leases.filter(({ podUid, busy, slots, room, done, isLoading }) => {
    const known = past.get(podUid);
    past.delete(podUid);
    if (known?.busy !== busy || known.slots !== slots || known.room !== room) return true;
    return known.done?.running !== done?.running || known.isLoading !== isLoading;
  });
  const [rested = new Map<string, number>(), resting = new Map<string, number>()] = [before?.resting, after.resting];
  const turned = [...rested.keys(), ...resting.keys()].filter((podUid) => rested.has(podUid) !== resting.has(podUid));
  return new Set([...changed.map(({ podUid }) => podUid), ...past.keys(), ...turned]);
}
