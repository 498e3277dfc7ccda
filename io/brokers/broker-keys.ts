// The names of all Redis keys that the broker code uses, and the limits on their size and lifetime. Workers of released
// versions use the same keys, so the names must not change.
import { limits } from '#core/base/limits.ts';

/** The keys of kombu's Redis transport and Arpeggio's own, all under the connection's `keyPrefix`. */
export class BrokerKeys {
  readonly unacked: string;
  readonly unackedIndex: string;
  readonly #prefix: string;

  constructor(prefix: string) {
    this.#prefix = prefix;
    this.unacked = `${prefix}unacked`;
    this.unackedIndex = `${prefix}unacked_index`;
  }

  /** The key of a list, given its name in kombu (`queueKey`). */
  list(name: string): string {
    return this.#prefix + name;
  }

  /** The list that wakes idle workers of a queue: publishers push a byte, and workers wait for one. */
  wakeList(queue: string): string {
    return `${this.#prefix}arp:bell:${queue}`;
  }

  /** The set of idle workers that block on the lists with this hash. With `:standby`, the list that wakes the others. */
  watchers(hash: string): string {
    return `${this.#prefix}arp:watchers:${hash}`;
  }

  /** Exists if this list, named as in kombu, recently had a message. */
  listInUse(name: string): string {
    return `${this.#prefix}arp:used:${name}`;
  }

  /** Messages that will never run, newest first, as JSON objects `{reason, message, at, text}`. */
  deadLetters(queue: string): string {
    return `${this.#prefix}arp:dead:${queue}`;
  }

  /** Counts the starts of a pod's worker process. Every process with a lower number is dead. */
  incarnationCounter(podUid: string): string {
    return `${this.#prefix}arp:i:${podUid}`;
  }

  /**
   * When the latest worker processes of a pod started, and why they died (`in-flight/death-causes.ts`). It lives as long as
   * the incarnation counter.
   */
  workerStarts(podUid: string): string {
    return `${this.#prefix}arp:lives:${podUid}`;
  }

  lease(incarnation: string): string {
    return `${this.#prefix}arp:w:${incarnation}`;
  }

  /** When Kubernetes kills this terminating pod, in milliseconds since 1970. Has a TTL. */
  killTime(podUid: string): string {
    return `${this.#prefix}arp:kill:${podUid}`;
  }

  /** Exists while this pod is cordoned, so that its workers claim no messages. Has a TTL. */
  cordon(podUid: string): string {
    return `${this.#prefix}arp:rest:${podUid}`;
  }

  /** The latest ejection of this pod. `ejection/report-health.lua` has the other keys below `arp:health:`. */
  ejection(podUid: string): string {
    return `${this.#prefix}arp:health:ejection:${podUid}`;
  }

  /** Only with RabbitMQ. Exists while this Celery worker may run tasks that it has not recorded yet (`record-batch.lua`). */
  batching(incarnation: string): string {
    return `${this.#prefix}arp:batching:${incarnation}`;
  }

  /** Only with RabbitMQ: when a redelivered message last started. Has a TTL. */
  get lastCopy(): string {
    return `${this.#prefix}arp:last-copy`;
  }

  /** A tag number. Claim requests of this worker are void if their first tag has a lower number. Has a TTL. */
  voidedClaims(incarnation: string): string {
    return `${this.#prefix}arp:void:${incarnation}`;
  }

  /** Worker deaths under investigation: the number of remaining suspects, by dead worker. */
  get deaths(): string {
    return `${this.#prefix}arp:deaths`;
  }

  /**
   * The traffic rules (`encodeTrafficRules`), by queue. Keys with this prefix record what workers have claimed under those
   * rules.
   */
  get traffic(): string {
    return `${this.#prefix}arp:traffic`;
  }

  /** The queues that retain the messages of failed tasks, each with its maximum number of dead letters. */
  get keptFailures(): string {
    return `${this.traffic}:failed`;
  }

  /** The `ThrottleSettings` as JSON, by queue. */
  get throttleSettings(): string {
    return `${this.traffic}:throttle`;
  }

  /** The pause and pace of a queue (`report-call.lua`). Keys with this prefix have those of its keys and calls. */
  throttled(queue: string): string {
    return `${this.traffic}:throttled:${queue}`;
  }

  /** A hash of `rule` and `routes` for clients that send canvases directly (`core/runs/worker-driven/direct-rule.ts`). */
  directRule(queue: string): string {
    return `${this.traffic}:direct:${queue}`;
  }

  /** The queues that have or had a TaskQueue, by the second in which an operator last saw it (`expire-queues.lua`). */
  get seenQueues(): string {
    return `${this.#prefix}arp:queues`;
  }

