// The types of a Celery task message (protocol 2), and the names of the headers that Arpeggio adds to it.
import type { JsonText } from '../base/json-text.ts';
import type { Embed } from './embed.ts';

/** `[hard, soft]` in seconds; null for no limit. */
export type TimeLimit = readonly [hard: number | null, soft: number | null];

/** A decoded task message, as a worker sees it. Dates are ISO 8601 text. */
export interface TaskMessage {
  readonly id: string;
  readonly task: string;
  /** The text of an array, numbers as written. */
  readonly argsText: JsonText;
  /** The text of an object, numbers as written. */
  readonly kwargsText: JsonText;
  readonly embed: Embed;
  readonly shadow: string | null;
  readonly eta: string | null;
  readonly expires: string | null;
  /** The id of the group, or of the chord's header, that the task belongs to. */
  readonly group: string | null;
  /** The position of this task's result in the list that its chord's body gets. */
  readonly groupIndex: number | null;
  readonly retries: number;
  readonly timelimit: TimeLimit;
  readonly rootId: string;
  readonly parentId: string | null;
  /** null when the sender did not know the task. */
  readonly ignoreResult: boolean | null;
  readonly replacedTaskNesting: number;
  readonly stampedHeaders: JsonText;
  readonly stamps: JsonText;
  /** Headers that Celery does not know, by name. Retries keep them. */
  readonly headers: ReadonlyMap<string, JsonText>;
  readonly replyTo: string;
  readonly priority: number;
  /** The routing key, which by default is the queue's name. */
  readonly routingKey: string;
  /** The broker has delivered this message before. */
  readonly redelivered: boolean;
}

/** What a publisher must provide; everything else has Celery's default. */
export type TaskMessageDraft = Pick<TaskMessage, 'id' | 'task' | 'argsText' | 'kwargsText'> &
  Partial<Omit<TaskMessage, 'routingKey' | 'redelivered'>> & {
    /** The name of the queue on the broker. */
    readonly queue: string;
    /** Unique for each publication, even of the same message. Usually a UUID. */
    readonly deliveryTag: string;
    /** The name of the sender, for information only. Default: `arpeggio`. */
    readonly origin?: string;
    /** What workers show instead of the arguments. Default: only whether there are any. */
    readonly argsrepr?: JsonText;
    readonly kwargsrepr?: JsonText;
    /** Milliseconds until `expires`. RabbitMQ enforces it, Redis ignores it. */
    readonly expirationMs?: number;
  };

/** Header of every message of a run: `<uid>/<step>/<member>`. Attempts and rounds do not change it. */
export const keyHeader = 'arpeggio_key';

/**
 * Header of a task with `cache`: its result must name the worker, so that the operator knows which image produced it.
 */
export const nameWorkerHeader = 'arpeggio_name_worker';

/**
 * Header of a message whose first argument is a batch of a map, and not the item of a single call. It holds the task's
 * name, because applications copy a task's headers to other tasks.
 */
export const batchHeader = 'arpeggio_batch';

/** Header of a message that must not run again after its worker was lost: `"Fail"`. */
export const onLostHeader = 'arpeggio_on_lost';

/**
 * Header of a requeued message: `[retries, deliveries]`. Messages that older releases stored lack `deathsHeader`.
 */
export const deliveriesHeader = 'arpeggio_deliveries';

/**
 * Header of a message that was lost with its worker: how often it may have caused the death, as `[retries, deaths]`.
 */
export const deathsHeader = 'arpeggio_deaths';

/**
 * Header of a message that was lost with its worker: the workers whose loss counts against it, as `[retries,
 * "<podUID>.<n>", …]`. The causes of their deaths are stored under these names.
 */
export const lostWithHeader = 'arpeggio_lost_with';

/**
 * Header with the number of workers that a task may kill, while running alone, before it is retried in another queue:
 * `1`. Without it, a task may kill three and is then not run again.
 */
export const maxDeathsHeader = 'arpeggio_most_deaths';

/** Header of a message that may have caused a worker's death: `[retries, death, atOnce]` (`Suspicion`). */
export const suspectHeader = 'arpeggio_suspect';

/**
 * Header of a message that workers passed on because its task is not registered with them: the time of the first
 * occurrence, in milliseconds since 1970.
 */
export const unknownSinceHeader = 'arpeggio_unknown_since';

/**
 * Header of a dead letter that was sent again: how many times, and when it first became a dead letter, as `[count,
 * "2027-01-31T08:00:00.000Z"]`.
 */
export const resentHeader = 'arpeggio_sent_again';

/**
 * Header whose value differs for each attempt of a beat to send one message to RabbitMQ. It is kept when the message is
 * requeued.
 */
export const beatSendingHeader = 'arpeggio_beat_copy';
