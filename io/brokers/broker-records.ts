// The records that the operator and the workers share in Redis, whichever broker carries the messages: the limits of
// queues, cordons (pods that must take no more tasks), leases and messages in flight. On RabbitMQ they are in the Redis
// of the results.
import type { ContainerEnd } from '#core/pools/container-end.ts';
import type { StoredBeatState } from '#core/resources/worker-pool/beat-status.ts';
import type { Broker } from './broker.ts';
import type { StoreTaskLocations } from './task-locations.ts';
import type { Drop } from './waiting-search.ts';

/** What the operator tells the workers of a pool, which do not know their own release. */
export interface PoolReleaseRecord {
  readonly release: string;
  /** False if it can get no verdict, because there is no earlier release to compare it with. */
  readonly isJudged: boolean;
  /** The release of each pod that has another one, by its UID. */
  readonly otherPods: Readonly<Record<string, string>>;
  /** The releases that have a pod, or would get the next one. */
  readonly running: readonly string[];
  /** The tasks that the verdict on `release` names. */
  readonly failingTasks: readonly string[];
  /** The tasks that have worked on `release`, and so get no verdict. */
  readonly workingTasks: readonly string[];
  /** Whether status has no room for further failing tasks. */
  readonly namesOnlySome: boolean;
  /** `deadLetters.maxKept`, by queue. */
  readonly maxKept: Readonly<Record<string, number>>;
}

/** Methods throw `BrokerUnavailable` and nothing else. */
export interface BrokerRecords extends Pick<Broker, 'cordon' | 'uncordon' | 'setRules'> {
  /** Whether a worker, named `<pod UID>.<n>`, has renewed its lease recently. */
  hasLease(incarnation: string): Promise<boolean>;
  /** Records why workers of this pod died. A worker reads the cause when it fails a task for killing its workers. */
  recordContainerEnds(podUid: string, ends: readonly ContainerEnd[]): Promise<void>;
  /** Records when Kubernetes kills a terminating pod. Absent if no worker reads that. */
  readonly recordKillTime?: (podUid: string, atMs: number) => Promise<void>;
  /** `FailedCalls.review` for a pool, named `<namespace>:<name>`. Absent if no worker keeps failed calls. */
  readonly reviewFailedCalls?: (pool: string, record: PoolReleaseRecord) => Promise<void>;
  /** The ids of the tasks that workers of this pod have claimed, at most 1,000. */
  heldIds(podUid: string): Promise<readonly string[]>;
  /** The text of the message with this id, if a worker of this pod has claimed it. */
  heldMessage(podUid: string, id: string): Promise<string | undefined>;
  /** Reads the state of a pool's Celery beat. `app` is the pool's `celery.app`. */
  readBeat(app: string): Promise<StoredBeatState>;
  readonly storeTaskLocations: StoreTaskLocations;
  /**
   * Returns some unfinished drops (deletions of waiting tasks), of any queue, that started at least `forSeconds` ago.
   */
  unfinishedDrops(forSeconds: number): Promise<readonly Drop[]>;
  /** The Redis keys that store a queue's messages, for measuring their memory. */
  messageKeysOf(queue: string): Readonly<Record<'waiting' | 'scheduled' | 'dead', readonly string[]>>;
}
