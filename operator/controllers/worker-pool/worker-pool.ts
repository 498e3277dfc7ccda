// The WorkerPool controller. Each reconcile observes the pool's queues and pods, decides how many pods the work needs,
// applies the pool's Deployment and writes status.
import { defined } from '#core/base/defined.ts';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import { isAttached } from '#core/resources/worker-pool/celery-worker.ts';
import { aheadStatusOf } from '#core/pools/scaling/ahead/predicted-pods.ts';
import { decidePoolSize, memoryAfterApply, type SizeDecision } from '#core/pools/scaling/decide-pool-size.ts';
import type { Telemetry } from '#core/reports/telemetry/telemetry.ts';
import { usesPreviousTemplate } from '#core/reports/why/pools/previous-template.ts';
import { reportCause } from '#core/reports/why/status-causes.ts';
import { keyOf } from '#io/kube/object.ts';
import { stallsAtMs, withGitOpsConditions } from '../../conditions/pool-gitops-conditions.ts';
import { judgeStuck } from '../../conditions/pool-stuck.ts';
import type { PoolProblem } from '../../conditions/pool-ready-facts.ts';
import { failureOf, type ConnectionState } from '../../connections/connection-state.ts';
import type { Controller, Requeue } from '../../control/controller.ts';
import type { DepthReading } from '../../maintenance/depths/depth-reading.ts';
import type { ExpiryFacts } from '../../observed/diagnoses/expired-tasks.ts';
import type { LastTaskTimes } from '../../observed/workers/last-task-times.ts';
import { findRuntimeConflict } from '../../observed/diagnoses/mixed-runtimes.ts';
import { findPodRejection } from '../../observed/diagnoses/rejected-pods.ts';
import type { Pod } from '../../observed/observed-objects.ts';
import { templateHashOf } from '../../observed/releases/release.ts';
import { poolsNaming } from '../../observed/serving-pools.ts';
import type { ControllerDeps } from '../controller-deps.ts';
import { guardedPoolOf } from './guarded-pool.ts';
import { isAdaptive } from './pool-demand.ts';
import { PoolDeployer, type DeployResult } from './pool-deployer.ts';
import { PodAnnotator } from './pod-annotator.ts';
import { withGpus } from './pool-gpus.ts';
import { withDownSidecar, withServerStates } from './pool-servers.ts';
import { PoolSizer, type SizerDeps } from './pool-sizer.ts';
import { PoolScaleIn } from './pool-scale-in.ts';
import { observePool, type PoolObservation } from './pool-observation.ts';
import type { PoolReconcileResult } from './pool-reconcile-result.ts';
import { newPoolState, type PoolState } from './pool-state.ts';
import { buildPoolStatus, readyFactsOf } from './pool-status.ts';
import { withUnresponsivePods } from './pool-unresponsive.ts';
import { reportedWorkerOf } from './reported-worker.ts';
import { buildDecisions } from './scaling-decision.ts';
import { EtaSampler } from './eta-sampler.ts';
import { canWork } from './pod-start-timer.ts';

/**
 * How soon a pool with a problem is reconciled again. Some causes are not watched, so no event reports that they are
 * fixed.
 */
const problemRecheckMs = 10_000;
/** How long to wait for the watch to report a new Deployment before reading it from the API server. */
const newDeploymentWaitMs = 1_000;
/**
 * How soon a pool is reconciled again if its messages wait for an eta. They become due without any change of the queue.
 */
const etaRecheckMs = 2_000;

/** The dependencies of this controller, in addition to those of all controllers. */
interface PoolDeps extends ControllerDeps, SizerDeps {
  readonly lastTasks: LastTaskTimes;
}

/** Maintains one Deployment for each pool, as its spec describes, with as many pods as the work needs. */
export class WorkerPoolController implements Controller {
  readonly name = 'worker-pool';
  readonly #deps: PoolDeps;
  readonly #annotator: PodAnnotator;
  readonly #deployer: PoolDeployer;
  readonly #sizer: PoolSizer;
  readonly #scaleIn: PoolScaleIn;
  readonly #etaSampler: EtaSampler;
  readonly #states = new Map<string, PoolState>();

  constructor(deps: PoolDeps) {
    this.#deps = deps;
    this.#annotator = new PodAnnotator(deps);
    this.#deployer = new PoolDeployer(deps);
    this.#sizer = new PoolSizer(deps);
    this.#scaleIn = new PoolScaleIn(deps, this.#annotator);
    this.#etaSampler = new EtaSampler(deps);
  }

