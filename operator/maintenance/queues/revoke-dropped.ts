// Finishes a drop, in which a user removes waiting messages from a queue. It stores a REVOKED result for each dropped
// task and reports it to the task's chord, so that no client or chord waits forever.
import { randomUUID } from 'node:crypto';
import { isLinked, type JobRecord } from '#core/tasks/attempts/jobs/job-records.ts';
import { recordOfMessage } from '#core/tasks/attempts/jobs/message-links.ts';
import { chunksOf } from '#core/base/chunks.ts';
import { celeryPriority } from '#core/celery/celery-priority.ts';
import { decodeTaskMessage, type Inflate } from '#core/celery/decode-task-message.ts';
import { encodeTaskMessage } from '#core/celery/encode-task-message.ts';
import { celeryException, encodeException } from '#core/celery/results/exception.ts';
import { isoOf } from '#core/base/iso-date.ts';
import { encodeResultMeta, type ResultMeta } from '#core/celery/results/result-meta.ts';
import type { TaskMessage } from '#core/celery/task-message.ts';
import type { ChordPart, TaskEffects } from '#core/tasks/execution/settle.ts';
import type { SettleContext } from '#core/tasks/execution/settle-context.ts';
import { settleDrop, withCarriedErrbacks } from '#core/tasks/execution/settle-drop.ts';
import type { TaskQueue } from '#core/resources/task-queue/task-queue.ts';
import { AttemptStatsStore } from '#io/attempts/attempt-stats-store.ts';
import { messageId, messageStepId } from '#io/brokers/message-text.ts';
import type { Drop } from '#io/brokers/waiting-search.ts';
import { decompressedText } from '#io/compression/decompress.ts';
import { reportChordPart } from '#io/results/chord-report.ts';
import { RedisChordCounter } from '#io/results/redis/redis-chord-counter.ts';
import type { OpenConnection } from '../../connections/connection-state.ts';
import { clientIdsOfMessage } from '../../canvas-intake/read-canvas.ts';
import { resultsOnRedis } from '../../engine/registry/results-on-redis.ts';
import { finalResultBatchSize, requestCopies } from '../../engine/client-ids/store-final-results.ts';

export interface DropContext {
  readonly connection: OpenConnection;
  /** Undefined if the TaskQueue has been deleted. */
  readonly taskQueue: TaskQueue | undefined;
  /** The names of the TaskQueues whose apps have a result store of their own. */
  readonly withOwnResults: ReadonlySet<string>;
}

/**
 * Marks the dropped tasks, and whatever depends on them, as REVOKED. Idempotent: the broker retains the messages until
 * everything is stored. Throws `BrokerUnavailable` and `ResultStoreUnavailable`.
 */
export async function revokeDropped(drop: Drop, dropContext: DropContext): Promise<void> {
  const writer = new DropResultWriter(drop.queue, dropContext);
  const metas: ResultMeta[] = [];
  const parts: (readonly [TaskMessage, ChordPart])[] = [];
  const messages = (await drop.texts()).map((text) => ({ text, message: decodeTaskMessage(text, inflate) }));
  for (const { text, message } of messages) {
    for (const id of message.ok ? idsWithin(text, dropContext) : idsOfUnreadable(text)) metas.push(revoked(id));
    if (!message.ok) continue;
    const { store, chordParts } = settleDrop(message.value, writer.context);
    for (const meta of store) metas.push(meta.id === message.value.id ? { ...meta, name: message.value.task } : meta);
    for (const { id } of store) writer.replyQueues.set(id, message.value.replyTo);
    for (const part of chordParts) parts.push([message.value, part]);
  }
  await writer.store(metas);
  for (const [message, part] of parts) await writer.report(message, part);
  const linked = messages.flatMap(({ text, message }) => (!message.ok || mayBeLinked(message.value) ? text : []));
  await recordSteps(linked, drop, dropContext);
  await drop.forget();
}

const inflate: Inflate = (type, body) => decompressedText(type, Buffer.from(body, 'base64'));

/** Spares the drop of a large backlog of single tasks from parsing each message twice. */
function mayBeLinked({ group, parentId, embed }: TaskMessage): boolean {
  return (group ?? parentId) !== null || embed.chain.length > 0;
}

