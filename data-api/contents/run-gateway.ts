// The data API's read-only access to the state of a run. It finds the Workflow, CanvasRun (a run without a Workflow
// object) or past run with a given name, compiles its plan, and reads the state of its tasks from its Redis. Snapshots
// are cached for paging.
import { getHeapStatistics } from 'node:v8';
import { defaultPayloadLimits } from '#core/base/payload-limits.ts';
import { fail, ok, type Result } from '#core/base/result.ts';
import { run48Of } from '#core/base/task-id.ts';
import { planVersion, type Plan } from '#core/runs/canvas/plan.ts';
import { apiVersion } from '#core/resources/api-group.ts';
import { isStoredCanvasRun } from '#core/resources/sent-canvases/stored-canvas-run.ts';
import { runUidOf } from '#core/resources/sent-canvases/run-uid.ts';
import type { Workflow, WorkflowSpec } from '#core/resources/workflow/workflow.ts';
import { evaluate } from '#core/runs/workflow/evaluate/evaluate.ts';
import { initialState } from '#core/runs/workflow/state/initial-state.ts';
import type { RunState } from '#core/runs/workflow/state/run-state.ts';
import { ticksSince, slotBytes } from '#core/runs/workflow/state/slots.ts';
import { TaskTimes } from '#core/runs/workflow/status/task-times.ts';
import { heapBytesOf } from '#core/base/heap-bytes.ts';
import type { ShownRun } from '#core/queues/contents/find-tasks.ts';
import type { KubeClient } from '#io/kube/client.ts';
import { resources } from '#io/kube/resource.ts';
import { readObject } from '#io/kube/verbs.ts';
import { readRevision, readSlots, type RunSlotsSnapshot, type RunLocation } from '#io/runs/redis/read-slots.ts';
import type { SealKeys } from '#io/sealing/seal-keys.ts';
import { openWorkflow } from '#io/sealing/sealed-workflow.ts';
import { hasOffloadedCanvas, withOutlinedSpec, planWorkflow } from '#operator/controllers/workflow/workflow-plan.ts';
import { largeBytesOf } from '#operator/canvas-intake/canvas-workflow.ts';
import type { HistoryDeps } from './history-stores.ts';
import type { CanvasRunGateway } from './canvas-run-gateway.ts';
import { findPastRun } from './past-runs.ts';
import type { QueueGateway } from './queue-gateway.ts';
import { redisClockOffset } from './redis-clock-offset.ts';
import type { ObjectRef } from './served-resource.ts';

/** The memory budget of the cache. The newest run is cached whatever its size. */
const MAX_BYTES = Math.min(100_000_000, getHeapStatistics().heap_size_limit / 4);
const STEP_BYTES = 1_000;
const SLOT_BYTES = 16;

/** How long a snapshot stays in the cache. */
const IDLE_MS = 60_000;

/** A run whose tasks can be read. */
export interface OpenRun {
  readonly run: RunSnapshot;
  /** Where its results and failures are stored. Undefined for a run that has not begun. */
  readonly location: RunLocation | undefined;
}

/** How stale a returned run may be. */
export type Freshness =
  /** The current state. */
  | 'Now'
  /** A change of the run is visible. A new Workflow with the same name may become visible late. */
  | 'Soon'
  /** The state in which the caller saw the first page. */
  | 'Same';

/** How long a cached snapshot may be used for `Soon` and `Same`. */
const SNAPSHOT_TTL_MS = 20_000;

/** Opens runs, with or without a Workflow, each in its own Redis. */
export class RunGateway {
  readonly #client: KubeClient;
  readonly #gateway: Pick<QueueGateway, 'connect'>;
  readonly #history: HistoryDeps;
  readonly #canvasRuns: Pick<CanvasRunGateway, 'find' | 'locations'>;
  readonly #sealKeys: SealKeys;
  readonly #snapshots = new RunSnapshots();

  constructor(
    gateway: Pick<QueueGateway, 'connect'>,
    history: HistoryDeps,
    canvasRuns: Pick<CanvasRunGateway, 'find' | 'locations'>,
    sealKeys: SealKeys,
  ) {
    this.#sealKeys = sealKeys;
    this.#canvasRuns = canvasRuns;
    this.#client = history.client;
    this.#gateway = gateway;
    this.#history = history;
  }

