// Injects the faults that occur at a scheduled time, and not during a call: operators crash or pause, servers go down
// or lose data, pods are drained. The seed determines the time, target and duration of each.
import type { RunKey } from '#io/runs/run-store.ts';
import { createSecret, deleteSecret, touchSecret } from './connection-secret.ts';
import type { LeaderElection } from './scripted-leadership.ts';
import type { SimulatedOperator } from './simulated-operator.ts';
import type { WorkerFleet } from './worker-fleet.ts';
import { Actor } from '../kernel/actor.ts';
import { hashOf } from '../kernel/seeded-random.ts';
import { scheduledFaultKinds, type ScheduledFaultKind } from '../kernel/faults.ts';
import type { PoolWorld } from '../pools/pool-world.ts';
import type { FakeRedis, SurvivingData } from '../servers/fake-redis.ts';
import type { RedisData } from '../servers/redis-data.ts';
import type { WorldContext } from '../world-context.ts';

/** The parts of a world that these faults affect. */
interface FaultTargets extends WorldContext {
  readonly leadership: LeaderElection;
  readonly fleet: WorkerFleet;
  readonly pool: PoolWorld | undefined;
}

/**
 * The faults that `end` cuts short. A crashed process still needs its time to restart, even when everything else is
 * back.
 */
const endedEarlyKinds = /^(OperatorPause|SecretGone|ApiOutage|Redis|BrokerAway)/;

export class ScheduledFaults {
  readonly #world: FaultTargets;
  readonly #actor = new Actor('fate');
  readonly #recoveries = new Set<() => void>();

  constructor(world: FaultTargets) {
    this.#world = world;
  }

  plan(): void {
    for (const kind of scheduledFaultKinds) {
      const count = this.#world.faults.strengthOf(kind);
      for (let i = 0; i < count; i += 1) this.#planOne(kind, i);
    }
  }