/** Without this record, a dropped step would vanish from its job, or still seem to be next. */
function recordSteps(texts: readonly string[], drop: Drop, { connection, taskQueue }: DropContext): Promise<void> {
  const queue = taskQueue?.metadata.name ?? drop.queue;
  const { results: client, settings, namespaceUid = '', ref } = connection;
  const seenAtMs = Date.now();
  const records = texts.flatMap((text): JobRecord | [] => {
    const entry = { mark: '', bytes: text.length, head: text, tail: undefined };
    return recordOfMessage({ entry, isScheduled: false, queue, seenAtMs }, inflate) ?? [];
  });
  const location = { client, prefix: settings.resultKeyPrefix, namespaceUid: namespaceUid || ref.namespace };
  return new AttemptStatsStore(location).dropped.add(records.filter(isLinked));
}

/** The client ids of the tasks in a sent canvas that has not started. */
function idsWithin(text: string, { taskQueue }: DropContext): readonly string[] {
  return taskQueue?.spec.canvases === undefined ? [] : clientIdsOfMessage(text).ids;
}

function idsOfUnreadable(text: string): readonly string[] {
  return [...new Set([messageId(text), messageStepId(text)])].filter((id) => id !== undefined);
}

function revoked(id: string): ResultMeta {
  const resultText = encodeException(celeryException('TaskRevokedError', 'dropped'));
  return { id, status: 'REVOKED', resultText, dateDone: isoOf(Date.now()) };
}

class DropResultWriter {
  readonly context: SettleContext = {
    nowMs: Date.now(),
    newId: randomUUID,
    arityOf: () => undefined,
    origin: 'arpeggio',
  };
  /** By task id, the `reply_to` of the dropped message. */
  readonly replyQueues = new Map<string, string>();
  readonly #queue: string;
  readonly #dropContext: DropContext;
  readonly #chords: RedisChordCounter;

  constructor(queue: string, dropContext: DropContext) {
    this.#queue = queue;
    this.#dropContext = dropContext;
    this.#chords = new RedisChordCounter(
      dropContext.connection.results,
      dropContext.connection.settings.resultKeyPrefix,
    );
  }

  async store(metas: readonly ResultMeta[]): Promise<void> {
    const { connection, taskQueue, withOwnResults } = this.#dropContext;
    const results = resultsOnRedis(connection);
    for (const part of chunksOf(metas, finalResultBatchSize)) {
      // No worker ever held the task.
      const textOf = (meta: ResultMeta): string => encodeResultMeta({ ...meta, worker: undefined });
      await results.store(part.map((meta) => ({ id: meta.id, text: textOf(meta), isForWorkers: true })));
      if (!withOwnResults.has(taskQueue?.metadata.name ?? '')) continue;
      const ids = part.map(({ id }) => id);
      const replyTo = Object.fromEntries(ids.map((id) => [id, this.replyQueues.get(id) ?? '']));
      const to = { broker: connection.ref.name, queue: this.#queue, replyTo };
      await requestCopies(ids, to, { broker: connection.broker, newTag: randomUUID });
    }
  }

  /** Reports to a chord as a worker does. If its body fails, another chord may wait for that body. */
  async report(message: TaskMessage, part: ChordPart): Promise<void> {
    const { context } = this;
    const { leavings, finish } = await reportChordPart(message, part, { ports: { chords: this.#chords }, context });
    await this.store(leavings.store);
    await this.#publish(withCarriedErrbacks(leavings, part, context));
    for (const next of leavings.chordParts) await this.report(message, next);
    await finish();
  }

  async #publish({ publish, chords }: TaskEffects): Promise<void> {
    const { broker, ref } = this.#dropContext.connection;
    for (const [groupId, { reports, nesting }] of chords) await this.#chords.expect(groupId, reports, nesting);
    if (publish.length === 0) return;
    await broker.publish(
      publish.map((draft) => {
        const { queue, priority: number = 0 } = draft;
        const priority = broker.traits.servesHighestFirst ? number : celeryPriority(number);
        return {
          destination: { broker: ref.name, queue, priority, isForCelery: true },
          message: encodeTaskMessage(draft),
        };
      }),
    );
  }
}
