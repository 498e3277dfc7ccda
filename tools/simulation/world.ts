// One world of the deterministic simulation: a small cluster of fake servers, real operator code, workers and a user,
// generated from a seed. It runs with faults, then without them until all work has ended, and checks the invariants
// throughout.
import type { Log } from '#core/base/log.ts';
import { defaultMaxIdleMs } from '#core/pools/scaling/adaptive/wait-budget.ts';
import type { KubeClient } from '#io/kube/client.ts';
import type { Lease } from '#io/kube/lease.ts';
import type { RunPorts } from '#operator/engine/ports/run-ports.ts';
import { withoutCachedResults } from './world-config/without-cached-results.ts';
import type { RunSettings } from '#operator/engine/ports/run-settings.ts';
import { Actor } from './kernel/actor.ts';
import { SeededRandom } from './kernel/seeded-random.ts';
import { Faults } from './kernel/faults.ts';
import type { EventQueue } from './kernel/event-queue.ts';
import { Timeline } from './kernel/timeline.ts';
import { WrongClocks } from './kernel/wrong-clocks.ts';
import { Trapped } from './kernel/traps.ts';
import { FakeApiServer } from './servers/fake-api-server.ts';
import { FakeRedis, type Publisher } from './servers/fake-redis.ts';
import { FakeValues, shortLists } from './servers/fake-values.ts';
import { checkWorkflowChange } from './servers/workflow-admission.ts';
import { ResultPubSub } from './actors/result-pub-sub.ts';
import { ProgressReporter } from './actors/progress-reporter.ts';
import { SimulatedOperator } from './actors/simulated-operator.ts';
import { SimulatedUser } from './actors/simulated-user.ts';
import { WorkerFleet } from './actors/worker-fleet.ts';
import { createSecret, secretName } from './actors/connection-secret.ts';
import { LeaseLeadership } from './actors/lease-leadership.ts';
import { ScriptedLeadership, type LeaderElection } from './actors/scripted-leadership.ts';
import { BrokerOutageChecker } from './oracle/runs/broker-outage-checker.ts';
import { CutOffChecker } from './oracle/cut-off-checker.ts';
import { EndChecker } from './oracle/ended-runs/end-checker.ts';
import { checkWrites } from './oracle/runs/check-writes.ts';
import { Oracle } from './oracle/oracle.ts';
import { Violation } from './oracle/violation.ts';
import type { WorkflowCase } from './oracle/workflow-case.ts';
import { withoutCheckpoints } from './world-config/without-checkpoints.ts';
import { planLongApiOutage } from './actors/long-api-outage.ts';
import { ScheduledFaults } from './actors/scheduled-faults.ts';
import { KeyedQueueWorld } from './keyed-queues/keyed-queue-world.ts';
import { PoolWorld, type DepthReaderWrapper } from './pools/pool-world.ts';
import { lateQueueMs, retryQueue, defaultQueueName } from './queue-names.ts';
import { CeleryClient } from './sent-canvases/celery-client.ts';
import { PartitionedLeadership } from './partitions/partitioned-leadership.ts';
import { namespace, type WorldContext } from './world-context.ts';
import type { SwarmConfig } from './world-config/swarm-config.ts';
import type { Canvas } from './canvas/canvas.ts';

const connection = secretName;

/**
 * The virtual time after the last fault within which every run must end. It is long, because the operator waits 20
 * minutes for a handler after a cancel.
 */
const completionTimeoutMs = 4_000_000;
/** The same for sent canvases. It is shorter, because their queue is polled all the time. */
const sentCompletionTimeoutMs = 900_000;

/**
 * How long after its delays an idle pool must be at `minReplicas`. Draining pods must exit, and the last dead watch
 * must be detected.
 */
const settlesWithinMs = 300_000;
/** How long the pool must then stay unchanged. */
const stableForMs = 5_000;

