// Requeues the in-flight messages of dead or unresponsive Celery workers, and deletes abandoned unacked sets. Each
// start of a Celery worker's container records its in-flight messages in its own unacked set in Redis.
import { chunksOf } from '#core/base/chunks.ts';
import { entries, objectOf } from '#core/base/json-span.ts';
import { markLost } from '#core/celery/headers/redelivery.ts';
import { redisScript } from '../../../redis/redis-script.ts';
import { removeAbandonedSetsLua } from '../../lua-scripts.ts';
import type { WorkerEnd } from '../../broker.ts';
import { parseUnackedSet, type UnackedSet } from '../../unacked-set.ts';
import { MARKED_SECONDS } from '../../broker-keys.ts';
import { byClaimOrder, parseTag } from '../../delivery-tag.ts';
import { hadStarted } from '../../lost-messages.ts';
import { withBrokerErrors } from '../broker-errors.ts';
import { CeleryQueueResolver, routingIn } from './celery-queue-resolver.ts';
import { requeueInFlight, type RequeuePorts } from './requeue-in-flight.ts';
import { messageInEntry, requeueMoveOf, type LostMessage, type RequeueMove } from './requeue-target.ts';
import { SharedScan } from './shared-scan.ts';

/** The member of an unacked set's index that is not a message. Its score is the time of the worker's last report. */
export const LAST_REPORT_MEMBER = 'arp:reported';

const SET_BATCH_SIZE = 500;

/** The suffix of a tag whose message the worker has acknowledged, so that RabbitMQ no longer has it. */
const ACKNOWLEDGED_SUFFIX = '!';

const removeAbandoned = redisScript(removeAbandonedSetsLua);

/** The unacked sets of all Celery workers on one broker. Methods throw `BrokerUnavailable`. */
export class UnackedSets {
  readonly #ports: RequeuePorts;
  readonly #queues: CeleryQueueResolver;
  readonly #byPod: SharedScan<ReadonlyMap<string, readonly UnackedSet[]>>;
  readonly #removeAbandoned: SharedScan<number>;

