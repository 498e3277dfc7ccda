// Writes a history record to Redis for each run that ends, which the data API serves as a PastWorkflow. Also reads the
// timings of earlier runs with the same steps, to estimate when a live run will end and to forecast its work.
import { createHash } from 'node:crypto';
import { fieldsOf } from '#core/base/json-fields.ts';
import type { Timers } from '#core/base/timers.ts';
import type { Plan } from '#core/runs/canvas/plan.ts';
import {
  comparablePastTimes,
  expectedSeconds,
  pastTimesOf,
  lastMilestoneOf,
  type PastTimes,
} from '#core/runs/history/expected-end.ts';
import { pastDetails, pastSummary, pastValues, type RunFacts } from '#core/runs/history/past-run.ts';
import { shapeOf } from '#core/runs/history/run-shape.ts';
import { stepTimesOf } from '#core/runs/history/step-times.ts';
import { isStoredCanvasRun } from '#core/resources/sent-canvases/stored-canvas-run.ts';
import { runUidOf } from '#core/resources/sent-canvases/run-uid.ts';
import type { Parameter } from '#core/resources/templates/parameters.ts';
import type { WorkflowStatus } from '#core/resources/workflow/workflow-status.ts';
import { isTrimmed, type CachedWorkflow } from '#core/resources/trimmed.ts';
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import type { RunIdentity } from '#core/runs/workflow/publish/message.ts';
import { tickMs } from '#core/runs/workflow/state/slots.ts';
import { TaskTimes } from '#core/runs/workflow/status/task-times.ts';
import { BrokerUnavailable } from '#io/brokers/broker.ts';
import type {
  addPastRuns,
  HistoryLimits,
  HistoryLocation,
  NewPastRun,
  readPastTimes,
} from '#io/history/redis/redis-history.ts';
import type { KubeClient } from '#io/kube/client.ts';
import { isRedisFull } from '#io/redis/full-redis.ts';
import type { SealKeys } from '#io/sealing/seal-keys.ts';
import { openIfPossible } from '#io/sealing/sealed-workflow.ts';
import { connectionKeyOf, type ConnectionRef, type ConnectionState } from '../../connections/connection-state.ts';
import { readNamespaceUid } from '../../observed/namespace-uids.ts';
import type { Reflectors } from '../../observed/reflectors.ts';
import type { RunDriver } from '../../engine/driver/run-driver.ts';
import { reportOf } from '../../engine/driver/run-report.ts';
import { HistoryMonitor, type HistoryMonitorDeps } from './history-monitor.ts';
import { PastTimesCache } from './past-times-cache.ts';
import { UnwrittenRuns } from './unwritten-runs.ts';
import { clusterStartOf } from '#core/runs/workflow/state/run-state.ts';

export interface RunHistoryOptions extends HistoryMonitorDeps {
  readonly client: KubeClient;
  readonly sealKeys: SealKeys;
  readonly reflectors: Pick<Reflectors, 'taskQueues' | 'workflowTemplates'>;
  readonly connections: { get(ref: ConnectionRef): ConnectionState };
  readonly store: { readonly add: typeof addPastRuns; readonly times: typeof readPastTimes };
  readonly bounds: HistoryLimits;
  /** Whether runs are to be copied to PostgreSQL (`retention/copy-past-runs.ts`). */
  readonly areCopied: boolean;
  /** Whether records have the parameters, the images and the result of their runs. */
  readonly keepsValues: boolean;
  /** Whether the runs of a namespace record the timings of all their steps, for `startAhead`. Default: no. */
  readonly timesStepsIn?: (namespace: string) => boolean;
  readonly timers: Timers;
  readonly term: AbortSignal;
}

interface LoadedRun extends Omit<RunFacts, 'times'> {
  readonly identity: RunIdentity;
}

export interface EndedWorkflow extends LoadedRun {
  readonly workflow: CachedWorkflow;
  /** The final status of the run. */
  readonly status: WorkflowStatus;
}

