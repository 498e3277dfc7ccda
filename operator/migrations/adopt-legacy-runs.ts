// The migration that moves the live worker-driven runs of format 4 to the engine, as fast as the engine has capacity for
// them. Until then `io/compat/` reads them.
import type { Canvas } from '#core/runs/canvas/element.ts';
import type { Plan } from '#core/runs/canvas/plan.ts';
import type { StoredCanvasRun } from '#core/resources/sent-canvases/stored-canvas-run.ts';
import type { WorkflowSpec } from '#core/resources/workflow/workflow.ts';
import type { StoredWithPlan } from '#core/runs/worker-driven/stored-status.ts';
import { recoveredRun } from '#core/runs/workflow/recovery/recover.ts';
import { ticksSince } from '#core/runs/workflow/state/slots.ts';
import { unpackSentCanvas } from '#io/compression/packed-canvas.ts';
import { parseCanvasRun } from '#io/canvas-runs/canvas-run-codec.ts';
import {
  parseLegacyRunState,
  type LegacyRunStore,
  type LegacyRunRecord,
  type LegacyRunState,
} from '#io/compat/legacy-runs.ts';
import { sentPlanOf } from '../controllers/workflow/workflow-plan.ts';
import type { AuditScope } from '../worker-driven-runs/audit-scope.ts';
import type { EngineCapacity } from '../worker-driven-runs/engine-capacity.ts';
import { storeLive, type RunChange } from '../worker-driven-runs/take-over.ts';

const SCAN_BATCH_SIZE = 250;

export class LegacyRunAdopter {
  readonly #scope: AuditScope;
  readonly #store: LegacyRunStore;
  readonly #capacity: EngineCapacity;
  #offset = 0;

  constructor(scope: AuditScope, store: LegacyRunStore, capacity: EngineCapacity) {
    this.#scope = scope;
    this.#store = store;
    this.#capacity = capacity;
  }

  /**
   * Adopts the next batch of runs. Those with a task in flight are adopted at once: their number is limited, and their
   * results are waiting.
   */
  async scan(): Promise<void> {
    await this.#store.clearLegacyBacklogCounts();
    const records = await this.#store.scanLegacy(this.#offset, SCAN_BATCH_SIZE);
    const nowMs = this.#scope.engine.storeNowMs();
    const admitted = records.filter((record) => {
      const { dueAtMs, queues } = parseLegacyRunState(record) ?? {};
      const [queue = 'default'] = queues?.values() ?? [];
      return dueAtMs === undefined || this.#capacity.admit({ queue, dueAtMs, name: record.name }, nowMs);
    });
    const results = await Promise.allSettled(admitted.map((record) => this.#adopt(record)));
    for (const { name } of admitted) this.#capacity.arrived(name);
    const adopted = results.filter((each) => each.status === 'fulfilled' && each.value).length;
    this.#offset = records.length === 0 ? 0 : this.#offset + records.length - adopted;
    for (const each of results) if (each.status === 'rejected') throw each.reason;
  }

  /** Resolves to false if no such run has this name. */
  async takeOver(name: string, change?: RunChange): Promise<boolean> {
    const record = await this.#store.readLegacy(name);
    if (record !== undefined) await this.#adopt(record, change);
    return record !== undefined;
  }

  async #adopt(record: LegacyRunRecord, change: RunChange = (run) => run): Promise<boolean> {
    const { liveRuns, reflectors, engine } = this.#scope;
    const { name, uid } = record;
    const workflow = parseCanvasRun(record.head, record.spec);
    const state = parseLegacyRunState(record);
    if (workflow === undefined || state === undefined) return false;
    // A restored backup may have the records of runs that have been promoted to Workflows since.
    if (reflectors.workflows.get(`${workflow.metadata.namespace}/${name}`)?.status?.runUid === uid)
      return liveRuns.change(name, (live) => (live ? undefined : { is: 'Remove', name }));
    const plan = sentPlanOf(workflow, canvasOf(workflow, record));
    const run = await storeLive(workflow, recoveredIfLost(state, plan, engine.storeNowMs()), this.#scope);
    return liveRuns.change(name, (live) =>
      live ? undefined : { is: 'TakeOver', run: change(run), state: record.state },
    );
  }
}

function canvasOf({ spec }: StoredCanvasRun, { offloadedCanvas }: LegacyRunRecord): Canvas {
  return unpackSentCanvas(offloadedCanvas || ((spec as WorkflowSpec).celeryCanvas ?? ''));
}

function recoveredIfLost(state: LegacyRunState, plan: Plan, nowMs: number): StoredWithPlan {
  const nowTicks = ticksSince(state.stored.head.begunAtMs, nowMs);
  const recovered = state.isLost ? recoveredRun(plan, state.stored, nowTicks) : undefined;
  if (recovered === undefined) return { ...state, plan };
  const { run, sentAgain, runAgain } = recovered;
  return { ...state, plan, stored: run, lost: { times: 1, sentAgain, runAgain } };
}