export interface WorldOptions {
  readonly seed: number;
  readonly swarm: SwarmConfig;
  readonly only?: ReadonlySet<string> | undefined;
  /** Keeps the canvases and scheduled faults, but makes other calls of the operators slow or lost. Default 0. */
  readonly variant?: number | undefined;
  readonly agenda?: EventQueue;
  readonly tell?: ((atMs: number, who: string, what: string) => void) | undefined;
  /** Wraps the engine's ports, to plant a bug. */
  readonly ports?: ((ports: RunPorts) => RunPorts) | undefined;
  /** Wraps the reader of queue depths, to plant a bug. */
  readonly reader?: DepthReaderWrapper | undefined;
  /** Wraps the operator's Kubernetes client, to plant a bug. */
  readonly kube?: ((client: KubeClient) => KubeClient) | undefined;
  /** Changes the settings that the engine gets from a Workflow, to plant a bug. */
  readonly asked?: ((settings: RunSettings) => RunSettings) | undefined;
  /** Wraps the Lease that an operator's leader election uses, to plant a bug. */
  readonly lease?: ((lease: Lease) => Lease) | undefined;
  /** Patches a part of the product while the world runs. The function that it returns undoes the patch. */
  readonly spoil?: (() => () => void) | undefined;
  /** Called before each call of an operator is sent and after it is performed. It may crash that operator. */
  readonly effects?: (when: 'Before' | 'After', client: Actor, what: string, crash: () => void) => void;
  /** Called after each event. */
  readonly afterEach?: (world: World) => void;
  readonly canvases?: readonly Canvas[];
}

export class World implements WorldContext {
  readonly options: WorldOptions;
  readonly swarm: SwarmConfig;
  readonly chance: SeededRandom;
  readonly timeline: Timeline;
  readonly faults: Faults;
  readonly oracle: Oracle;
  readonly api: FakeApiServer;
  readonly apiServer: { readonly actor: Actor; isUp: boolean; incarnation: number };
  readonly home: FakeRedis;
  readonly broker: FakeRedis;
  readonly hints: ResultPubSub;
  readonly values = new FakeValues();
  readonly operators: SimulatedOperator[] = [];
  readonly fleet: WorkerFleet;
  readonly user: SimulatedUser;
  readonly leadership: LeaderElection;
  readonly scheduledFaults: ScheduledFaults;
  readonly pool: PoolWorld | undefined;
  readonly client: CeleryClient | undefined;
  readonly keys: KeyedQueueWorld | undefined;
  readonly #cutOffChecker = new CutOffChecker(this);
  #skews = new Map<string, number>();

  constructor(options: WorldOptions) {
    this.options = options;
    const { seed, swarm } = options;
    this.swarm = swarm;
    this.chance = new SeededRandom(seed, 'world');
    this.timeline = new Timeline({
      chance: this.chance.split('ties'),
      ...(options.agenda === undefined ? {} : { agenda: options.agenda }),
      tell: options.tell,
      clocks: swarm.clocks && new WrongClocks(seed, swarm.clocks),
      ...(isLong(swarm) ? { maxEvents: 300_000 } : {}),
      afterEach: () => {
        this.keys?.afterEvent();
        this.client?.checker.afterEvent();
        if (this.oracle.violation !== undefined) throw this.oracle.violation;
        options.afterEach?.(this);
      },
    });
    const nowMs = (): number => this.timeline.nowMs;
    this.faults = new Faults({ seed, strengths: swarm.strengths, only: options.only, variant: options.variant, nowMs });
    const hasResult = (id: string): boolean => this.home.data.results.texts.has(id);
    this.oracle = new Oracle({ nowMs, faultWindows: this.faults.windows, hasResult, latencyMs: swarm.latencyMs });
    this.apiServer = { actor: new Actor('api'), isUp: true, incarnation: 1 };
    const uids = this.chance.split('uids');
    const ofFixtures = this.chance.split('fixtures');
    this.api = new FakeApiServer({
      nowText: () => new Date(Math.floor(this.timeline.wallMsOf('api'))).toISOString(),
      // The UIDs of pods and Workflows decide much. They do not depend on when an operator writes its ConfigMap.
      newUid: (collection) => newUid(/(namespaces|configmaps)$/.test(collection) ? ofFixtures : uids, swarm.collides),
      admission: checkWorkflowChange,
    });
    this.home = new FakeRedis('redis', this.timeline);
    this.broker = swarm.isElsewhere ? new FakeRedis('broker', this.timeline) : this.home;
    this.hints = new ResultPubSub(this.home, {
      timeline: this.timeline,
      faults: this.faults,
      latencyMs: swarm.latencyMs,
    });
    const { onAnnounced } = this.home;
    this.home.onAnnounced = (id, text) => {
      this.oracle.resultStored(id, text);
      onAnnounced(id, text);
    };
    this.fleet = new WorkerFleet(this);
    this.user = new SimulatedUser(this, this.fleet);
    this.client = swarm.sent && new CeleryClient(this, swarm.sent);
    this.fleet.sent = this.client?.checker;
    this.leadership = leaderElectionOf(this);
    this.scheduledFaults = new ScheduledFaults(this);
    this.keys = swarm.keys && new KeyedQueueWorld(this, swarm.keys, this.fleet);
    this.pool = this.#newPool();
    this.home.onPushed = (message, queue, by) => this.#pushed(message, queue, by, true);
    if (this.broker !== this.home)
      this.broker.onPushed = (message, queue, by) => this.#pushed(message, queue, by, false);
  }

