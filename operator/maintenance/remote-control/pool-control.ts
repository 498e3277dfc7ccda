// Receives Celery's remote control on behalf of the Celery pools of one connection, which may have no pod to hear it.
// It stores what later pods need, answers for sleeping pools, and reports each pool's `status.remoteControl`.
import { isDeepStrictEqual } from 'node:util';
import { defined } from '#core/base/defined.ts';
import { msOf, secondsTimeOf } from '#core/base/iso-date.ts';
import { isAddressedTo, type ControlRequest } from '#core/celery/control/control-message.ts';
import { isPoolCommand, poolCommandOf, type PoolCommand } from '#core/celery/control/pool-command.ts';
import { classifyBroadcast, EVENTS_HOLD_SECONDS, type StoredBroadcast } from '#core/celery/control/stored-broadcast.ts';
import type { RemoteControlStatus } from '#core/resources/worker-pool/remote-control.ts';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import { ControlStore } from '#io/brokers/control-store.ts';
import type { SendReply } from '#io/brokers/schedule.ts';
import { keyOf } from '#io/kube/object.ts';
import { celeryPoolsOn } from '../../observed/pool-apps.ts';
import { isLivePod, podFactsOf } from '../../observed/workers/pod-facts.ts';
import { queuesServed } from '../../observed/workers/worker-groups.ts';
import type { JobDeps, JobScope } from '../job.ts';
import { PoolCommands } from './pool-commands.ts';
import { canWake, sleepingAnswer, sleepingNodename } from './sleeping-pool.ts';

const hourMs = 3_600_000;
const dayMs = 86_400_000;
const refreshEveryMs = 500;
/** Flower repeats `enable_events` every five seconds. */
const renewEventsMs = (EVENTS_HOLD_SECONDS * 1_000) / 4;

const failures = {
  store: { message: 'a remote control command could not be stored; later workers will not get it', level: 'warn' },
  read: { message: 'the stored remote control commands could not be read; trying again', key: 'control' },
} as const;

export class PoolControl {
  readonly #deps: JobDeps;
  readonly #scope: JobScope;
  readonly #store: ControlStore;
  /** These two are keyed by the pool's UID. */
  readonly #commands = new Map<string, PoolCommands>();
  readonly #missed = new Map<string, RemoteControlStatus['missed']>();
  #previous: Promise<unknown> = Promise.resolve();
  #lastEvents = { id: '', atMs: 0 };
  #hasNewBroadcasts = true;
  #droppedAtMs = 0;
  #refreshAtMs = 0;

  constructor(deps: JobDeps, scope: JobScope) {
    this.#deps = deps;
    this.#scope = scope;
    this.#store = new ControlStore(scope.connection.brokerClient, scope.connection.settings.keyPrefix);
  }