/**
 * Maximum number of runs with the same steps whose timings are recorded per second. Only those of the last ten are
 * retained anyway.
 */
const MAX_TIMED_PER_SECOND = 10;

/**
 * How long the UID of a namespace is cached. Nobody deletes a namespace, recreates it and ends a run in it faster than
 * this.
 */
const UID_CACHE_TTL_MS = 5_000;

/** A run whose record cannot be written ends after this time, and the record is written later. */
const WRITE_TIMEOUT_MS = 15_000;

/** A failure to write the history delays the end of a run for a limited time, and never fails it. */
export class RunHistory {
  readonly monitor: HistoryMonitor;
  readonly unwritten: UnwrittenRuns;
  readonly #options: RunHistoryOptions;
  /** The parameters of each live run's template, read at its start because its template may change before its end. */
  readonly #declared = new Map<string, readonly Parameter[]>();
  readonly #uids = new Map<string, { readonly uid: Promise<string>; readonly atMs: number }>();
  readonly #past = new PastTimesCache();
  /** Runs with the same steps that begin together share one read. */
  readonly #pendingReads = new Map<string, Promise<readonly PastTimes[]>>();
  readonly #failingSinceMs = new Map<string, number>();
  #timed = { second: 0, counts: new Map<string, number>() };

  constructor(options: RunHistoryOptions) {
    this.#options = options;
    this.monitor = new HistoryMonitor(options);
    const write = (namespace: string, runs: readonly NewPastRun[]) => this.#storeAnywhere(namespace, runs);
    this.unwritten = new UnwrittenRuns({ ...options, monitor: this.monitor, write });
  }