  /** How many messages workers have claimed so far, by queue. */
  get taken(): string {
    return `${this.traffic}:taken`;
  }

  /** The names of all Celery workers' unacked sets (`UnackedSet`), each with its worker's latest report. */
  get unackedSets(): string {
    return `${this.#prefix}arp:books`;
  }

  /** The two keys that a Celery worker in a pool uses instead of kombu's shared `unacked` and `unacked_index`. */
  unackedSet(name: string): InFlightRecord {
    return { unacked: `${this.unacked}:${name}`, unackedIndex: `${this.unackedIndex}:${name}` };
  }

  /**
   * What happened to a task whose worker died. RabbitMQ requeues the message unchanged, so the message cannot carry
   * this. All queues share the list, so the queue's suffix of a tag is dropped (`on_rabbitmq/rabbit_record.py`).
   */
  lost(tag: string): string {
    return `${this.#prefix}arp:lost:${tag.replace(/\+[\da-f]{8}$/, '')}`;
  }

  /**
   * Messages that the operator must publish to RabbitMQ: those that only dead workers had, and those that RabbitMQ did
   * not accept.
   */
  get toRepublish(): string {
    return `${this.#prefix}arp:back`;
  }

  /** With RabbitMQ: which worker holds a call, or that its task has ended (`rabbitmq/in-flight/calls.lua`). */
  call(name: string): string {
    return `${this.#prefix}arp:call:${name}`;
  }

  /** With RabbitMQ: exists while a copy of a parked call may still be delivered (`rabbitmq/in-flight/park.lua`). */
  parked(call: string): string {
    return `${this.#prefix}arp:parked:${call}`;
  }

  /** With RabbitMQ: the queues whose messages were parked, scored by the second of the latest try to park some. */
  get parkedQueues(): string {
    return `${this.#prefix}arp:parked-queues`;
  }

  /**
   * With RabbitMQ: messages on their way back to RabbitMQ after the key rules were removed
   * (`rabbitmq/parking/unpark.lua`).
   */
  unparked(queue: string): string {
    return `${this.#prefix}arp:unparked:${queue}`;
  }

  /** With RabbitMQ: the process that is publishing the messages of `unparked`. Has a TTL. */
  unparkLock(queue: string): string {
    return `${this.#prefix}arp:unpark-lock:${queue}`;
  }

  /** With RabbitMQ: how to declare each queue, by its name. A queue without special settings has no entry. */
  get queueDeclarations(): string {
    return `${this.#prefix}arp:wishes`;
  }

  /** With RabbitMQ: the TypeScript worker that may consume from a queue with `x-single-active-consumer`. Has a TTL. */
  activeWorker(queue: string): string {
    return `${this.#prefix}arp:active:${queue}`;
  }

  /** With RabbitMQ: exists while a queue is full and refuses messages. Has a TTL. */
  full(queue: string): string {
    return `${this.#prefix}arp:full:${queue}`;
  }

  /** The nodenames of workers on RabbitMQ, scored by the time at which each was recorded. */
  get nodes(): string {
    return `${this.#prefix}arp:nodes`;
  }

  /**
   * Ids of messages that were withdrawn but not found in their queue, scored by the second in which they were marked.
   */
  get marked(): string {
    return `${this.#prefix}arp:marked`;
  }

  /** The prefix of the remote control commands that are stored for later workers (`remote-control/`). */
  get control(): string {
    return `${this.#prefix}arp:control:`;
  }

  /** The ids and stamps that clients have revoked (`revokes/discards.lua`). */
  get revoked(): string {
    return `${this.schedule}revoked`;
  }

  /** For each queue, the time up to which revokes have expired. The key exists while revokes are stored. */
  get revokeCutoffs(): string {
    return `${this.#prefix}arp:revoke-cutoffs`;
  }

  /** The ids that a revoke has put into `marked` for messages of this queue. */
  revokeMarks(queue: string): string {
    return `${this.#prefix}arp:revoke-marks:${queue}`;
  }

  /** The revoked ids whose messages workers have claimed from this queue. */
  discarded(queue: string): string {
    return `${this.#prefix}arp:discarded:${queue}`;
  }

  /**
   * The names of drops (deletions of waiting tasks) whose outcomes are not stored yet, scored by the second. Each drop
   * has a list of its messages, with this key as prefix.
   */
  get drops(): string {
    return `${this.#prefix}arp:drops`;
  }

  /** How many milliseconds the clock of this Redis is ahead of cluster time (`io/redis/cluster-clock.ts`). */
  get clockOffset(): string {
    return `${this.#prefix}arp:clock`;
  }

