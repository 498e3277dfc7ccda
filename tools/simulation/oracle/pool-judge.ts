// Checks how simulated operators scale a WorkerPool (invariants P7, P8 and P14). A pod ends only when it is idle or its
// drain timeout is over. The number of pods stays within its limits, does not flap, and settles. Nothing is shown or
// decided without a recent reading of the queues.
import type { WorkerPoolStatus } from '#core/resources/worker-pool.ts';
import type { TaskQueueStatus } from '#core/resources/task-queue.ts';
import { inFlightOf, type DepthReading } from '#operator/maintenance/depths/depth-reading.ts';
import type { Actor } from '../kernel/actor.ts';
import type { SimulatedPod } from '../pools/simulated-pod.ts';
import { poolName } from '../pools/pool-objects.ts';
import type { PoolSwarm } from '../pools/pool-swarm.ts';
import type { LimitJudge } from './limit-judge.ts';
import type { Surroundings } from '../surroundings.ts';
import { anyFault, hindering } from './aftermath.ts';
import { AheadJudge } from './ahead-judge.ts';
import type { Allowed } from './allowances.ts';
import type { PromiseName } from './promises.ts';

type Bounds = Pick<PoolSwarm, 'minReplicas' | 'maxReplicas'>;

interface PoolSpec {
  readonly autoscaling: Bounds;
  readonly paused?: boolean;
}

interface QueueRead {
  readonly waiting: number | undefined;
  readonly held: number | undefined;
  readonly inFlight: number | undefined;
}

interface Read {
  readonly atMs: number;
  readonly queues: ReadonlyMap<string, QueueRead>;
  readonly slots: number;
  readonly busy: number;
  /** Whether a worker had asked who knows some task. A pool whose image may know it gets a pod to answer. */
  readonly isAsked: boolean;
  /** How many tasks their keys allow to be in flight soon. */
  readonly maxByKey: number;
}

/** The parts of a Kubernetes object that the checker reads. */
interface Seen {
  readonly kind?: string | undefined;
  readonly metadata: { readonly name: string; readonly generation?: number | undefined };
  readonly spec?: unknown;
  readonly status?: unknown;
}

/**
 * Maximum age of the reading behind a number in a status, or behind a scaling decision. A reply may take 8 s, and a
 * wait 3 s.
 */
const freshMs = 20_000;
/** The minimum scale-down delay, whatever the spec says. */
const minDelayMs = 1_000;
/**
 * The number of pods may reverse its direction at most `mostTurns` times within this time. Two simultaneous leaders may
 * disagree.
 */
const flapWindowMs = 1_000;
const maxReversals = 8;
/**
 * Faults that may occur between the choice of an idle pod and its deletion. After a crash or a failed reading, an
 * operator knows that it cannot see what pods do, and leaves them alone.
 */
const stalling =
  /^(OperatorPause|TwoLeaders|Api|Watch|Secret|DeploymentRefused|RequestLost|AnswerLost|Slow|Redis(?!Restart|Outage))/;
/** An operator cordons pods only while it can read what they do. */
const delayingPause = new RegExp(`${hindering.source}|^(DepthsRefused|TakenUnknown)`);
/** How soon a paused pool stops claiming tasks. */
const pausedWithinMs = 1_000;

export class PoolJudge {
  readonly #world: Surroundings;
  readonly #swarm: PoolSwarm;
  /** The checker of the limits of each of its queues. */
  readonly #limits: ReadonlyMap<string, LimitJudge>;
  readonly #ahead: AheadJudge;
  readonly #bounds: { readonly atMs: number; readonly bounds: Bounds }[] = [];
  /** When the pool was paused, and when it was last resumed. */
  #pausedAtMs = Infinity;
  #resumedAtMs = -Infinity;
  #workedAtMs = -Infinity;
  #reads: Read[] = [];
  #replicas: number | undefined;
  #raisedAtMs = -Infinity;
  #direction = 0;
  #reversals: readonly number[] = [];
  #status: WorkerPoolStatus | undefined;
  readonly #queues = new Map<string, TaskQueueStatus>();
  #changes = 0;
  #generation = 0;