  #newPool(): PoolWorld | undefined {
    const { swarm, fleet, keys, options } = this;
    const plant = options.reader ?? ((read) => read);
    return swarm.pool && new PoolWorld(this, swarm.pool, { fleet, plant, keys: keys?.checker });
  }

  get cases(): readonly WorkflowCase[] {
    return this.oracle.cases;
  }

  /** Runs the world to its end and checks the final state. Throws the first `Violation`. */
  async run(): Promise<void> {
    this.#begin();
    await this.timeline.run(() => this.user.isDone && this.#isOver(), this.swarm.faultsEndMs);
    this.#stopFaults();
    const { settlesInMs } = this.leadership;
    if (settlesInMs > 0) await this.timeline.run(() => false, this.timeline.nowMs + settlesInMs);
    const untilMs = this.timeline.nowMs + (this.client === undefined ? completionTimeoutMs : sentCompletionTimeoutMs);
    await this.timeline.run(() => this.user.isDone && this.#isOver() && this.#isCleaned(), untilMs);
    await this.#checkEnd();
    await this.#settle();
    await this.keys?.checkEnd();
    // P13 says that nothing throws, and an exception would have ended the world before this line.
    this.oracle.findings.checked.add('P13');
  }

  #begin(): void {
    createSecret(this.api, this.swarm.isElsewhere);
    for (let i = 0; i < this.swarm.operators; i += 1) this.addOperator(`operator-${'abc'[i] ?? i}`);
    this.leadership.begin();
    this.fleet.start();
    this.user.begin(this.options.canvases);
    this.client?.begin();
    this.pool?.begin(connection.name);
    this.keys?.begin();
    this.scheduledFaults.plan();
    if (this.swarm.longApiOutage !== undefined) planLongApiOutage(this, this.fleet, this.swarm.longApiOutage);
    if (this.faults.strengthOf('BrokerAway') > 0) new BrokerOutageChecker(this).begin();
    if (this.swarm.reports === true) new ProgressReporter(this).begin();
  }

  addOperator(name: string): SimulatedOperator {
    const { timeline, faults, swarm, oracle, home, broker, hints, api, apiServer, chance } = this;
    // A restarted process must not draw the UIDs that its predecessor gave to CanvasRuns.
    const stream = swarm.sent !== undefined && timeline.nowMs > 0 ? `${name} at ${timeline.nowMs}` : name;
    const operator: SimulatedOperator = new SimulatedOperator(name, {
      timeline,
      faults,
      namespace,
      home,
      broker,
      hints,
      api,
      apiServer,
      chance: chance.split(stream + String(this.options.variant ?? '')),
      latencyMs: swarm.latencyMs,
      showResults: swarm.showResults,
      unloadsIdleRuns: swarm.isComposed === true && swarm.prefetch > 2,
      clockOffsetMs: this.#skewOf(name),
      effects: (when, client, what) => this.#effect(when, client, what),
      store: oracle,
      log: this.#log(name),
      onTermBegan: () => this.leadership.onTermBegan(operator),
      ended: () => this.leadership.ended?.(operator),
      onCutOff: () => this.#cutOffChecker.watch(operator),
      lease: this.options.lease ?? ((lease) => lease),
      onKubeEvent: (event) => oracle.onKubeEvent(event),
      capacityOf: (queue) => this.fleet.capacityOf(queue),
      revoke: (ids) => this.fleet.revoke(ids),
      ask: (ids) => this.fleet.ask(ids),
      ports: (ports) => {
        const base = swarm.hasLongLists === true ? { ...ports, payloadLimits: shortLists } : ports;
        const planted = this.options.ports?.(base) ?? base;
        return swarm.holdsNothing ? withoutCachedResults(planted) : planted;
      },
      kube: (client) => {
        const planted = this.options.kube?.(client) ?? client;
        return swarm.hasNoCheckpoints === true ? withoutCheckpoints(planted) : planted;
      },
      pool: this.pool,
      sentTasks: this.client?.checker.cases.flatMap(({ canvas }) => canvas.tasks.map(({ task }) => task)),
      interceptSettings: (settings) => {
        oracle.onSettingsObserved(name, { uid: settings.run.uid, suspended: settings.suspended });
        return this.options.asked?.(settings) ?? settings;
      },
    });
    this.operators.push(operator);
    this.#injectQueues(operator);
    operator.start();
    this.leadership.onOperatorStarted(operator);
    return operator;
  }

  #effect(when: 'Before' | 'After', client: Actor, what: string): void {
    if (when === 'Before') this.#cutOffChecker.onCall(client, what);
    this.options.effects?.(when, client, what, () => {
      const operator = this.operators.find(({ actor }) => actor === client);
      if (operator === undefined) return;
      const key = `OperatorCrash!${when} ${what}`;
      this.faults.record(key);
      this.leadership.crash(operator, this.faults.lasts(key, 500));
    });
  }

  #injectQueues({ actor, injected: told }: SimulatedOperator): void {
    if (told === undefined) return;
    const { isCelery, queueComesLate, escalation, sent } = this.swarm;
    const addLater = (name: string, delayMs: number): void => {
      this.timeline.in(delayMs, actor, 'queues known', () =>
        told.addQueue(name, isCelery, sent?.hasUntriedImage === false),
      );
    };
    addLater(defaultQueueName, queueComesLate ? lateQueueMs : 0);
    if (sent !== undefined) told.addCanvasQueue(sent);
    if (escalation !== undefined) addLater(retryQueue, Math.max(0, escalation.comesAtMs - this.timeline.nowMs));
  }

  /** Draws the clock skew of an operator, once for each name. */
  #skewOf(name: string): number {
    const known = this.#skews.get(name);
    if (known !== undefined) return known;
    const skewed = this.faults.maybeInject('ClockSkew', name);
    const ms = skewed === undefined ? 0 : this.faults.size(skewed, -600_000, 600_000);
    this.#skews.set(name, ms);
    return ms;
  }

  #log(name: string): Log {
    const write =
      (level: string) =>
      (fields: object, message: string): void => {
        const { err } = fields as { readonly err?: unknown };
        if (isBug(err)) this.oracle.fail(new Violation('P13', `${message}: ${err.stack ?? ''}`));
        if (level === 'debug') return;
        this.oracle.logged(fields, message);
        this.timeline.trace(name, () => `${level}: ${message} ${errorIn(fields)}`);
      };
    return { debug: write('debug'), info: write('info'), warn: write('warn'), error: write('error') };
  }

  #pushed(message: string, queue: string, by: Publisher, byScript: boolean): void {
    if (this.client === undefined) this.oracle.sent(message, queue, byScript);
    else this.oracle.guard(() => this.client?.checker.pushed(message, by));
    const known = this.#knowledgeOf(queue);
    const runs = this.swarm.sent?.canvases ?? this.cases.length;
    const { plain, parked } = this.keys?.checker.countExemptFromBackpressure(message) ?? { plain: 0, parked: 0 };
    this.oracle.waiting(queue, this.broker.data.broker.count(queue) - plain, {
      ...known,
      runs,
      parked,
      driven: this.client === undefined ? 0 : this.broker.data.broker.drivenIn(queue),
    });
    this.fleet.pushed(message, queue);
  }

  #knowledgeOf(queue: string): ReturnType<PoolWorld['knowledgeOf']> {
    const alive = this.fleet.capacityOf(queue) ?? 0;
    return this.pool?.knowledgeOf(queue) ?? { slots: { min: alive, max: alive }, handedBack: 0 };
  }

  /** Injects no more faults, and restores everything that is down. */
  #stopFaults(): void {
    this.faults.stopInjecting();
    this.timeline.trace('world', () => 'no more faults');
    this.scheduledFaults.end();
    for (const operator of this.operators) operator.reachesApiServer = true;
    this.leadership.stopFaults();
    this.fleet.killHungWorkers();
  }

  #isOver(): boolean {
    if (this.keys?.isOver === false) return false;
    return (
      this.client?.checker.isOver ?? this.cases.every(({ isDeleted, finished }) => isDeleted || finished !== undefined)
    );
  }

  /**
   * Whether the run registry is empty, or no operator could clean it. An operator manages a home only once it has a
   * Workflow for it.
   */
  #isCleaned(): boolean {
    return this.#registered().length === 0 || !this.operators.some(({ hasHome }) => hasHome);
  }

  /**
   * The UIDs in the run registry, read from the registry itself. After a data loss, it may lack a run or have a removed
   * one again.
   */
  #registered(): readonly string[] {
    return [...this.home.data.runs.snapshot().registry.values()].filter(
      (uid) => this.client?.checker.goesOn(uid) !== true,
    );
  }

  /** Checks that a pool without work scales down and stays there. */
  async #settle(): Promise<void> {
    const { pool, timeline, swarm } = this;
    if (pool === undefined) return;
    const { scaleDownDelayMs = 0, idleTimeoutMs = 0, adaptiveWaitMs } = swarm.pool ?? {};
    const keptMs = adaptiveWaitMs === undefined ? 0 : defaultMaxIdleMs;
    const untilMs = timeline.nowMs + scaleDownDelayMs + idleTimeoutMs + keptMs + settlesWithinMs;
    for (let changes = -1; changes < pool.checker.changes;) {
      await timeline.run(() => pool.isSettled, untilMs);
      if (!pool.isSettled) throw pool.unsettled;
      ({ changes } = pool.checker);
      // An operator may still receive an old edit. The pool must then settle again.
      await timeline.run(() => false, timeline.nowMs + stableForMs);
    }
  }

  async #checkEnd(): Promise<void> {
    const { findings } = this.oracle;
    // If the pods of one pool find no node, runs end only if the other pool does the work.
    if (this.faults.windows.some(({ kind }) => kind === 'PoolHomeless')) findings.checked.add('P25');
    for (const workflow of this.cases) {
      if (workflow.isDeleted) continue;
      const why = (): string =>
        `${workflow.key} has not ended within ${completionTimeoutMs / 1000} s after the last fault`;
      findings.assert('P1', workflow.finished !== undefined, why);
      await new EndChecker(this).check(workflow);
      const writes = this.oracle.writes.of(workflow.uid);
      if (writes !== undefined) checkWrites(workflow.key, writes, this);
    }
    this.client?.checker.checkEnds();
    const [leaked] = this.#registered();
    findings.assert('P10', this.#isCleaned(), () => `the run of ${leaked ?? ''} was never taken out of the registry`);
  }
}