  /** The key prefix of the schedule, where messages wait for their eta (`redis/schedule.lua`). */
  get schedule(): string {
    return `${this.#prefix}arp:eta:`;
  }

  /** The key prefix of a queue's per-key queues (`keyed-queues/open-key-queues.lua`). */
  keyQueues(queue: string): string {
    return `${this.#prefix}arp:lines:${queue}$`;
  }

  /** The set of queues that have per-key queues. */
  get keyedQueues(): string {
    return `${this.#prefix}arp:lined`;
  }

  /**
   * The tags of running tasks that were acknowledged early, and so have left the in-flight record with this full key.
   * Has a TTL.
   */
  earlyTags(unackedSet: string): string {
    return `${this.#prefix}arp:early:${unackedSet}`;
  }

  /** The key prefix for the Celery beats of pools. The name of the app follows (`redis/redis-operator-broker.ts`). */
  get beat(): string {
    return `${this.#prefix}arp:beat:`;
  }

  /**
   * Tasks that workers recently received but have not registered: `[queue, task, pod UID]`, scored by the time of the
   * report.
   */
  get unknownTasks(): string {
    return `${this.#prefix}arp:unknown`;
  }

  /** The options with which Celery clients send each task, as workers last reported them: JSON, by task name. */
  get declared(): string {
    return `${this.#prefix}arp:declared`;
  }

  /** The same options for each app that the pools of a connection run, by app. `scope` names the connection. */
  declaredByApps(scope: string): string {
    return `${this.declared}:${scope}`;
  }

  /** A key prefix. Under a worker's nodename is a digest, and under that digest the options of the worker's tasks. */
  get reportedTasks(): string {
    return `${this.#prefix}arp:reported-tasks:`;
  }

  /** A sorted set of the wire formats that Celery pools have reported, by the time of the last report. */
  get wireFormats(): string {
    return `${this.#prefix}arp:wire-formats`;
  }

  /** The operator's replies to `unknownTasks`, which say where each task is registered, by `[queue, task]`. */
  get taskLocations(): string {
    return `${this.#prefix}arp:places`;
  }

  /**
   * The channel of one of kombu's fanout exchanges. Redis' pub/sub ignores databases, so the name contains the number.
   */
  channel(db: number, exchange: string): string {
    return `${this.#prefix}/${db}.${exchange}`;
  }

  /** When kombu's temporary bindings end. The operator adds its own when it asks workers. */
  get bindingDeadlines(): string {
    return `${this.#prefix}_kombu.binding_deadlines`;
  }

  /** The queues that get what is sent to one of kombu's exchanges. */
  binding(exchange: string): string {
    return `${this.#prefix}_kombu.binding.${exchange}`;
  }
}

/** The two Redis keys that record which messages workers have claimed and not yet acknowledged. */
export interface InFlightRecord {
  readonly unacked: string;
  readonly unackedIndex: string;
}

/** Maximum length of a wake-up list. One entry is enough, because a worker that wakes up wakes the next. */
export const MAX_WAKE_LIST_LENGTH = 64;

export const WAKE_LIST_TTL_SECONDS = 86_400;

/** How long the keys of a connection, a queue or a beat outlast their owner. Dead letters are among them, so it is long. */
export const ORPHANED_SECONDS = 90 * 86_400;

/** Maximum number of dead letters in a queue. The newest are retained. */
export const MAX_DEAD_LETTERS = limits.deadLetters;

/** How many dead letters one call checks for their age, so that it does not block the server for long. */
export const DEAD_LETTER_BATCH_SIZE = 500;

/** How long a pod's incarnation counter is retained after the pod is deleted. */
export const RETIRED_POD_TTL_SECONDS = 7 * 86_400;

/** The number of a pod's latest worker processes whose start time and cause of death are retained. */
export const KEPT_STARTS = 100;

/** Maximum duration of the investigation of a worker's death. */
export const DEATH_INVESTIGATION_SECONDS = 86_400;

/** How long the mark of a withdrawn id is retained: longer than any message should wait. */
export const MARKED_SECONDS = 7 * 86_400;

/** With this prefix, an id among the marks has as its score the time at which a Celery worker may kill the task. */
export const KILL_MARK_PREFIX = 'kill:';

/** Maximum number of messages that one call of the schedule script handles. */
export const MESSAGE_BATCH_SIZE = 200;

/** How long a revoke also applies to messages that are sent after it: Celery's `REVOKE_EXPIRES`. */
export const REVOKED_MS = 3 * 3_600_000;

/** Maximum time for which a revoke is stored. */
export const MAX_REVOKE_AGE_MS = MARKED_SECONDS * 1_000;