  /** Loads the timings of earlier runs, before the first status of a run is written. Never rejects. */
  async prepare(workflow: Workflow, plan: Plan, connection: string): Promise<void> {
    const uid = runUidOf(workflow);
    const { namespace, name } = workflow.metadata;
    const declared = await this.#declaredOf(workflow);
    if (declared !== undefined) this.#declared.set(uid, declared);
    const shape = this.#options.bounds.maxRuns === 0 || this.#past.has(uid) ? undefined : digestOf(plan);
    if (shape === undefined) return;
    try {
      const ref = { namespace, name: connection };
      const past = await this.#read(ref, shape);
      if (past !== undefined) this.#past.add(uid, `${connectionKeyOf(ref)} ${shape}`, past);
    } catch (error) {
      this.#options.log.debug(
        { err: error, workflow: name },
        "the run history cannot be read, so the run's duration cannot be estimated",
      );
    }
  }

  /** Returns the timings of earlier runs with the same steps as a live run. */
  pastOf(uid: string): readonly PastTimes[] {
    return this.#past.of(uid)?.past ?? [];
  }

  /** The same for a run that has not begun. Empty if they cannot be read. */
  async pastOfPlan(home: ConnectionRef, plan: Plan): Promise<readonly PastTimes[]> {
    const shape = this.#options.bounds.maxRuns === 0 ? undefined : digestOf(plan);
    return (shape === undefined ? undefined : await this.#read(home, shape).catch(() => undefined)) ?? [];
  }

  /** Estimates when the run will end. Returns undefined if there is no estimate. */
  expectedEnd({ run }: RunDriver): string | undefined {
    const { view, identity, settings } = run;
    const begunAtMs = clusterStartOf(view.state);
    const { past, ends } = this.#past.of(identity.uid) ?? { past: [] };
    const isRunning = view.evaluation.stage === 'Running' && view.state.cancelled === '' && !settings.suspended;
    if (past.length === 0 || !isRunning || identity.round > 0) return undefined;
    const reached = lastMilestoneOf(view, new TaskTimes(view.plan, view.state, []), ends);
    const seconds = expectedSeconds(
      comparablePastTimes(view, past),
      reached,
      (this.#options.nowMs() - begunAtMs) / 1_000,
    );
    if (seconds === undefined) return undefined;
    const atMs = Math.floor(begunAtMs / 1_000 + seconds) * 1_000;
    return atMs > this.#options.nowMs() ? new Date(atMs).toISOString().replace(/\.\d+Z$/, 'Z') : undefined;
  }

  /**
   * Records an ended run before its status says that it has ended, so that an operator that finds it unfinished after a
   * crash records it again. `Later` means that its Redis did not accept the record, and the caller must retry shortly.
   */
  async add(workflow: Workflow, status: WorkflowStatus, driver: RunDriver): Promise<'Done' | 'Later'> {
    const uid = runUidOf(workflow);
    const { namespace } = workflow.metadata;
    const record = await this.#recordOf(workflow, status, loadedRunOf(driver));
    if (record === undefined) return 'Done';
    try {
      await this.#store({ namespace, name: workflow.status?.home?.connection ?? '' }, [record]);
    } catch (error) {
      const sinceMs = this.#failingSinceMs.getOrInsertComputed(uid, () => this.#options.nowMs());
      if (isWorthRetrying(error, this.#options.nowMs() - sinceMs)) return 'Later';
      this.#postpone(namespace, [record], error);
    }
    return 'Done';
  }

  /**
   * Records a run whose end does not wait for its record, because it never began, was lost or was deleted. Never
   * rejects.
   */
  async addNow(
    workflow: CachedWorkflow,
    status: WorkflowStatus,
    { driver, keepsRecord = false }: { readonly driver?: RunDriver | undefined; readonly keepsRecord?: boolean } = {},
  ): Promise<void> {
    const { namespace } = workflow.metadata;
    const record = await this.#recordOf(workflow, status, driver && loadedRunOf(driver));
    if (record === undefined || (keepsRecord && this.unwritten.has(namespace, record.summary.uid))) return;
    const home = isStoredCanvasRun(workflow) ? workflow.objectless.connection : status.home?.connection;
    const records = [{ ...record, keepsRecord }];
    await this.#storeAnywhere(namespace, records, home).catch((error: unknown) =>
      this.#postpone(namespace, records, error),
    );
  }

  /**
   * Records runs of one connection that have ended together. If the caller passes the namespace UID that their store
   * has, this does not need the API server. Rejects if a retry may help.
   */
  async addAll(runs: readonly EndedWorkflow[], namespaceUid?: string): Promise<void> {
    const found = await Promise.all(runs.map((run) => this.#recordOf(run.workflow, run.status, run)));
    const [first] = runs;
    const records = found.filter((record) => record !== undefined);
    if (first === undefined || records.length === 0) return;
    const { namespace } = first.workflow.metadata;
    try {
      const ref = { namespace, name: first.status.home?.connection ?? '' };
      // A store uses the namespace's name as its UID if the operator may not read the namespace.
      await this.#store(ref, records, namespaceUid === namespace ? '' : namespaceUid);
    } catch (error) {
      if (isWorthRetrying(error, 0)) throw error;
      this.#postpone(namespace, records, error);
    }
  }

  forget(uid: string): void {
    this.#past.forget(uid);
    this.#declared.delete(uid);
    this.#failingSinceMs.delete(uid);
  }

  limitsOf(namespace: string): HistoryLimits {
    const { bounds, areCopied } = this.#options;
    return areCopied ? { ...bounds, archive: this.monitor.isArchiveDown(namespace) ? 'Down' : 'Up' } : bounds;
  }

  #postpone(namespace: string, records: readonly NewPastRun[], err: unknown): void {
    this.#options.log.debug({ err, namespace }, 'ended runs cannot be recorded in the run history yet');
    for (const record of records) this.unwritten.add(namespace, record);
  }

  async #store(ref: ConnectionRef, records: readonly NewPastRun[], namespaceUid?: string): Promise<void> {
    const { namespace } = ref;
    const location = await this.#locationOf(ref, namespaceUid);
    if (location === undefined) return;
    this.monitor.recordDropped(namespace, await this.#options.store.add(location, records, this.limitsOf(namespace)));
    for (const { summary, keepsRecord } of records)
      if (keepsRecord !== true) this.unwritten.remove(namespace, summary.uid);
  }

  /** Any open connection of the namespace will do, because the data API reads those of all its TaskQueues. */
  async #storeAnywhere(namespace: string, records: readonly NewPastRun[], home?: string): Promise<void> {
    const { reflectors, connections } = this.#options;
    if ((await this.namespaceUidOf(namespace)) === '') return;
    const names = reflectors.taskQueues.group(namespace).map(({ spec }) => spec.connection);
    const refs = [...(home === undefined ? [] : [home]), ...names.sort()].map((name) => ({ namespace, name }));
    const ref = refs.find((each) => connections.get(each).state === 'Ready');
    if (ref === undefined) throw new Error(`namespace ${namespace} has no TaskQueue with an open connection`);
    await this.#store(ref, records);
  }

  async #declaredOf(workflow: CachedWorkflow): Promise<readonly Parameter[] | undefined> {
    if (!this.#options.keepsValues) return undefined;
    return this.#declared.get(runUidOf(workflow)) ?? readDeclaredParameters(workflow, this.#options);
  }

  /** Undefined if no past runs are kept. Never rejects, because a run must end even without a record. */
  async #recordOf(workflow: CachedWorkflow, status: WorkflowStatus, run?: LoadedRun): Promise<NewPastRun | undefined> {
    const { bounds, areCopied, log } = this.#options;
    if (bounds.maxRuns === 0 && !areCopied) return undefined;
    return this.#buildRecord(workflow, status, run).catch((err: unknown) => {
      log.error({ err, workflow: workflow.metadata.name }, 'the record of an ended run could not be built');
      this.monitor.recordUnrecorded(workflow.metadata.namespace, 1);
      return undefined;
    });
  }

  async #buildRecord(
    workflow: CachedWorkflow,
    status: WorkflowStatus,
    run: LoadedRun | undefined,
  ): Promise<NewPastRun> {
    const { keepsValues, nowMs } = this.#options;
    const facts = run && { ...run, times: new TaskTimes(run.view.plan, run.view.state, run.identity.roundsAt) };
    const ended = { workflow, status, facts };
    // `finishedAt` has whole seconds, and runs are listed in the order in which they ended.
    const exactEndMs = facts === undefined ? nowMs() : clusterStartOf(facts.view.state) + facts.times.lastEnd * tickMs;
    const endedAtMs = Math.round(Math.max(Date.parse(status.finishedAt ?? ''), exactEndMs));
    // The run may be unloaded while the template is read.
    const summary = pastSummary(ended);
    const details = pastDetails(ended);
    const timed = facts && this.#timingsOf({ ...facts, workflow, status }, facts.times);
    // A record needs no key, because the data API decides who sees its values.
    const opened = { workflow: await openIfPossible(workflow, this.#options.sealKeys), status };
    const values = keepsValues ? pastValues(opened, (await this.#declaredOf(workflow)) ?? []) : { omitsValues: true };
    const whole =
      opened.workflow === workflow ? details : { ...details, spec: details.spec && pastDetails(opened).spec };
    return { summary: { ...summary, ...values }, details: whole, endedAtMs, timed };
  }

  #timingsOf(run: EndedWorkflow, times: TaskTimes): NewPastRun['timed'] {
    const shape = this.#timedShapeOf(run);
    if (shape === undefined) return undefined;
    const timesSteps = this.#options.timesStepsIn?.(run.workflow.metadata.namespace) === true;
    const steps = timesSteps ? { steps: stepTimesOf(run.view, times) } : {};
    return { shape, times: { ...pastTimesOf(run.view, times), ...steps } };
  }

  /** Returns undefined if the timings of the run are not to be recorded. */
  #timedShapeOf({ workflow, status, view, identity }: EndedWorkflow): string | undefined {
    // Only the last ten runs are retained, so a fully cached run would evict an informative one.
    if (status.state !== 'Succeeded' || identity.round > 0 || status.cached === status.total) return undefined;
    const second = Math.floor(this.#options.nowMs() / 1_000);
    const key = `${workflow.metadata.namespace} ${shapeOf(view.plan) ?? ''}`;
    if (second !== this.#timed.second) this.#timed = { second, counts: new Map() };
    const count = this.#timed.counts.get(key) ?? 0;
    this.#timed.counts.set(key, count + 1);
    return count < MAX_TIMED_PER_SECOND ? digestOf(view.plan) : undefined;
  }

  async #read(ref: ConnectionRef, shape: string): Promise<readonly PastTimes[] | undefined> {
    const location = await this.#locationOf(ref);
    if (location === undefined) return undefined;
    const key = `${connectionKeyOf(ref)} ${shape}`;
    return this.#pendingReads.getOrInsertComputed(key, () =>
      this.#options.store.times(location, shape).finally(() => this.#pendingReads.delete(key)),
    );
  }

  /** Undefined if the operator may not read the namespace. Throws if the connection is not open. */
  async #locationOf(ref: ConnectionRef, knownUid?: string): Promise<HistoryLocation | undefined> {
    const state = this.#options.connections.get(ref);
    if (state.state !== 'Ready') throw new Error(`connection ${connectionKeyOf(ref)} is not open`);
    const { results: client, settings } = state.connection;
    const namespaceUid = knownUid ?? (await this.namespaceUidOf(ref.namespace));
    return namespaceUid === '' ? undefined : { client, prefix: settings.resultKeyPrefix, namespaceUid };
  }

  /** Empty if the namespace is gone, or the operator may not read it. */
  namespaceUidOf(namespace: string): Promise<string> {
    const nowMs = this.#options.nowMs();
    for (const [key, { atMs }] of this.#uids) if (nowMs - atMs > UID_CACHE_TTL_MS) this.#uids.delete(key);
    const known = this.#uids.getOrInsertComputed(namespace, () => ({
      uid: readNamespaceUid(this.#options.client, namespace),
      atMs: nowMs,
    }));
    // A failure is not cached, so the next caller tries again.
    known.uid.catch(() => this.#uids.delete(namespace));
    return known.uid;
  }
}