  /** Ends all outages now. */
  end(): void {
    const { faults, timeline } = this.#world;
    for (const recover of this.#recoveries) recover();
    for (const window of faults.windows)
      if (endedEarlyKinds.test(window.kind)) window.untilMs = Math.min(window.untilMs, timeline.nowMs);
  }

  #planOne(kind: ScheduledFaultKind, i: number): void {
    const { timeline, faults, options, swarm } = this.#world;
    const key = `${kind}!${i}`;
    if (options.only !== undefined && !options.only.has(key)) return;
    // The times are log-uniform, because runs take from milliseconds to minutes.
    const fraction = hashOf(key, options.seed) / 4_294_967_296;
    const { scheduledFaultsFromMs = 5, faultsEndMs } = swarm;
    const atMs = Math.exp(Math.log(scheduledFaultsFromMs) + fraction * Math.log(faultsEndMs / scheduledFaultsFromMs));
    timeline.at(atMs, this.#actor, key, () => {
      if (faults.isQuiet) return;
      faults.record(key);
      this.#inject(kind, key);
    });
  }

  #inject(kind: ScheduledFaultKind, key: string): void {
    const { leadership, api, faults } = this.#world;
    const ms = (min: number, max: number): number => faults.lasts(key, faults.size(`${key}/ms`, min, max));
    const injectors: Record<ScheduledFaultKind, () => void> = {
      OperatorCrash: () => this.#onOperator(key, (operator) => leadership.crash(operator, ms(10, 8_000))),
      OperatorPause: () => this.#onOperator(key, (operator) => leadership.pause(operator, ms(20, 20_000))),
      TwoLeaders: () => leadership.causeTwoLeaders(ms(100, 30_000)),
      SecretTouched: () => touchSecret(api, this.#world.timeline.nowMs),
      SecretGone: () => this.#deleteSecret(ms(10, 20_000)),
      ApiOutage: () => this.#apiOutage(ms(100, 20_000)),
      ApiCompaction: () => api.compact(),
      RedisOutage: () => this.#redisOutage(ms(10, 20_000), 'All', key),
      RedisRestart: () => this.#redisOutage(ms(1, 100), 'All', key),
      RedisTailLost: () => this.#redisOutage(ms(10, 5_000), 'Synced', key),
      RedisFailover: () => this.#redisOutage(ms(10, 5_000), 'Replicated', key),
      RedisWiped: () => this.#redisOutage(ms(10, 5_000), 'Nothing', key),
      RedisFull: () => this.#degrade(this.#redisOf(key), this.#fullness(key), ms(10, 20_000)),
      RedisReadonly: () => this.#degrade(this.#redisOf(key), 'Readonly', ms(10, 20_000)),
      RedisHangs: () => this.#degrade(this.#redisOf(key), 'Hangs', ms(10, 20_000)),
      RunLost: () => this.#loseKey(key, (runs, { uid }) => runs.lose(uid)),
      ValuesLost: () => this.#loseKey(key, (runs, { uid }) => runs.loseResults(uid)),
      OutboxLost: () => this.#loseKey(key, (runs, run) => loseOutbox(runs, run)),
      PodDrained: () => this.#drain(key, ms(0, 3_000)),
      BrokerAway: () => this.#brokerOutage(key, ms(60_000, 200_000)),
    };
    injectors[kind]();
  }

  #onOperator(key: string, inject: (operator: SimulatedOperator) => void): void {
    const { operators, faults } = this.#world;
    const leading = operators.filter((each) => each.isLeading && each.actor.state === 'Alive');
    const some = leading.length > 0 ? leading : operators.filter((each) => each.actor.state === 'Alive');
    const operator = some[faults.size(`${key}/who`, 0, Math.max(0, some.length - 1))];
    if (operator !== undefined) inject(operator);
  }

  /** Asks a worker pod to stop. The grace period is often too short for its tasks. */
  #drain(key: string, graceMs: number): void {
    const { pool, fleet, faults } = this.#world;
    const which = faults.size(`${key}/who`, 0, 1_000);
    if (pool === undefined) fleet.drain(which, graceMs);
    else pool.cluster.drain(which);
  }

  #deleteSecret(ms: number): void {
    const { api, swarm } = this.#world;
    deleteSecret(api);
    this.#later(ms, 'the Secret is back', () => createSecret(api, swarm.isElsewhere));
  }

  #apiOutage(ms: number): void {
    const { api, apiServer, timeline } = this.#world;
    apiServer.isUp = false;
    apiServer.incarnation += 1;
    api.cut();
    this.#later(ms, 'the API server is back', () => (apiServer.isUp = true));
    timeline.trace('fate', () => 'the API server is away');
  }

  #redisOutage(ms: number, remains: SurvivingData, key: string): void {
    const { faults, oracle, fleet, home, broker } = this.#world;
    const redis = this.#redisOf(key);
    this.#stopRedis(redis, ms, () => {
      const hasLost = redis.start(remains, faults.size(`${key}/lag`, 10, 3_000));
      if (hasLost && redis === home) oracle.homeLostData();
      if (hasLost && redis === broker) oracle.brokerLosses += 1;
      if (remains !== 'All') fleet.restoreRegistrations();
    });
  }

  #stopRedis(redis: FakeRedis, ms: number, start: () => void): void {
    const { home, hints, operators } = this.#world;
    if (!redis.isUp) return;
    redis.stop();
    if (redis === home) hints.cut();
    for (const operator of operators) operator.connectionBroke();
    this.#later(ms, `${redis.actor.name} is back`, start);
  }

  /**
   * Deletes one Redis key of one run, as an eviction or a manual command would. A run whose head has no slots counts as
   * missing, like one without a head.
   */
  #loseKey(key: string, lose: (runs: RedisData['runs'], run: RunKey) => void): void {
    const { home, faults, oracle } = this.#world;
    const runs = [...home.data.runs.snapshot().registry].map(([run48, uid]) => ({ run48, uid }));
    const run = runs[faults.size(`${key}/run`, 0, Math.max(0, runs.length - 1))];
    if (run === undefined || !home.isUp) return;
    home.change((data) => lose(data.runs, run));
    oracle.runLostData(run.uid);
  }

  #redisOf(key: string): FakeRedis {
    const { home, broker, faults } = this.#world;
    return faults.size(`${key}/which`, 0, 2) === 0 ? broker : home;
  }

  #fullness(key: string): 'Full' | 'FullWithReserve' {
    return this.#world.faults.size(`${key}/reserve`, 0, 1) === 0 ? 'Full' : 'FullWithReserve';
  }

  /** The server stays reachable, but hangs or refuses commands. */
  #degrade(redis: FakeRedis, how: 'Full' | 'FullWithReserve' | 'Readonly' | 'Hangs', ms: number): void {
    if (how === 'Hangs') redis.isHanging = true;
    else redis.refused = ({ Full: 'Growth', FullWithReserve: 'NewWork', Readonly: 'Writes' } as const)[how];
    this.#world.timeline.trace('fate', () => `${redis.actor.name}: ${how}`);
    this.#later(ms, `${redis.actor.name} is well`, () => {
      redis.isHanging = false;
      redis.refused = undefined;
    });
  }

  /** An outage that outlasts every timeout. Work that does not need the broker must continue meanwhile. */
  #brokerOutage(key: string, ms: number): void {
    const { broker, faults } = this.#world;
    const how = (['Refused', 'Hangs', 'Full', 'Readonly'] as const)[faults.size(`${key}/how`, 0, 3)]!;
    this.#world.oracle.coverage.add('Broker away', how);
    if (how === 'Refused') this.#stopRedis(broker, ms, () => broker.start('All'));
    else this.#degrade(broker, how, ms);
  }

  #later(ms: number, what: string, recover: () => void): void {
    const once = (): void => {
      if (this.#recoveries.delete(once)) recover();
    };
    this.#recoveries.add(once);
    this.#world.timeline.in(ms, this.#actor, what, once);
  }
}

function loseOutbox(runs: RedisData['runs'], run: RunKey): void {
  void runs.clearOutbox(run, runs.snapshot().runs.get(run.uid)?.outbox ?? []);
}