  constructor(world: Surroundings, swarm: PoolSwarm, limits: ReadonlyMap<string, LimitJudge>) {
    this.#world = world;
    this.#swarm = swarm;
    this.#limits = limits;
    this.#ahead = new AheadJudge(world, swarm);
  }

  /** How often an operator has changed the number of pods. */
  get changes(): number {
    return this.#changes;
  }

  /** Called after a complete reading of the queue depths. */
  read(by: Actor, reading: DepthReading, maxByKey = Infinity): void {
    const { leases } = reading;
    const atMs = this.#nowMs;
    this.#reads = this.#reads.filter((each) => each.atMs > atMs - freshMs);
    const queues = [...this.#limits.keys()].map((queue) => {
      const [waiting, held] = [reading.waiting.get(queue), reading.held.get(queue)];
      return [queue, { waiting, held, inFlight: inFlightOf(reading, queue) }] as const;
    });
    // A late reply to an operator whose term is over shows a task that may have ended long ago, and nobody acts on it.
    const isByLeader = this.#world.operators.some(({ actor, isLeading }) => actor === by && isLeading);
    if (isByLeader && queues.some(([, { inFlight = 1 }]) => inFlight > 0)) this.#workedAtMs = atMs;
    if (queues.some(([, queue]) => allOf(queue) > 0) || (reading.unknown ?? []).length > 0) this.#ahead.sawDemand();
    this.#reads.push({
      atMs,
      queues: new Map(queues),
      slots: leases.reduce((sum, lease) => sum + lease.slots, 0),
      busy: leases.reduce((sum, lease) => sum + lease.busy, 0),
      maxByKey,
      isAsked: (reading.unknown ?? []).length > 0,
    });
  }

  /** Called when an object changes at the API server. */
  changed(type: string, object: Seen): void {
    if (type === 'DELETED') return;
    if (object.kind === 'Deployment') this.#judgeReplicas(object.spec as { readonly replicas: number });
    if (object.kind === 'TaskQueue')
      this.#judgeQueue(object.metadata.name, object.status as TaskQueueStatus | undefined);
    if (object.kind !== 'WorkerPool') return;
    this.#generation = object.metadata.generation ?? 0;
    const { autoscaling, paused = false } = object.spec as PoolSpec;
    this.#recordReplicaLimits(autoscaling);
    this.#recordPause(paused);
    this.#judgePool(object.status as WorkerPoolStatus | undefined);
  }

  /** Called when one of the pool's workers has claimed a task. */
  claimed(): void {
    const pausedForMs = this.#nowMs - this.#pausedAtMs;
    if (pausedForMs >= 0) this.#judgePause(pausedForMs);
  }

  #judgePause(claimedAfterMs: number): void {
    const isKept = claimedAfterMs <= pausedWithinMs + 2 * this.#swarm.pollIntervalMs;
    this.#hold('P29', isKept, () => `a pod took a task ${claimedAfterMs} ms after the pool was paused`, {
      OldWorkers: !this.#swarm.canRest,
      LateAfterFault: this.#world.oracle.aftermath.lasts(delayingPause),
    });
  }

  /** Called when a worker that was asked to stop exits or is killed. */
  stops({ name, busy, afterMs }: { readonly name: string; readonly busy: number; readonly afterMs: number }): void {
    if (busy === 0) return;
    // Sums of virtual time have rounding errors.
    const isKept = afterMs >= this.#swarm.drainMs - 1;
    this.#hold('P7', isKept, () => `${name} was killed with ${busy} tasks ${afterMs} ms after it was asked to stop`);
  }

  /**
   * Called when a pod is asked to stop because the pool scales down. It must be idle, unless the user has lowered the
   * limits.
   */
  asksToGo({ name, busy }: { readonly name: string; readonly busy: number }): void {
    this.#hold('P7', busy === 0, () => `${name} was asked to go with ${busy} tasks, since fewer pods are wanted`, {
      PoolEdited: this.#hasNewBounds(),
      OldWorkers: !this.#swarm.canRest,
      BusyPodAfterFault: this.#world.oracle.aftermath.lasts(stalling),
    });
  }

  /** When the depths were last read completely. */
  get lastReadAtMs(): number {
    return this.#reads.at(-1)?.atMs ?? -Infinity;
  }

  /** The numbers that the statuses show, or an empty string if there are none. */
  get shown(): string {
    const slots = this.#status?.slots;
    const shown = [...this.#shownQueues].filter(([, numbers]) => JSON.stringify(numbers) !== '{}');
    return slots === undefined && shown.length === 0 ? '' : JSON.stringify({ ...Object.fromEntries(shown), slots });
  }

  get #shownQueues(): readonly (readonly [string, Partial<QueueRead>])[] {
    return [...this.#limits.keys()].map((name) => {
      const { waiting, held, inFlight } = this.#queues.get(name) ?? {};
      return [name, { waiting, held, inFlight }];
    });
  }

  /** Whether the pool has settled: it has `minReplicas` ready pods, and the status of the newest spec says so. */
  isSettled(pods: readonly SimulatedPod[]): boolean {
    const { minReplicas } = this.#latestBounds;
    const pool = this.#status;
    const there = pods.filter(({ exists, hasEnded }) => exists && !hasEnded);
    return (
      this.#replicas === minReplicas &&
      there.length === minReplicas &&
      there.every(({ isReady }) => isReady) &&
      pool?.replicas === minReplicas &&
      pool.observedGeneration === this.#generation &&
      pool.ahead === undefined &&
      this.#shownQueues.every(([, { waiting, held, inFlight }]) => waiting === 0 && held === 0 && inFlight === 0)
    );
  }

  /** Describes the current state, for the message that the pool has not settled. */
  describe(pods: readonly SimulatedPod[]): string {
    const there = pods.filter(({ exists, hasEnded }) => exists && !hasEnded).length;
    const wanted = this.#latestBounds.minReplicas;
    return `${there} pods for ${this.#replicas} replicas, ${wanted} wanted; shown ${this.shown} and ${this.#status?.replicas} replicas`;
  }

  get #nowMs(): number {
    return this.#world.timeline.nowMs;
  }

  get #latestBounds(): Bounds {
    return this.#bounds.at(-1)!.bounds;
  }

  #recordReplicaLimits({ minReplicas, maxReplicas }: Bounds): void {
    const last = this.#bounds.at(-1)?.bounds;
    if (last?.minReplicas === minReplicas && last.maxReplicas === maxReplicas) return;
    this.#bounds.push({ atMs: this.#nowMs, bounds: { minReplicas, maxReplicas } });
  }

  #recordPause(isPaused: boolean): void {
    const wasPaused = this.#pausedAtMs !== Infinity;
    if (isPaused && !wasPaused) {
      this.#pausedAtMs = this.#nowMs;
      const isBusy = (this.#reads.at(-1)?.busy ?? 0) > 0;
      this.#world.oracle.coverage.add('Pool', isBusy ? 'Paused while busy' : 'Paused');
      // Pods that obey the pause claim nothing, so the invariant counts as checked at the pause itself.
      if ((this.#replicas ?? 0) > 0) this.#judgePause(0);
    }
    if (isPaused || !wasPaused) return;
    this.#pausedAtMs = Infinity;
    this.#resumedAtMs = this.#nowMs;
  }

  /** Whether some operator may believe that the pool is paused. */
  get #mayBePaused(): boolean {
    return this.#pausedAtMs !== Infinity || this.#resumedAtMs > this.#editsAppliedUpToMs;
  }

  #judgeReplicas({ replicas: is }: { readonly replicas: number }): void {
    const was = this.#replicas;
    this.#replicas = is;
    if (was === is) return;
    this.#changes += 1;
    if (was !== undefined) this.#checkFlapping(Math.sign(is - was));
    this.#world.timeline.trace(poolName, () => `${was ?? 'no'} replicas become ${is}`);
    this.#judgeBounds(was ?? 0, is);
    if (was === undefined) return;
    if (is > was && !this.#hasNewBounds() && this.#podsAhead === 0) this.#raisedAtMs = this.#nowMs;
    if (is > was) this.#judgeIncrease(was, is);
    this.#judgeKnowledge(was, is);
    if (is < was) this.#judgeDecrease(was, is);
  }

  /** The pods that some operator may have for expected work. */
  get #podsAhead(): number {
    return this.#ahead.podsSince(this.#editsAppliedUpToMs);
  }

  get #predictionAllowances(): Allowed<'P28'> {
    const isEdited = this.#generation > 1;
    return { PoolEdited: isEdited };
  }

  #judgeKnowledge(was: number, is: number): void {
    // A pool is raised to `minReplicas` whatever its work.
    const isIntoBounds = was < this.#latestBounds.minReplicas && is === this.#latestBounds.minReplicas;
    if (isIntoBounds) return;
    const why = (): string =>
      `the number of pods went from ${was} to ${is} although no depth was known for ${freshMs} ms`;
    this.#holdToRead(() => true, why, { PoolEdited: this.#isEdited });
  }

  /**
   * The maximum number of tasks (waiting, held or in flight) that operators may have read recently, if nothing has
   * failed.
   */
  get maxRecentTasks(): number {
    return Math.max(
      ...this.#readsOfLate.map(({ queues }) => [...queues.values()].reduce((sum, queue) => sum + allOf(queue), 0)),
    );
  }

  get #readsOfLate(): readonly Read[] {
    return this.#reads.filter(({ atMs }) => atMs >= this.#nowMs - 2 * this.#swarm.pollIntervalMs - 1_000);
  }

  /** P28: pods are added only for tasks that may start soon, and for the predictions in the status. */
  #judgeIncrease(was: number, is: number): void {
    const { concurrency, tasksPerSlot } = this.#swarm;
    const tasks = this.#readsOfLate.map(({ queues }) =>
      [...queues]
        .map(([name, queue]) => this.#limits.get(name)!.maxStartableSoon({ all: allOf(queue), inFlight: queue.inFlight ?? 0 }))
        .reduce((sum, each) => sum + each, 0),
    );
    const byKey = Math.max(...this.#readsOfLate.map(({ maxByKey }) => maxByKey));
    const slots = Math.min(Math.max(...tasks) / tasksPerSlot, byKey);
    const max = Math.max(this.#latestBounds.minReplicas, Math.ceil(slots / concurrency));
    const why = (): string =>
      `the number of pods went from ${was} to ${is}, and ${max} suffice for all that may begin soon`;
    this.#hold('P28', is <= Math.max(was, max) + this.#podsAhead, why, {
      PodForUnknownTask: is === 1 && this.#readsOfLate.some(({ isAsked }) => isAsked),
      PoolEdited: this.#hasNewBounds(),
      UnevenAfterFault: this.#world.oracle.aftermath.lasts(anyFault),
    });
  }

  #checkFlapping(direction: number): void {
    if (direction === this.#direction) return;
    this.#direction = direction;
    this.#reversals = [...this.#reversals.filter((atMs) => atMs > this.#nowMs - flapWindowMs), this.#nowMs];
    const { length } = this.#reversals;
    this.#hold('P8', length <= maxReversals, () => `the number of pods turned ${length} times within ${flapWindowMs} ms`, {
      // While operators may disagree about the current limits, each scales the pool into its own.
      PoolEdited: this.#isEdited,
    });
  }

  /** The number of pods must be within the limits of the spec, or of an earlier one that an operator may still use. */
  #judgeBounds(was: number, is: number): void {
    // While its connection is being opened, a pool is not scaled up. But it is never scaled down below its minimum.
    const isWithin = (min: number, max: number): boolean => is <= max && (is >= min || is >= was);
    const { minReplicas: least, maxReplicas: most } = this.#latestBounds;
    const recentMin = this.#mayBePaused ? 0 : Math.min(...this.#boundsOfLate.map(({ minReplicas }) => minReplicas));
    const recentMax = Math.max(...this.#boundsOfLate.map(({ maxReplicas }) => maxReplicas));
    const why = (): string => `the number of pods went from ${was} to ${is}, and the bounds are ${least} and ${most}`;
    this.#hold('P8', isWithin(least, most), why, { PoolEdited: this.#isEdited && isWithin(recentMin, recentMax) });
  }

  /** Whether the limits were edited recently, or some operator may believe that the pool is paused. */
  get #isEdited(): boolean {
    return this.#hasNewBounds() || this.#mayBePaused;
  }

  /** The limits that some operator may still use. They count until every operator must know their successors. */
  get #boundsOfLate(): readonly Bounds[] {
    const since = this.#editsAppliedUpToMs;
    return this.#bounds.filter((_, at) => (this.#bounds[at + 1]?.atMs ?? Infinity) > since).map(({ bounds }) => bounds);
  }

  #hasNewBounds(): boolean {
    return this.#bounds.length > 1 && this.#bounds.at(-1)!.atMs > this.#editsAppliedUpToMs;
  }

  /** Pods that were added are kept for `scaleDownDelay`, whichever operator leads. */
  #judgeDecrease(was: number, is: number): void {
    const allowed = { PoolEdited: this.#isEdited };
    const delayMs = Math.max(minDelayMs, this.#swarm.scaleDownDelayMs);
    const afterMs = this.#nowMs - this.#raisedAtMs;
    const why = (): string =>
      `the number of pods went from ${was} to ${is} ${afterMs} ms after it was raised, and scaleDownDelay is ${delayMs} ms`;
    // Virtual times are exact, but their sums have rounding errors.
    this.#hold('P8', afterMs >= delayMs - 1, why, allowed);
    if (is > 0) return;
    this.#ahead.emptied(this.#predictionAllowances);
    // The last pod stays for `idleTimeout` after the last task.
    const idleMs = this.#nowMs - this.#workedAtMs;
    const { idleTimeoutMs } = this.#swarm;
    const whyLast = (): string =>
      `the last pod went ${idleMs} ms after the last task, and idleTimeout is ${idleTimeoutMs} ms`;
    this.#hold('P8', idleMs >= idleTimeoutMs - 1, whyLast, allowed);
  }

  #judgeQueue(queue: string, status: TaskQueueStatus | undefined): void {
    const before = this.#queues.get(queue);
    if (status === undefined || status === before) return;
    this.#queues.set(queue, status);
    if (JSON.stringify(before) === JSON.stringify(status)) return;
    for (const name of ['waiting', 'held', 'inFlight'] as const) {
      const shown = status[name];
      if (shown === undefined) continue;
      const why = (): string => `status.${name} of queue ${queue} is shown as ${shown}, which nobody has read of late`;
      this.#holdToRead(({ queues }) => queues.get(queue)?.[name] === shown, why);
    }
  }

  #judgePool(status: WorkerPoolStatus | undefined): void {
    const before = this.#status;
    if (status !== undefined) this.#status = status;
    this.#ahead.shown(status?.ahead, this.#predictionAllowances);
    const decision = JSON.stringify(status?.lastDecision);
    if (decision !== JSON.stringify(before?.lastDecision))
      this.#world.timeline.trace(poolName, () => `decided ${decision}`);
    if (status?.slots === undefined || JSON.stringify(before) === JSON.stringify(status)) return;
    const { busy, free } = status.slots;
    const why = (): string => `status.slots of the pool shows ${busy} busy and ${free} free, which nobody has read`;
    this.#holdToRead((read) => read.busy >= busy && read.slots >= busy + free, why);
  }

  /** P14: a recent reading must match. */
  #holdToRead(says: (read: Read) => boolean, why: () => string, allowed: Allowed<'P14'> = {}): void {
    const ageMs = this.#nowMs - (this.#reads.findLast(says)?.atMs ?? -Infinity);
    this.#hold('P14', ageMs <= freshMs, why, allowed);
  }

  /**
   * The time up to which operators must have acted on all edits. Pods are removed only after a reading has shown that
   * they claim nothing more.
   */
  get #editsAppliedUpToMs(): number {
    return this.#world.oracle.aftermath.deliveredUpToMs(anyFault, 1_000 + 2 * this.#swarm.pollIntervalMs);
  }

  #hold<P extends PromiseName>(promise: P, isKept: boolean, why: () => string, allowed: Allowed<P> = {}): void {
    this.#world.oracle.hold(promise, isKept, () => `${poolName}: ${why()}`, allowed);
  }
}

/** All tasks of a queue: waiting, held and in flight. */
function allOf({ waiting = 0, held = 0, inFlight = 0 }: QueueRead): number {
  return waiting + held + inFlight;
}
