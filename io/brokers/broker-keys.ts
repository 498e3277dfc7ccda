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

  /** A list by its name in kombu (`queueKey`). */
  list(name: string): string {
    return this.#prefix + name;
  }

  /** The list that wakes idle workers of a queue: publishers push a byte, and workers wait for one. */
  bell(queue: string): string {
    return `${this.#prefix}arp:bell:${queue}`;
  }

  /** Messages that will never run, newest first, as JSON objects `{reason, message, at, text}`. */
  dead(queue: string): string {
    return `${this.#prefix}arp:dead:${queue}`;
  }

  /** Counts the worker processes of a pod. Every process with a lower number is gone. */
  counter(podUid: string): string {
    return `${this.#prefix}arp:i:${podUid}`;
  }

  /** When the latest worker processes of a pod began, and why they died (`redis/death-causes.ts`). It goes with the counter. */
  lives(podUid: string): string {
    return `${this.#prefix}arp:lives:${podUid}`;
  }

  lease(incarnation: string): string {
    return `${this.#prefix}arp:w:${incarnation}`;
  }

  /** Exists while the workers of this pod must take no messages. It expires by itself. */
  rest(podUid: string): string {
    return `${this.#prefix}arp:rest:${podUid}`;
  }

  /** Only with RabbitMQ. Exists while this Celery worker may run tasks that it has not recorded yet (`record.lua`). */
  batching(incarnation: string): string {
    return `${this.#prefix}arp:batching:${incarnation}`;
  }

  /** Only with RabbitMQ: when a redelivered message last began. It expires by itself. */
  get lastCopy(): string {
    return `${this.#prefix}arp:last-copy`;
  }

  /** A number: requests of this worker for messages are void if their first tag has a lower one. It expires by itself. */
  void(incarnation: string): string {
    return `${this.#prefix}arp:void:${incarnation}`;
  }

  /** Deaths of workers under investigation: the number of suspects left, by the dead worker. */
  get deaths(): string {
    return `${this.#prefix}arp:deaths`;
  }

  /** What workers may take from a queue (`rulesText`), by queue. Further keys below it say what they took. */
  get traffic(): string {
    return `${this.#prefix}arp:traffic`;
  }

  /** The queues that keep the messages of failed tasks, each with the number of dead letters that it keeps. */
  get keptFailures(): string {
    return `${this.traffic}:failed`;
  }

  /** A hash with the `rule` and the `routes` for clients that send canvases directly (`core/sent-canvases/direct-rule.ts`). */
  directRule(queue: string): string {
    return `${this.traffic}:direct:${queue}`;
  }

  /** The queues that have or had a TaskQueue, by the second in which an operator last saw it (`expire-queues.lua`). */
  get seenQueues(): string {
    return `${this.#prefix}arp:queues`;
  }

  /** How many messages workers have taken so far, by queue. */
  get taken(): string {
    return `${this.traffic}:taken`;
  }

  /** The names of all Celery workers' books (`CeleryBook`), each with what its worker says of itself. */
  get books(): string {
    return `${this.#prefix}arp:books`;
  }

  /** The two keys in which a Celery worker of ours keeps what kombu otherwise keeps in `unacked` and `unacked_index`. */
  book(name: string): Book {
    return { unacked: `${this.unacked}:${name}`, unackedIndex: `${this.unackedIndex}:${name}` };
  }

  /** What happened to a task whose worker is gone. RabbitMQ itself returns its message, which cannot say it. */
  lost(tag: string): string {
    return `${this.#prefix}arp:lost:${tag}`;
  }

  /** Messages for the operator to send to RabbitMQ: those that only gone workers had, and those that it did not take. */
  get back(): string {
    return `${this.#prefix}arp:back`;
  }

  /** With RabbitMQ: who has a call, or that its task is over (`rabbitmq/held-messages/calls.lua`). */
  call(name: string): string {
    return `${this.#prefix}arp:call:${name}`;
  }

  /** With RabbitMQ: exists while a copy of a parked call may come (`rabbitmq/held-messages/park.lua`). */
  parked(call: string): string {
    return `${this.#prefix}arp:parked:${call}`;
  }

  /** With RabbitMQ: the queues of which messages were parked, by the second at which that was last tried. */
  get parkedQueues(): string {
    return `${this.#prefix}arp:parked-queues`;
  }

  /** With RabbitMQ: messages on their way back to it, after the rules by key have gone (`rabbitmq/parking/unpark.lua`). */
  unparked(queue: string): string {
    return `${this.#prefix}arp:unparked:${queue}`;
  }

  /** With RabbitMQ: how a queue is to be made, by its name; absent for one without wishes. */
  get wishes(): string {
    return `${this.#prefix}arp:wishes`;
  }

  /** With RabbitMQ: the TypeScript worker that may take from a queue with `x-single-active-consumer`. It expires by itself. */
  activeWorker(queue: string): string {
    return `${this.#prefix}arp:active:${queue}`;
  }

  /** With RabbitMQ: exists while a queue is full and refuses messages. It expires by itself. */
  full(queue: string): string {
    return `${this.#prefix}arp:full:${queue}`;
  }

  /** The nodenames of workers on RabbitMQ, by the time when each was written down. */
  get nodes(): string {
    return `${this.#prefix}arp:nodes`;
  }

  /** Ids of messages that were withdrawn but not found in their queue, by the second in which they were marked. */
  get marked(): string {
    return `${this.#prefix}arp:marked`;
  }

  /** The ids and stamps that clients have revoked (`revokes/discards.lua`). */
  get revoked(): string {
    return `${this.schedule}revoked`;
  }

  /** Up to when revokes have ended for each queue. It exists while revokes are stored. */
  get revokeCutoffs(): string {
    return `${this.#prefix}arp:revoke-cutoffs`;
  }

  /** The ids that a revoke has put into `marked` for messages of this queue. */
  revokeMarks(queue: string): string {
    return `${this.#prefix}arp:revoke-marks:${queue}`;
  }

  /** The revoked ids whose messages workers have taken from this queue. */
  discarded(queue: string): string {
    return `${this.#prefix}arp:discarded:${queue}`;
  }

  /** The names of drops whose ends are not stored yet, by the second. Each has a list of its messages below this key. */
  get drops(): string {
    return `${this.#prefix}arp:drops`;
  }

  /** What the keys of the schedule begin with: messages that wait for their eta (`redis/schedule-script.ts`). */
  get schedule(): string {
    return `${this.#prefix}arp:eta:`;
  }

  /** What the keys begin with in which the messages of a queue wait by key (`key-lines/open-lines.lua`). */
  lines(queue: string): string {
    return `${this.#prefix}arp:lines:${queue}$`;
  }

  /** The queues that have such keys. */
  get linedQueues(): string {
    return `${this.#prefix}arp:lined`;
  }

  /** The tags of running tasks whose messages have left this book, given by its whole key. It expires by itself. */
  earlyTags(book: string): string {
    return `${this.#prefix}arp:early:${book}`;
  }

  /** What the keys of the beats of pools begin with. The name of the app follows (`redis/read-beat.ts`). */
  get beat(): string {
    return `${this.#prefix}arp:beat:`;
  }

  /** Tasks that workers took recently and do not know: `[queue, task, pod UID]`, by the time of the question. */
  get unknownTasks(): string {
    return `${this.#prefix}arp:unknown`;
  }

  /** How Celery clients send each task, as its workers said last: options by the name of the task, as JSON. */
  get declared(): string {
    return `${this.#prefix}arp:declared`;
  }

  /** The same for each app that the pools of a connection run, by the app. `scope` names the connection. */
  declaredByApps(scope: string): string {
    return `${this.declared}:${scope}`;
  }

  /** The operator's answers about these tasks, by `[queue, task]`. */
  get taskPlaces(): string {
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

/** Where claimed messages are recorded. */
export interface Book {
  readonly unacked: string;
  readonly unackedIndex: string;
}

/** The longest list of bytes that wake workers. One is enough: a worker that wakes up wakes the next. */
export const BELL_BYTES = 64;

export const BELL_SECONDS = 86_400;

/** How long the keys of a connection, a queue or a beat outlast their owner. Dead letters are among them, so it is long. */
export const ORPHANED_SECONDS = 90 * 86_400;

/** How many dead letters a queue keeps, the newest. */
export const DEAD_LETTERS = limits.deadLetters;

/** How long the counter of a pod's worker processes is kept after the pod is gone. */
export const RETIRED_SECONDS = 7 * 86_400;

/** Of so many worker processes of a pod, the beginning and the cause of death are kept. */
export const KEPT_STARTS = 100;

/** How long the death of a worker is investigated at most. */
export const DEATH_SECONDS = 86_400;

/** How long a mark is kept: longer than any message should wait. */
export const MARKED_SECONDS = 7 * 86_400;

/** One call to the schedule handles so many messages at most. */
export const MESSAGES_A_CALL = 200;

/** How long a revoke also holds for messages that are sent after it: Celery's `REVOKE_EXPIRES`. */
export const REVOKED_MS = 3 * 3_600_000;

/** How long a revoke is stored at most. */
export const MAX_REVOKE_AGE_MS = MARKED_SECONDS * 1_000;