  constructor(ports: RequeuePorts) {
    this.#ports = ports;
    this.#queues = new CeleryQueueResolver(ports.client, ports.keys);
    this.#byPod = new SharedScan<ReadonlyMap<string, readonly UnackedSet[]>>(
      async () => Map.groupBy(await this.list(), ({ podUid }) => podUid),
      ({ size }) => size,
    );
    this.#removeAbandoned = new SharedScan(async () => {
      const names = await ports.client.hkeys(ports.keys.unackedSets);
      for (const part of chunksOf(names, SET_BATCH_SIZE))
        await removeAbandoned.run(ports.client, [], [ports.keys.list(''), ...part]);
      return names.length;
    }, Number);
  }

  /** The unacked sets of all pods, the oldest first. */
  async list(): Promise<readonly UnackedSet[]> {
    const names = await withBrokerErrors(this.#ports.client.hkeys(this.#ports.keys.unackedSets));
    return names.flatMap((name) => parseUnackedSet(name) ?? []).sort((one, other) => one.n - other.n);
  }

  /**
   * Requeues the messages of all starts below `firstLiveIncarnation`. Deletes unacked sets that are no longer needed,
   * also those of other pods.
   */
  async requeueAndRemove(podUid: string, firstLiveIncarnation: number, end: WorkerEnd): Promise<number> {
    const { client, keys } = this.#ports;
    let moved = 0;
    for (const unackedSet of await this.#setsOf(podUid)) {
      if (unackedSet.n >= firstLiveIncarnation) continue;
      moved += await this.#requeue(unackedSet, end);
      await withBrokerErrors(client.del(keys.lease(`${podUid}.${unackedSet.n}`)));
    }
    // A set with a message that could not be requeued stays for the next attempt.
    await withBrokerErrors(this.#removeAbandoned.run());
    return moved;
  }

  /** Requeues the messages of all starts, although the latest may be alive. */
  async requeueAll(podUid: string, end: WorkerEnd): Promise<number> {
    let moved = 0;
    for (const unackedSet of await this.#setsOf(podUid)) moved += await this.#requeue(unackedSet, end);
    return moved;
  }

  async #setsOf(podUid: string): Promise<readonly UnackedSet[]> {
    return (await this.#byPod.run()).get(podUid) ?? [];
  }

  async #requeue({ name, podUid, n }: UnackedSet, end: WorkerEnd): Promise<number> {
    const { client, keys } = this.#ports;
    const record = keys.unackedSet(name);
    const index = await withBrokerErrors(client.zrange(record.unackedIndex, '0', '-1'));
    const reportedMs =
      Number((await withBrokerErrors(client.zscore(record.unackedIndex, LAST_REPORT_MEMBER))) ?? 0) * 1_000;
    const isOnRabbit = await this.#isOnRabbit(name);
    const tags = index.filter((tag) => tag !== LAST_REPORT_MEMBER).sort(byClaimOrder);
    const held = {
      incarnation: `${podUid}.${n}`,
      record,
      tags,
      queueOf: ([, entry]: readonly [string, string]) => this.#queueOf(name, entry),
      mayHaveStarted: (text: string, scoreMs: number) => mayHaveStarted(text, scoreMs, reportedMs),
      ...(isOnRabbit ? { restore: requeueMovesOnRabbit(this.#ports) } : {}),
    };
    const moved = await requeueInFlight(this.#ports, held, end);
    if (isOnRabbit) for (const tag of tags) await withBrokerErrors(client.expire(keys.lost(tag), MARKED_SECONDS));
    return moved;
  }

  async #isOnRabbit(name: string): Promise<boolean> {
    const about = await withBrokerErrors(this.#ports.client.hget(this.#ports.keys.unackedSets, name));
    return /"broker":\s*"RabbitMQ"/.test(about ?? '');
  }

  async #queueOf(setName: string, entry: string): Promise<string | undefined> {
    const routing = routingIn(entry);
    return routing === undefined ? undefined : this.#queues.queueOf(setName, routing);
  }
}

/** A suspect that waits in the worker until it may run alone has a score in the far future. */
const WAITING_SUSPECT_MS = 86_400_000;
const REPORT_INTERVAL_MS = 2_000;

function mayHaveStarted(text: string, scoreMs: number, reportedMs: number): boolean {
  const lastMs = Math.max(reportedMs, reportedMs === 0 ? scoreMs : 0);
  return scoreMs < lastMs + WAITING_SUSPECT_MS && hadStarted(text, lastMs + REPORT_INTERVAL_MS);
}

/**
 * Decides what happens to the messages that Redis lists for a dead Celery worker, when RabbitMQ is the broker. RabbitMQ
 * itself redelivers the unacknowledged ones. For each of those, Redis stores only the headers that record the worker's
 * death, and the next worker adds them to the redelivered message. A message that the worker had already acknowledged
 * must be published to RabbitMQ again. A message that came from a per-key queue in Redis is recognized by the format of
 * its tag, and is requeued to its Redis list.
 */
function requeueMovesOnRabbit({ keys, lists }: RequeuePorts): (lost: LostMessage, tag: string) => RequeueMove {
  return (lost, tag) => {
    if (parseTag(tag) !== undefined) return requeueMoveOf(lost, { keys, lists });
    const { entry, loss, queue } = lost;
    const original = messageInEntry(entry);
    const text = (loss === undefined ? undefined : markLost(original, loss)) ?? original;
    return tag.endsWith(ACKNOWLEDGED_SUFFIX)
      ? [keys.toRepublish, '', text]
      : [keys.lost(tag), '', arpeggioHeaders(text, queue)];
  };
}

/** Names the queue, because a message with the same id may be redelivered in another one (`copies.lua`). */
function arpeggioHeaders(text: string, queue: string): string {
  const headers = entries(entries(text)?.get('headers') ?? '') ?? new Map<string, string>();
  const own = [...headers].filter(([name]) => name.startsWith('arpeggio_'));
  return objectOf(new Map([...own, ['arpeggio_lost_from', JSON.stringify(queue)]]));
}