  /**
   * Opens the run of a Workflow, or of the last one that had this name. Fails with a message if nothing of it can be
   * shown. Returns undefined if there was no such Workflow.
   */
  async open(
    { namespace, name }: ObjectRef,
    freshness: Freshness = 'Now',
  ): Promise<Result<OpenRun, string> | undefined> {
    const known = this.#snapshots.get(namespace, name);
    const served = known === undefined || freshness === 'Now' ? undefined : await this.#fromCache(known, freshness);
    if (served !== undefined) return served;
    const workflow = (await this.findExisting({ namespace, name })) ?? (await this.#findPast({ namespace, name }));
    if (workflow === undefined) return undefined;
    return known?.identity.uid === runUidOf(workflow) ? this.#readRun(workflow, known) : this.#readNewRun(workflow);
  }

  async #readNewRun(workflow: Workflow): Promise<Result<OpenRun, string>> {
    const opened = await openWorkflow(workflow, this.#sealKeys);
    if (!opened.ok) return fail(`Workflow ${workflow.metadata.name}: ${opened.error.message}`);
    return this.#readRun(withOutlinedSpec(opened.value), undefined);
  }

  /** A promoted run leaves the CanvasRun store only after its Workflow exists, so the store is read first. */
  async findExisting(ref: ObjectRef): Promise<Workflow | undefined> {
    // An unavailable Redis must not hide the Workflows of other connections.
    const inRedis = ref.name.startsWith('canvas-')
      ? await this.#canvasRuns.find(ref).catch(() => undefined)
      : undefined;
    return inRedis?.run ?? readObject<Workflow>(this.#client, resources.workflows, ref);
  }

  /** Serves a run from its cached snapshot. Returns undefined if it has to be read again. */
  async #fromCache(known: RunSnapshot, freshness: Freshness): Promise<Result<OpenRun, string> | undefined> {
    if (Date.now() - known.readAtMs > SNAPSHOT_TTL_MS) return undefined;
    const opened = await this.#locate(known);
    if (freshness === 'Same' || !opened.ok || opened.value.location === undefined) return opened;
    return known.rev === (await readRevision(opened.value.location)) ? opened : undefined;
  }

  /** Rebuilds a deleted Workflow from its history record. */
  async #findPast(ref: ObjectRef): Promise<Workflow | undefined> {
    const found = await findPastRun(this.#history, ref);
    // Redis no longer has the tasks of a run that only PostgreSQL remembers.
    const connection = found?.location.connection;
    if (found?.details.spec === undefined || connection === undefined) return undefined;
    const { summary, details } = found;
    const { uid, state, finishedAt } = summary;
    const times = { creationTimestamp: summary.startedAt ?? finishedAt, generation: 1, resourceVersion: '' };
    return {
      apiVersion,
      kind: 'Workflow',
      metadata: { ...ref, uid, ...times },
      spec: details.spec,
      status: { state, finishedAt, home: { connection, runId: '' } },
    };
  }

  async #readRun(workflow: Workflow, known: RunSnapshot | undefined): Promise<Result<OpenRun, string>> {
    const { name } = workflow.metadata;
    // The plan of a run never changes.
    const plan = known === undefined ? planIn(workflow, await this.#readOffloaded(workflow)) : ok(known.view.plan);
    if (!plan.ok) return plan;
    const opened = await this.#locate(snapshotOf(workflow, plan.value, undefined));
    if (!opened.ok || opened.value.location === undefined) return opened;
    const { location } = opened.value;
    if (known !== undefined && known.rev === (await readRevision(location))) return ok({ run: known, location });
    const read = (await this.#readWorkerDriven(workflow)) ?? (await readSlots(location));
    if (read === undefined) return fail(missingStateMessage(workflow));
    if (read.head.planVersion !== planVersion)
      return fail(`Workflow ${name} is run by another version of Arpeggio, so this version cannot read its tasks`);
    const run = snapshotOf(workflow, plan.value, read, await redisClockOffset(location.client, this.#client));
    this.#snapshots.add(run);
    return ok({ run, location });
  }

  /**
   * Derives the state slots of a worker-driven run from its record. Returns undefined if the record no longer exists: a
   * run that the engine has taken over is in the run store by then.
   */
  async #readWorkerDriven(workflow: Workflow): Promise<RunSlotsSnapshot | undefined> {
    if (!isStoredCanvasRun(workflow) || workflow.objectless.isSmall !== true) return undefined;
    const { namespace, uid } = workflow.metadata;
    const locations = await this.#canvasRuns.locations(namespace, []);
    const { store } = locations.find(({ connection }) => connection === workflow.objectless.connection) ?? {};
    const stored = await store?.readState(workflow);
    return stored && { ...stored, run48: run48Of(uid) };
  }

  /** Reads the offloaded canvas of a run, if it is too large for a Workflow. */
  async #readOffloaded(workflow: Workflow): Promise<string | undefined> {
    if (!hasOffloadedCanvas(workflow)) return undefined;
    const locations = await this.#canvasRuns.locations(workflow.metadata.namespace, []);
    const found = await Promise.all(locations.map(({ store }) => store.readOffloadedCanvas(runUidOf(workflow))));
    return found.find((text) => text !== undefined);
  }

  async #locate(run: RunSnapshot): Promise<Result<OpenRun, string>> {
    const { namespace, workflow, home, identity } = run;
    if (home === undefined) return ok({ run, location: undefined });
    const connected = await this.#gateway.connect({ namespace, name: home });
    if (!connected.ok) return fail(`Workflow ${workflow}: ${connected.error}`);
    const { results: client, settings } = connected.value;
    return ok({ run, location: { client, prefix: settings.resultKeyPrefix, uid: identity.uid } });
  }
}

function planIn(workflow: Workflow, offloaded: string | undefined): Result<Plan, string> {
  const planned = planWorkflow(workflow, offloaded);
  return planned.ok ? ok(planned.value.plan) : fail(`Workflow ${workflow.metadata.name} cannot run: ${planned.error}`);
}

/** A run that has not begun is shown in its initial state. */
function snapshotOf(
  workflow: Workflow,
  plan: Plan,
  read: RunSlotsSnapshot | undefined,
  clockOffsetMs = 0,
): RunSnapshot {
  const { name, namespace } = workflow.metadata;
  const uid = runUidOf(workflow);
  const nowMs = Date.now();
  const { rev, round, roundsAt, begunAtMs } = read?.head ?? { rev: 0, round: 0, roundsAt: [], begunAtMs: nowMs };
  const state = read === undefined ? notBegun(workflow, nowMs) : { ...stateOf(read), clockOffsetMs };
  // Conditions cannot be evaluated here, so they are assumed to hold. If one does not, the element's state slot says so
  // a moment later.
  const evaluation = evaluate(plan, state, {
    nowTicks: ticksSince(begunAtMs - clockOffsetMs, nowMs),
    judge: () => 'Holds',
  });
  return {
    workflow: name,
    namespace,
    rev,
    readAtMs: nowMs,
    specBytes: heapBytesOf(workflow.spec) + largeBytesOf(workflow),
    home: workflow.status?.home?.connection,
    defaultQueue: (workflow.spec as WorkflowSpec).defaultQueue,
    identity: { uid, run48: read?.run48 ?? run48Of(uid), round, roundsAt },
    view: { plan, state, evaluation, payloadLimits: defaultPayloadLimits },
    times: new TaskTimes(plan, state, roundsAt),
  };
}

function stateOf({ head: { begunAtMs, cancelled }, slots, maps }: RunSlotsSnapshot): RunState {
  return { ...initialState(begunAtMs), slots, maps, cancelled };
}

function notBegun({ status }: Workflow, nowMs: number): RunState {
  return { ...initialState(nowMs), cancelled: status?.finishedAt === undefined ? '' : 'Cancelled' };
}

function missingStateMessage({ metadata: { name }, status }: Workflow): string {
  if (status?.finishedAt === undefined)
    return `Workflow ${name}: the state of its run is missing from Redis, and the operator has not detected that yet`;
  const advice = `kubectl get pastworkflow ${name} -o yaml shows its history record`;
  return (
    `the tasks of Workflow ${name} are no longer available: it ended at ${status.finishedAt}, and Redis keeps ` +
    `the tasks of a run for seven days, or until its Workflow is deleted; ${advice}`
  );
}

/** A run as it was at one revision. */
export interface RunSnapshot extends ShownRun {
  readonly rev: number;
  readonly times: TaskTimes;
  readonly readAtMs: number;
  /** The heap size of the spec, whose arguments the plan retains. */
  readonly specBytes: number;
  /** The connection whose Redis has the run. Undefined for a run that has not begun. */
  readonly home: string | undefined;
  /** The TaskQueue that the spec names for tasks without a route. */
  readonly defaultQueue: string | undefined;
}

/**
 * A size-limited cache of the runs that the data API has read last, because users page through the tasks of a run and
 * each page needs its plan and state. Evicts the oldest snapshots first.
 */
export class RunSnapshots {
  readonly #runs = new Map<string, RunSnapshot>();

  /** Returns the run of the Workflow that has, or had, this name. */
  get(namespace: string, workflow: string): RunSnapshot | undefined {
    for (const [key, { readAtMs }] of this.#runs) if (Date.now() - readAtMs > IDLE_MS) this.#runs.delete(key);
    return this.#runs.get(`${namespace}/${workflow}`);
  }

  add(snapshot: RunSnapshot): void {
    const added = `${snapshot.namespace}/${snapshot.workflow}`;
    this.#runs.delete(added);
    this.#runs.set(added, snapshot);
    let size = 0;
    for (const run of this.#runs.values()) size += sizeOf(run);
    for (const [key, run] of this.#runs) {
      if (size <= MAX_BYTES || key === added) return;
      size -= sizeOf(run);
      this.#runs.delete(key);
    }
  }
}

function sizeOf({ view: { plan, state }, specBytes }: RunSnapshot): number {
  return specBytes + plan.steps.length * STEP_BYTES + (state.slots.length / slotBytes) * SLOT_BYTES;
}