  async reconcile(key: string): Promise<Requeue | undefined> {
    const pool = this.#deps.reflectors.workerPools.get(key);
    if (pool === undefined || pool.metadata.deletionTimestamp !== undefined) {
      this.#forget(key);
      return undefined;
    }
    if (await this.#stateOf(pool).workload.isPending(pool)) return { requeueAfterMs: problemRecheckMs };
    return this.#reconcilePool(key, pool);
  }

  async #reconcilePool(key: string, pool: WorkerPool): Promise<Requeue | undefined> {
    const dueFractions = await this.#etaSampler.dueFractionsOf(pool);
    const nowMs = this.#deps.nowMs();
    const state = this.#stateOf(pool);
    const scaled = await this.#scale(pool, state, nowMs, dueFractions);
    noteReportedWorker(pool, state, scaled.seen, this.#deps.reflectors.pods.group(key));
    const pass = withTemplate(pool, state, state.rollout.correct(pool, scaled), nowMs);
    // The namespace is being deleted, so nobody will read the status.
    if (pass.problem?.reason === 'Deleting') return undefined;
    const decisions = buildDecisions(state.decisions ?? pool.status, pass, nowMs);
    state.decisions = decisions;
    const stuckVerdict = judgeStuck(readyFactsOf(pool, pass), nowMs);
    this.#deps.stuckPools.record(pool, stuckVerdict);
    reportResize(pool, pass, this.#deps.telemetry);
    // After a resize, status waits for the next reconcile. When many pools grow at once, the last one's pods then do
    // not wait for the first one's status.
    if (isResized(pass) && pass.problem === undefined) return { requeueAfterMs: delayAfterResizeMs(pass) };
    const seen = { pods: this.#deps.reflectors.pods.group(key), ...defined({ leases: pass.seen.leases }) };
    const deviceTime = state.devices.sample(pool, seen, nowMs);
    const gpuUse = state.gpuUse.update(pool, pass.seen.gpus, nowMs);
    const annotateAtMs = await state.evictionAnnotations.sync(pool, pass.seen.workers, nowMs);
    const built = buildPoolStatus(pool, pass, { decisions, deviceTime, gpuUse, worker: state.reportedWorker, nowMs });
    const status = withGitOpsConditions(pool, built, nowMs);
    const later = await state.writer.write(pool, status);
    return earliest([
      later?.requeueAfterMs,
      untilMs(pass.recheckAtMs, nowMs),
      problemDelayMs(pass),
      dueFractions.size > 0 ? etaRecheckMs : undefined,
      untilMs(stuckVerdict.recheckAtMs, nowMs),
      untilMs(stallsAtMs(status), nowMs),
      untilMs(annotateAtMs, nowMs),
      untilMs(this.#deps.expiredTasks.recheckAtMs(key), nowMs),
      untilMs(state.secretRefresh.waitsUntilMs(nowMs), nowMs),
      untilMs(state.rollout.recheckAtMs(nowMs), nowMs),
      untilMs(state.restoreHold.recheckAtMs(nowMs), nowMs),
      untilMs(state.guard.recheckAtMs(nowMs), nowMs),
      untilMs(state.launcher.recheckAtMs(nowMs), nowMs),
      untilMs(state.devices.recheckAtMs(), nowMs),
      untilMs(state.ejections.recheckAtMs(), nowMs),
      untilMs(state.unresponsive.recheckAtMs, nowMs),
      untilMs(state.idleness.recheckAtMs(nowMs), nowMs),
      untilMs(state.podStarts.recheckAtMs(nowMs), nowMs),
      templateRecheckMs(pass, state, nowMs),
    ]);
  }

  async #scale(
    pool: WorkerPool,
    state: PoolState,
    nowMs: number,
    dueFractions: ReadonlyMap<string, number>,
  ): Promise<PoolReconcileResult> {
    const existing = await state.applier.find(keyOf(pool));
    const otherScaler = await state.otherScaler.observe(existing, state.sizeMemory.requested, nowMs);
    const observed = observePool(pool, existing, { ...this.#deps, dueFractions });
    const pods = state.clockSkew.correct(observed.pods, nowMs);
    const online = { ...observed, pods: state.online.correctReadiness({ ...observed, pods }, nowMs) };
    const responsive = withUnresponsivePods(online, { ...this.#deps, pool, tracker: state.unresponsive, nowMs });
    const allPods = this.#deps.reflectors.pods.group(keyOf(pool));
    const seen = withServerStates(withGpus(responsive, pool, allPods), pool, allPods, this.#deps.config.showResults);
    const refused = findRuntimeConflict(
      pool,
      poolsNaming(this.#deps.reflectors, pool.metadata.namespace, pool.spec.queues),
    );
    const podStart = state.podStarts.observe(pool.status?.podStart, seen, nowMs);
    const facts = this.#sizer.factsOf(pool, seen, {
      nowMs,
      podStart,
      needsVerifyingPod: seen.queues.ok && state.template.needsPod(pool, seen.pods, nowMs),
      otherScaler,
      hasRuntimeConflict: refused !== undefined,
    });
    const decision = decidePoolSize(facts, state.sizeMemory);
    const { verdict, replicas, waitsFor, recheckAtMs, memory } = decision;
    state.sizeMemory = memory;
    this.#sizer.report(pool, seen, facts, decision);
    const unusedPods = unusedPodsOf(pool, state, seen);
    const applied = await this.#apply(pool, state, seen, decision);
    const problem = refused ?? problemOf(seen, applied) ?? state.template.findPausedRollout(pool, existing);
    return {
      seen,
      spec: facts.spec,
      verdict,
      replicas,
      recheckAtMs,
      image: this.#deployer.imageOf(pool),
      failures: withDownSidecar(state.guard.status, pool, allPods),
      ...defined({ deployment: applied.deployment ?? existing, problem, waitsFor, otherScaler, podStart, unusedPods }),
      ...defined({ adaptive: memory.adaptive, ahead: aheadStatusOf(memory.ahead) }),
      ...defined({
        expiredTasks: this.#deps.expiredTasks.observe(pool, expiryFactsOf(pool, seen, this.#deps.depths), nowMs),
      }),
      ...defined({ ejections: state.ejections.observe(pool, seen, nowMs) }),
      waitingPod: state.podStarts.waiting(pool.status?.startup?.waiting, nowMs),
      ...defined({ rejection: findPodRejection(allPods, replicas, nowMs) }),
    };
  }

  async #apply(pool: WorkerPool, state: PoolState, seen: PoolObservation, decision: SizeDecision) {
    const { replicas } = decision;
    await this.#scaleIn.prepare(seen, decision);
    const nowMs = this.#deps.nowMs();
    const guarded = guardedPoolOf(pool, seen, this.#deps.reflectors, nowMs);
    const { restoreProblem } = state.rollout;
    state.guard.judge(pool, { ...guarded, image: this.#deployer.imageOf(pool), restoreProblem }, nowMs);
    const applied = await this.#deployer.apply(pool, state, seen, replicas);
    state.sizeMemory = memoryAfterApply(
      decision,
      applied.deployment && (applied.deployment.spec?.replicas ?? replicas),
    );
    return applied;
  }

  #stateOf(pool: WorkerPool): PoolState {
    const key = keyOf(pool);
    const { uid } = pool.metadata;
    const known = this.#states.get(key);
    if (known?.uid === uid) return known;
    // The pool was deleted and recreated between two reconciles.
    if (known !== undefined) this.#forget(key);
    const state = newPoolState(uid, this.#deps, this.#annotator);
    this.#states.set(key, state);
    return state;
  }

  #forget(key: string): void {
    this.#states.delete(key);
    // These are not part of the state, because other pools and controllers read them.
    this.#deps.stuckPools.forget(key);
    this.#deps.expiredTasks.forget(key);
    this.#deps.poolOutcomes.forget(key);
    this.#deps.taskTimes.forget(key);
    this.#deps.lastTasks.forget(key);
    this.#deps.deviceClaims.forget(key);
    this.#deps.heldPods.setHolds(key, []);
    this.#deps.unreadGpuUse?.take(key);
  }
}

function noteReportedWorker({ spec }: WorkerPool, state: PoolState, seen: PoolObservation, pods: readonly Pod[]): void {
  state.reportedWorker = isAttached(spec)
    ? (reportedWorkerOf(pods, seen, templateHashOf(spec)) ?? state.reportedWorker)
    : undefined;
}

/** Only the default policy counts the pods that never got a task. */
function unusedPodsOf(pool: WorkerPool, { unusedPods }: PoolState, seen: PoolObservation) {
  if (pool.spec.autoscaling === undefined || isAdaptive(pool)) return undefined;
  return unusedPods.observe(pool.status?.unusedPods, seen);
}

/** Adds what the reconcile has shown about the pod template. */
function withTemplate(
  pool: WorkerPool,
  state: PoolState,
  pass: PoolReconcileResult,
  nowMs: number,
): PoolReconcileResult {
  // While pods refresh their Secret or runs withdraw their tasks, the Deployment may have an earlier template.
  const isHeld = (state.secretRefresh.waitsUntilMs(nowMs) ?? state.restoreHold.recheckAtMs(nowMs)) !== undefined;
  const deployment = isHeld ? undefined : pass.deployment;
  return { ...pass, template: state.template.observe(pool, { facts: readyFactsOf(pool, pass), deployment }, nowMs) };
}

/** A verification that has just ended leaves a pod to remove, which no event reports. */
function templateRecheckMs({ verdict, template }: PoolReconcileResult, state: PoolState, nowMs: number) {
  if (verdict.reason !== 'VerifyTemplate') return undefined;
  return untilMs(state.template.recheckAtMs, nowMs) ?? (template?.state === 'Unverified' ? undefined : 1);
}

function problemOf(seen: PoolObservation, { problem }: DeployResult): PoolProblem | undefined {
  if (problem !== undefined && !usesPreviousTemplate(problem)) return problem;
  const failure = failureOf(seen.connection);
  if (!seen.queues.ok || failure === undefined) return problem;
  const error = failure.message + effectOfFullRedis(seen.connection);
  return {
    reason: 'ConnectionNotReady',
    ...reportCause('ConnectionNotReady', { connection: seen.queues.value.ref.name }, error),
  };
}

function effectOfFullRedis(state: ConnectionState | undefined): string {
  const refusal = state?.state === 'Ready' ? state.refusal : undefined;
  if (refusal?.isFull !== true) return '';
  if (refusal.hasReserve === true) return '. Pods can still start and process the backlog';
  return (
    '. The memory reserve above maxmemory is used up too, so a finished task whose result is larger than its ' +
    'message waits in its worker until the result can be stored. Nothing is lost: raise maxmemory, delete stored ' +
    'results or purge a queue'
  );
}

/**
 * Whether the Deployment's replica count has changed. It may differ from the requested count, because admission rules
 * may limit it.
 */
function isResized({ deployment, seen }: PoolReconcileResult): boolean {
  return (deployment?.spec?.replicas ?? 0) !== seen.currentReplicas;
}

/**
 * How soon to reconcile again after a resize. A new Deployment is missing from the watch cache until the watch reports
 * it, and an earlier reconcile would only try to create it again.
 */
function delayAfterResizeMs({ seen }: PoolReconcileResult): number {
  return seen.deployment === undefined ? newDeploymentWaitMs : 1;
}

function problemDelayMs({ problem, otherScaler }: PoolReconcileResult): number | undefined {
  return (problem ?? otherScaler) === undefined ? undefined : problemRecheckMs;
}

function untilMs(atMs: number | undefined, nowMs: number): number | undefined {
  return atMs === undefined ? undefined : atMs - nowMs;
}

function earliest(waits: readonly (number | undefined)[]): Requeue | undefined {
  const known = waits.filter((wait) => wait !== undefined).filter(Number.isFinite);
  return known.length === 0 ? undefined : { requeueAfterMs: Math.max(1, Math.min(...known)) };
}

/** What a reconcile of a WorkerPool tells `ExpiredTasks`. */
function expiryFactsOf({ spec }: WorkerPool, seen: PoolObservation, depths: ControllerDeps['depths']): ExpiryFacts {
  const { queues, reporting } = seen;
  const hasWorker = reporting && [...reporting].some((name) => canWork(name, seen));
  const reading = queues.ok && hasWorker === false && spec.paused !== true ? depths.get(queues.value.ref) : undefined;
  const found = reading && queues.ok ? queues.value.queueNames.flatMap((queue) => ifUnconsumed(reading, queue)) : [];
  return { hasWorker, unconsumed: new Map(found), waitingOnRedis: isOfRedis(reading) ? spec.queues : [] };
}

function isOfRedis(reading: DepthReading | undefined): boolean {
  return reading !== undefined && reading.listeners === undefined;
}

/** Only RabbitMQ counts consumers. */
function ifUnconsumed({ listeners, servedElsewhere, keyedQueues, waiting, takenEver }: DepthReading, queue: string) {
  const count = waiting.get(queue);
  const hasOtherReader = [servedElsewhere, keyedQueues].some((queues) => queues?.has(queue) === true);
  if (count === undefined || listeners?.get(queue) !== 0 || hasOtherReader) return [];
  return [[queue, { waiting: count, takenEver: takenEver?.get(queue) ?? 0 }] as const];
}

/** Counts a scale-up or scale-down of a WorkerPool in the metrics, if the reconcile has made one. */
function reportResize(
  { metadata }: WorkerPool,
  { deployment, seen, verdict }: PoolReconcileResult,
  telemetry: Telemetry | undefined,
): void {
  const added = (deployment?.spec?.replicas ?? 0) - seen.currentReplicas;
  if (added !== 0) telemetry?.poolScaled(metadata, added > 0 ? 'up' : 'down', verdict.reason);
}