  receive(raw: string, sendReply: SendReply): void {
    const pools = this.#pools();
    if (pools.length === 0) return;
    const { request, stored } = classifyBroadcast(raw);
    if (stored !== undefined) void this.#scope.attempt(failures.store, () => this.#inOrder(() => this.#keep(stored)));
    if (request === undefined) return;
    const command = poolCommandOf(request);
    for (const pool of pools) {
      void this.#scope.attempt(failures.store, async () => {
        const answer = command ? await this.#inOrder(() => this.#obey(pool, command)) : this.#answer(pool, request);
        if (answer !== undefined) sendReply(sleepingNodename(pool), request, answer);
      });
    }
  }

  /** Follows changes of the pools. While they have no pods and get no commands, it sends nothing to Redis. */
  refresh(): void {
    if (this.#deps.nowMs() < this.#refreshAtMs) return;
    this.#refreshAtMs = this.#deps.nowMs() + refreshEveryMs;
    const read = async (): Promise<void> => {
      if (this.#pools().length === 0) return;
      await this.#sync(this.#hasNewBroadcasts);
      if (this.#hasNewBroadcasts) this.#droppedAtMs = (await this.#store.droppedAtMs()) ?? 0;
      this.#hasNewBroadcasts = false;
      this.#report();
    };
    void this.#scope.attempt(failures.read, () => this.#inOrder(read));
  }

  async #keep(stored: StoredBroadcast): Promise<void> {
    const { eventsId, method = '' } = stored;
    const nowMs = this.#deps.nowMs();
    if (eventsId === this.#lastEvents.id && nowMs < this.#lastEvents.atMs + renewEventsMs) return;
    // An edit from before this command must not end it. `refresh` repeats a sync that fails.
    await this.#sync(false).catch(() => undefined);
    await this.#store.addBroadcast(stored);
    if (eventsId === undefined) this.#hasNewBroadcasts = true;
    else this.#lastEvents = { id: eventsId, atMs: nowMs };
    if (isPoolCommand(method)) for (const pool of this.#pools()) this.#recordMissed(pool, method);
  }

  /** Resolves to the pool's reply, if it has no worker to give one. */
  async #obey({ metadata }: WorkerPool, command: PoolCommand): Promise<object | undefined> {
    // The pool may have changed while this call waited.
    const pool = this.#pools().find((each) => each.metadata.uid === metadata.uid);
    if (pool === undefined) return undefined;
    const { method, target } = command;
    if (!actsAsOneWorker(pool)) {
      const changesNothing = method === (this.#queuesOf(pool).includes(target) ? 'add_consumer' : 'cancel_consumer');
      if (!changesNothing) this.#recordMissed(pool, method);
      return undefined;
    }
    const holds = await this.#commandsOf(pool).add(pool, command);
    this.#report();
    if (!this.#isAsleep(pool)) return undefined;
    return holds
      ? { ok: `${method} for ${target} holds for the next pods` }
      : { error: 'the pool has too many commands, or this one is too long; restart the pool to end the others' };
  }

  #answer(pool: WorkerPool, request: ControlRequest): unknown {
    if (!this.#isAsked(pool, request)) return undefined;
    const { commands = [] } = this.#statusOf(pool);
    const answer = sleepingAnswer(request, pool, { queues: this.#queuesOf(pool), commands });
    if (actsAsOneWorker(pool)) return answer;
    if (answer !== undefined) this.#recordMissed(pool, request.method);
    return undefined;
  }

  #isAsked(pool: WorkerPool, request: ControlRequest): boolean {
    // The operator's own queries count real workers.
    const isFromClient = request.reply?.routingKey.startsWith('arpeggio-') === false;
    if (!isFromClient || !isAddressedTo(sleepingNodename(pool), request)) return false;
    // A health check asks those who answered its ping for their queues. The pool may have woken in between.
    const isFollowUp = request.method === 'active_queues' && request.destination !== undefined;
    return isFollowUp ? canWake(pool) : this.#isAsleep(pool);
  }

  /** A pool sleeps until its first pod is ready. A leader that is cut off could not start one. */
  #isAsleep(pool: WorkerPool): boolean {
    const { reflectors, leadership } = this.#deps;
    const hasWorker = reflectors.pods.group(keyOf(pool)).some((pod) => isLivePod(pod) && podFactsOf(pod).isReady);
    const ignoresJson = this.#commands.get(pool.metadata.uid)?.stored?.ignoresJson === true;
    return !hasWorker && !ignoresJson && canWake(pool) && leadership.isCertain();
  }

  /** The first command of an hour stays, so that health checks cause few writes of the status. */
  #recordMissed({ metadata: { uid }, spec }: WorkerPool, method: string): void {
    const at = hourOf(this.#deps.nowMs());
    const known = this.#missed.get(uid);
    const isNews = known?.at !== at || (isPoolCommand(method) && !isPoolCommand(known.method));
    if (spec.autoscaling !== undefined && isNews) this.#missed.set(uid, { method, at });
  }

  async #sync(isForced: boolean): Promise<void> {
    const pools = this.#pools();
    for (const pool of pools) {
      if (actsAsOneWorker(pool)) await this.#commandsOf(pool).sync(pool, isForced);
      else if (this.#commands.delete(pool.metadata.uid) || pool.status?.remoteControl?.commands !== undefined)
        await this.#store.deleteCommands(keyOf(pool));
    }
    const uids = new Set(pools.map(({ metadata }) => metadata.uid));
    for (const byUid of [this.#commands, this.#missed])
      for (const uid of byUid.keys()) if (!uids.has(uid)) byUid.delete(uid);
  }

  #report(): void {
    const { remoteControl } = this.#deps.depths;
    const byUid = new Map(this.#pools().map((pool) => [pool.metadata.uid, this.#statusOf(pool)]));
    if (!isDeepStrictEqual(byUid, remoteControl.get(this.#scope.connection.ref)))
      this.#scope.report(remoteControl, byUid);
  }

  #statusOf(pool: WorkerPool): RemoteControlStatus {
    const { uid } = pool.metadata;
    const nowMs = this.#deps.nowMs();
    const shown = { ...pool.status?.remoteControl };
    const dropped = defined({
      droppedAt: nowMs - this.#droppedAtMs < 7 * dayMs ? hourOf(this.#droppedAtMs) : undefined,
    });
    if (actsAsOneWorker(pool)) {
      const commands = this.#commandsOf(pool);
      return commands.stored === undefined ? shown : { ...commands.statusFor(this.#queuesOf(pool)), ...dropped };
    }
    const missed = this.#missed.get(uid) ?? shown.missed;
    return missed !== undefined && nowMs - msOf(missed.at) < dayMs ? { missed, ...dropped } : dropped;
  }

  #inOrder<T>(action: () => Promise<T>): Promise<T> {
    const result = this.#previous.then(action);
    this.#previous = result.catch(() => undefined);
    return result;
  }

  #commandsOf({ metadata: { uid } }: WorkerPool): PoolCommands {
    return this.#commands.getOrInsertComputed(uid, () => new PoolCommands(this.#store, this.#deps));
  }

  #queuesOf(pool: WorkerPool): readonly string[] {
    return queuesServed(pool, this.#scope.connection.ref, this.#deps.reflectors);
  }

  #pools(): readonly WorkerPool[] {
    return celeryPoolsOn(this.#scope.connection.ref, this.#deps.reflectors);
  }
}

function actsAsOneWorker({ spec }: WorkerPool): boolean {
  return spec.celery?.remoteControl === 'Pool';
}

function hourOf(atMs: number): string {
  return secondsTimeOf(atMs - (atMs % hourMs));
}