/**
 * Whether the end of a run should be delayed until its record can be written. Waiting does not fix missing permissions,
 * and a full Redis needs its runs to end.
 */
export function isWorthRetrying(error: unknown, failingForMs: number): boolean {
  const isRefused = error instanceof BrokerUnavailable && (error.isForbidden || error.isRefusal);
  return !isRefused && !isRedisFull(error) && failingForMs < WRITE_TIMEOUT_MS;
}

function loadedRunOf(driver: RunDriver): LoadedRun {
  const { view, identity } = driver.run;
  return { view, identity, queueOf: reportOf(driver).queueOf ?? (() => undefined) };
}

function digestOf(plan: Plan): string | undefined {
  const shape = shapeOf(plan);
  return shape === undefined ? undefined : createHash('sha256').update(shape).digest('base64url').slice(0, 16);
}

interface Deps {
  readonly client: KubeClient;
  readonly reflectors: Pick<Reflectors, 'workflowTemplates'>;
}

/**
 * Finds the parameters that a run's template declares. The Workflow's spec has neither their defaults nor their types.
 * Undefined without a template, and if the template has changed since it was copied or cannot be read.
 */
async function readDeclaredParameters(
  workflow: CachedWorkflow,
  { reflectors: { workflowTemplates: templates }, client }: Deps,
): Promise<readonly Parameter[] | undefined> {
  if (isTrimmed(workflow)) return undefined;
  const { metadata, spec } = workflow;
  const { name, resolved } = fieldsOf(fieldsOf(spec)['template']);
  if (typeof name !== 'string') return undefined;
  const stored = templates.get(`${metadata.namespace}/${name}`);
  if (stored === undefined || stored.metadata.generation !== fieldsOf(resolved)['generation']) return undefined;
  const whole = await templates.whole.read(stored, client).catch(() => undefined);
  // This version of the template was valid when it was copied, and all its runs share the list.
  return whole && ((fieldsOf(whole.spec)['parameters'] ?? []) as readonly Parameter[]);
}