function leaderElectionOf(world: WorldContext): LeaderElection {
  const { division, hasLease } = world.swarm;
  if (division !== undefined) return new PartitionedLeadership(world, division);
  return hasLease ? new LeaseLeadership(world) : new ScriptedLeadership(world);
}

/**
 * Whether the world needs more events than usual. Leases, pools and canvas queues are polled all the time, and a slow
 * queue for retries takes long.
 */
function isLong({ hasLease, pool, escalation, sent }: SwarmConfig): boolean {
  return hasLease || [pool, escalation, sent].some((part) => part !== undefined);
}

/**
 * Controllers and jobs log their exceptions and continue. No fault explains these errors: they mean a bug, a trap, or a
 * call that no fake implements.
 */
function isBug(error: unknown): error is Error {
  return error instanceof TypeError || error instanceof ReferenceError || error instanceof Trapped;
}

function errorIn(fields: object): string {
  const { error, err } = fields as { error?: unknown; err?: unknown };
  return err instanceof Error ? err.message : typeof error === 'string' ? error : '';
}

/** A random version 4 UUID. With `collides`, all have the same prefix, from which the short id of a run is made. */
function newUid(chance: SeededRandom, collides: boolean): string {
  const hex = (digits: number): string =>
    Array.from({ length: digits }, () => chance.between(0, 15).toString(16)).join('');
  const head = collides ? 'aaaaaaaa-bbbb' : `${hex(8)}-${hex(4)}`;
  return `${head}-4${hex(3)}-8${hex(3)}-${hex(12)}`;
}
