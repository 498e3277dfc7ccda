import type { ControlRequest } from '#core/celery/control-message.ts';
import type { Delivery } from './delivery.ts';

/** A claimed message whose eta is in the future. */
export interface EarlyMessage {
  readonly delivery: Delivery;
  readonly id: string;
  readonly retries: number;
  /** As the sender wrote it. */
  readonly eta: string;
  /** The time until the eta by the worker's clock. So the clock of the broker need not agree with it. */
  readonly delayMs: number;
}

/**
 * `Stored`: the worker no longer has the message. `Revoked`: the worker has to end its task as revoked. `Off`: the queue
 * has no schedule, so the worker keeps the message until it is due.
 */
export type StoreVerdict = 'Stored' | 'Revoked' | 'Off';

/** Where messages wait for their eta, as a worker uses it. Methods throw `BrokerUnavailable` and nothing else. */
export interface WorkerSchedule {
  /** Moves claimed messages into the schedule. May be repeated after an error. */
  store(messages: readonly EarlyMessage[]): Promise<readonly StoreVerdict[]>;
  /**
   * Moves some due messages to the back of these queues. Resolves to the milliseconds until the next one is due: 0 if
   * more are due now, `Infinity` if there is none.
   */
  release(queues: readonly string[]): Promise<number>;
  /** Stores a revoke, and makes scheduled and parked messages with these ids due at once, for a worker to discard them. */
  revoke(ids: readonly string[]): Promise<void>;
  /**
   * The texts of the first messages of these queues. Of the workers that ask at about the same time only one gets those
   * of a queue, so a client that asks all workers sees each message once.
   */
  listFor(nodename: string, queues: readonly string[]): Promise<readonly string[]>;
}

/** The same schedule, which calls `stored` with the tags of the messages that the worker no longer has. */
export function afterStoring(schedule: WorkerSchedule, stored: (tags: readonly string[]) => void): WorkerSchedule {
  return {
    store: async (messages) => {
      const verdicts = await schedule.store(messages);
      stored(messages.filter((_each, at) => verdicts[at] === 'Stored').map(({ delivery }) => delivery.tag));
      return verdicts;
    },
    release: (queues) => schedule.release(queues),
    revoke: (ids) => schedule.revoke(ids),
    listFor: (nodename, queues) => schedule.listFor(nodename, queues),
  };
}

/** One sample of a queue ends after so many messages, or after about so many bytes. */
export const sampleLimits = { messages: 100, bytes: 2 * 1024 * 1024 } as const;

/**
 * `Idle`: no message of the queue is parked, at a worker or waiting. `Active`: all its messages are parked or at workers.
 * `Backlog`: others may wait. Messages in the schedule do not count.
 */
export type QueueActivity = 'Idle' | 'Active' | 'Backlog';

/** The schedule as the operator uses it. Methods throw `BrokerUnavailable` and nothing else. */
export interface OperatorSchedule {
  /** Like `WorkerSchedule.release`, for every queue. */
  releaseAll(): Promise<number>;
  /** The header `eta` of some messages that wait in a queue, or `''` for one without. The messages stay in the queue. */
  sampleEtas(queue: string): Promise<readonly string[]>;
  /** When the next thousand messages of a queue are due, as far as that is within this time. */
  upcoming(queue: string, withinMs: number): Promise<UpcomingMessages>;
  /** While the schedule of a queue is off, it takes no messages, and all that it has count as due. */
  turn(queue: string, isOn: boolean): Promise<void>;
  /** Calls `heard` with each revoke, of any kind, that is sent to all workers. Returns a function that ends this. */
  hearRevokes(heard: (request: ControlRequest) => void): () => void;
  /** Stores such a revoke. Scheduled and parked messages with its ids go to a worker at once, which discards them. */
  storeRevoke(request: ControlRequest): Promise<void>;
  /** Ends revokes that have done their work. */
  expireRevokes(activityByQueue: ReadonlyMap<string, QueueActivity>): Promise<'NoneLeft' | 'Done' | 'Unfinished'>;
}

/** All times are by the clock of the schedule's Redis. */
export interface UpcomingMessages {
  readonly nowMs: number;
  readonly dueAtMs: readonly number[];
}

export interface ScheduleReading {
  /** The number of messages, by queue. Queues without any are missing. */
  readonly counts: ReadonlyMap<string, number>;
  /** The queues whose schedule is off, of those that were asked for. */
  readonly off: ReadonlySet<string>;
  /** When the next message of any queue is due. `Infinity` if there is none. */
  readonly nextInMs: number;
}
