// Connects `decidePoolSize` to the operator: it collects the facts about a WorkerPool, and tells other parts of the
// operator what was decided. It decides nothing itself.
import { areServersFailing } from './pool-servers.ts';
import { defined } from '#core/base/defined.ts';
import type { PodStart } from '#core/resources/worker-pool/start-ahead.ts';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import { noForecast, type ExpectedWork } from '#core/pools/scaling/ahead/expected-work.ts';
import { expectedWorkOf } from '#core/pools/scaling/ahead/predicted-pods.ts';
import type { Prediction } from '#core/pools/scaling/ahead/prediction.ts';
import { knownBatchSizeOf, reportedBatchSizeOf } from '#core/pools/scaling/batch-size.ts';
import { typicalStartMs } from '#core/pools/scaling/pod-start-time.ts';
import { withWindows } from '#core/pools/scaling/scaling-windows.ts';
import type { SizeDecision } from '#core/pools/scaling/decide-pool-size.ts';
import type { AheadFacts, SizeFacts } from '#core/pools/scaling/size-facts.ts';
import { keyOf } from '#io/kube/object.ts';
import { isOpenToWorkers } from '../../connections/connection-state.ts';
import { expiringWithinMsOf, startAheadMsOf, type Forecasts } from '../../forecast/forecasts.ts';
import type { DeviceClaims } from '../../observed/device-claims.ts';
import type { TaskTimes } from '../../observed/workers/task-times.ts';
import { heldEtasIn } from '../../maintenance/depths/depth-reading.ts';
import type { ControllerDeps } from '../controller-deps.ts';
import { adaptiveFactsOf } from './adaptive-observation.ts';
import { isAdaptive, scalingSpecOf } from './pool-demand.ts';
import type { PoolObservation } from './pool-observation.ts';

export interface SizerDeps extends Pick<ControllerDeps, 'heldPods' | 'telemetry' | 'reflectors' | 'depths'> {
  readonly forecasts: Pick<Forecasts, 'of'>;
  readonly expiringForecasts: Pick<Forecasts, 'of'>;
  readonly taskTimes: TaskTimes;
  readonly deviceClaims: DeviceClaims;
}

/** What the reconcile knows besides its observation. */
interface KnownFacts extends Pick<SizeFacts, 'nowMs' | 'needsVerifyingPod' | 'otherScaler' | 'hasRuntimeConflict'> {
  readonly podStart: PodStart | undefined;
}

export class PoolSizer {
  readonly #deps: SizerDeps;

  constructor(deps: SizerDeps) {
    this.#deps = deps;
  }

  factsOf(pool: WorkerPool, seen: PoolObservation, { podStart, ...known }: KnownFacts): SizeFacts {
    const { taskTimes, deviceClaims } = this.#deps;
    const { nowMs } = known;
    const { currentReplicas: replicas, demand, partialDemand, lastTaskAtMs, connection } = seen;
    const batchSize = reportedBatchSizeOf(seen.leases) ?? knownBatchSizeOf(pool);
    const closedSlots = seen.closedSlots && seen.closedSlots * batchSize;
    const taskMs = taskTimes.meanOf(pool);
    const measured = () => ({
      podStart,
      done: taskTimes.totalOf(keyOf(pool)),
      claimedPods: deviceClaims.podsClaimedFrom(pool, nowMs),
    });
    return {
      ...known,
      spec: withWindows(scalingSpecOf(pool, taskMs, batchSize), pool.spec.autoscaling?.windows ?? [], nowMs),
      isPaused: pool.spec.paused === true,
      lacksBindings: needsBindingPod(pool, this.#deps),
      hasHeldEtas: hasHeldEtas(seen, this.#deps),
      seen: { replicas, ...defined({ demand, partialDemand, closedSlots, lastTaskAtMs }) },
      status: pool.status,
      adaptive: isAdaptive(pool) ? adaptiveFactsOf(seen, measured(), nowMs) : undefined,
      ahead: { ...this.#forecastOf(pool, seen), startMs: typicalStartMs(podStart), taskMs },
      isConnectionClosed: !isOpenToWorkers(connection),
      areServersFailing: areServersFailing(seen),
      workers: connection?.state === 'Ready' ? seen.workers : undefined,
    };
  }

  report(pool: WorkerPool, seen: PoolObservation, facts: SizeFacts, decision: SizeDecision): void {
    const { heldPods, telemetry, deviceClaims } = this.#deps;
    const { memory, endedPredictions } = decision;
    if (seen.demand !== undefined)
      heldPods.setHolds(keyOf(pool), heldStepsOf(memory.ahead?.predictions ?? [], expectedWorkOf(facts)));
    for (const outcome of endedPredictions) telemetry?.predictionEnded(pool.metadata, outcome);
    deviceClaims.record(pool, seen.pods, missingPodsOf(seen, decision), facts.nowMs);
  }

  #forecastOf(pool: WorkerPool, { queues, demand, outlook }: PoolObservation): Omit<AheadFacts, 'startMs' | 'taskMs'> {
    const limitMs = startAheadMsOf(pool);
    return {
      limitMs,
      ...(queues.ok && expiringWithinMsOf(pool) > 0
        ? { expiring: this.#deps.expiringForecasts.of(queues.value).expected }
        : {}),
      ...(limitMs > 0 && queues.ok && demand !== undefined ? this.#deps.forecasts.of(queues.value) : noForecast),
      ...(outlook ?? { capacities: new Map(), takenEver: Infinity, areRunsKnown: true }),
    };
  }
}

/** One entry for each pod that is held for a step that its run still expects. That run is charged for the idle time. */
function heldStepsOf(predictions: readonly Prediction[], expected: readonly ExpectedWork[]) {
  const steps = new Map(predictions.length === 0 ? [] : expected.map(({ id, step }) => [id, step]));
  return predictions.flatMap(({ id, pods }) => Array.from({ length: pods }, () => steps.get(id) ?? []).flat());
}

/** How many pods the pool's waiting tasks need beyond the ready ones. */
function missingPodsOf({ demand, pods }: PoolObservation, { memory, verdict }: SizeDecision): number {
  if (demand === undefined || demand.waiting + demand.held === 0) return 0;
  return (memory.adaptive?.state?.needed ?? verdict.replicas) - pods.filter(({ isReady }) => isReady).length;
}

/** The operator itself holds those of a keyed queue. */
function hasHeldEtas({ queues }: PoolObservation, { depths }: SizerDeps): boolean {
  const reading = queues.ok ? depths.get(queues.value.ref) : undefined;
  if (!queues.ok || reading === undefined) return false;
  return queues.value.queueNames.some((queue) => heldEtasIn(reading, queue) > 0 && !reading.keyedQueues?.has(queue));
}

/** A pause and a fixed size, also one of 0, are the user's choice. */
function needsBindingPod({ metadata, spec }: WorkerPool, { reflectors }: SizerDeps): boolean {
  if (spec.paused === true || spec.autoscaling === undefined) return false;
  return spec.queues.some((name) => reflectors.taskQueues.get(`${metadata.namespace}/${name}`)?.status?.lacksBindings);
}
