// The operator's in-memory view of what each run has cost, by run id. It adds the cost to status writes that happen
// anyway, and tracks the Workflows whose `status.cost` is outdated, for `cost-writer.ts` to update.
import type { Plan } from '#core/runs/canvas/plan.ts';
import {
  isCostWorthShowing,
  mayShowCost,
  costNumbersOf,
  runCostFromStatus,
  showRunCost,
  type RunCost,
} from '#core/reports/cost/run-cost.ts';
import { shapeOf } from '#core/runs/history/run-shape.ts';
import { mixedPoolsOf } from '#core/pools/releases/run-images.ts';
import type { CostReport, StatusCost } from '#core/resources/workflow/cost.ts';
import type { WorkflowStatus } from '#core/resources/workflow/workflow-status.ts';
import { knownStatusOf, type CachedWorkflow, type KeptStatus } from '#core/resources/trimmed.ts';
import { nameOf } from '#io/kube/object.ts';
import type { Change } from '#io/kube/object-store.ts';
import type { CanvasRunRegistry } from '../../canvas-runs/canvas-run-registry.ts';
import type { Reflectors } from '../../observed/reflectors.ts';

const periodMs = 10_000;
/** Fewer runs are no load for the API server, so each waits for its own attempt events. */
const minRuns = 100;
/** After a costly run, runs with the same steps wait for their own attempt events for this long. */
const cooldownMs = 60_000;

/** A run that has begun. */
export interface CostedRun {
  readonly run: string;
  /** The key of its Workflow object. Undefined for a CanvasRun. */
  key: string | undefined;
  connection: string;
  startedAt: string;
  /** When the operator saw that it had ended or was deleted. Undefined while it is live. */
  endedAtMs: number | undefined;
  /** When its cost was last written separately, or else when the operator first saw it. */
  shownAtMs: number;
  /** Undefined until the cost is large enough to be shown. */
  cost: RunCost | undefined;
  /** The burst of similar runs to which it belongs. Set when it ends. */
  crowd?: RunBurst;
}

/** What the engine knows about a run. */
export interface EngineRunFacts {
  readonly plan: Plan;
  /** How many tasks have reported their worker. A task does so when it fails, or has run for a second. */
  readonly reportedTasks: number;
}

export interface RunCostsDeps {
  readonly reflectors: Pick<Reflectors, 'workflows'>;
  readonly canvasRuns: Pick<CanvasRunRegistry, 'subscribe' | 'sentAtMs'>;
  readonly nowMs: () => number;
  /** Whether pools have pods whose time has not been fully charged. */
  readonly hasPods: (namespace: string) => boolean;
}

/** A run with more steps joins no burst, because one status write is negligible compared with its tasks. */
const maxStepsInBurst = 100;

/**
 * The minimum number of deleted runs that are remembered, because their last attempt events arrive a second after their
 * end.
 */
const retainedDeletedRuns = 5_000;

/** The runs that the operator knows, by the 48-bit run id in their task ids, with their costs. */
export class RunCosts {
  readonly #deps: RunCostsDeps;
  /** By namespace and `run48`. */
  readonly #runs = new Map<string, CostedRun>();
  /** By namespace: the runs whose Workflow may show an outdated cost. */
  readonly #outdated = new Map<string, Set<CostedRun>>();
  readonly #bursts = new RunBursts();
  /** The namespaces in which any run was charged. */
  readonly #charged = new Set<string>();
  #deleted: string[] = [];
  #deletedEarlier: string[] = [];
  readonly #stops: readonly (() => void)[];

  constructor(deps: RunCostsDeps) {
    this.#deps = deps;
    this.#stops = [
      deps.reflectors.workflows.subscribe((change) => this.#onChange(change, true)),
      deps.canvasRuns.subscribe((change) => this.#onChange(change, false)),
    ];
  }

  get(namespace: string, run: string): CostedRun | undefined {
    return this.#runs.get(`${namespace}/${run}`);
  }

  /** Returns when a run began, and whether it is still live. Undefined if the run is unknown. */
  lifeOf(namespace: string, run: string): { readonly startMs: number; readonly isLive: boolean } | undefined {
    const known = this.get(namespace, run);
    if (known !== undefined) return { startMs: Date.parse(known.startedAt), isLive: known.endedAtMs === undefined };
    const startMs = this.#deps.canvasRuns.sentAtMs(run, namespace);
    return startMs === undefined ? undefined : { startMs, isLive: true };
  }

  /**
   * Returns the cost for `next`, a status that is being written anyway. If that status ends the run and the cost is not
   * settled, `CostWriter` settles it later.
   */
  statusCostOf(workflow: CachedWorkflow, next: WorkflowStatus, facts?: EngineRunFacts): StatusCost | undefined {
    const { namespace } = workflow.metadata;
    const status = knownStatusOf(workflow) ?? {};
    const known = status.run === undefined ? undefined : this.get(namespace, status.run);
    const numbers = numbersOf(known, status);
    if (next.finishedAt === undefined) return (numbers ?? status.cost) && { ...numbers, settled: false };
    if (known === undefined) return { ...numbers, settled: true };
    if (facts !== undefined) this.#joinBurst(namespace, known, facts.plan);
    return { ...numbers, settled: numbers === undefined && !this.#mayGetNumbers(namespace, known, next, facts) };
  }

  rememberedOf(namespace: string, run: string): RunCost | undefined {
    const known = this.get(namespace, run);
    if (known?.key === undefined || known.cost !== undefined) return known?.cost;
    const shown = costNumbersOf(this.#deps.reflectors.workflows.get(known.key)?.status?.cost);
    return shown && runCostFromStatus(shown);
  }

  /** Records the totals that Redis has confirmed. */
  recordCosts(namespace: string, costs: ReadonlyMap<string, RunCost>): void {
    if (costs.size > 0) this.#charged.add(namespace);
    for (const [run, cost] of costs) {
      const isShown = isCostWorthShowing(cost);
      const known = isShown || mixedPoolsOf(cost.images).length > 0 ? this.get(namespace, run) : undefined;
      if (known === undefined) continue;
      if (known.key !== undefined) this.markOutdated(namespace, known);
      if (!isShown) continue;
      known.cost = cost;
      if (known.crowd !== undefined) known.crowd.costlyAtMs = this.#deps.nowMs();
    }
  }

  /** The caller removes a run from the set when it updates the run's status. */
  outdatedIn(namespace: string): Set<CostedRun> | undefined {
    if (this.#outdated.get(namespace)?.size === 0) this.#outdated.delete(namespace);
    return this.#outdated.get(namespace);
  }

  markOutdated(namespace: string, run: CostedRun): void {
    this.#outdated.set(namespace, (this.#outdated.get(namespace) ?? new Set<CostedRun>()).add(run));
  }

  close(): void {
    for (const stop of this.#stops) stop();
  }

  #joinBurst(namespace: string, known: CostedRun, plan: Plan): void {
    if (known.crowd !== undefined || plan.steps.length > maxStepsInBurst || !this.#isCounted(namespace)) return;
    known.crowd = this.#bursts.add(`${namespace}/${shapeOf(plan) ?? ''}`, this.#deps.nowMs());
    if (known.cost !== undefined) known.crowd.costlyAtMs = this.#deps.nowMs();
  }

  /**
   * Whether the last attempt events of an ended run are worth waiting for. If a cost arrives unexpectedly, it is still
   * written.
   */
  #mayGetNumbers(namespace: string, { crowd }: CostedRun, end: WorkflowStatus, facts?: EngineRunFacts): boolean {
    if (!this.#isCounted(namespace) || !mayShowCost(end)) return false;
    const hasLongTask = (facts?.reportedTasks ?? 0) > (end.failed ?? 0);
    return hasLongTask || crowd === undefined || !isCheapBurst(crowd, this.#deps.nowMs());
  }

  /** Only the workers of pools record attempts. */
  #isCounted(namespace: string): boolean {
    return this.#charged.has(namespace) || this.#deps.hasPods(namespace);
  }

  #onChange({ key, object, previous }: Change<CachedWorkflow>, isObject: boolean): void {
    const before = previous?.status;
    const status = object?.status;
    const run = status?.run;
    if (previous !== undefined && before?.run !== run) this.#onRemoved(previous, isObject);
    if (status === undefined || run === undefined) return;
    const { namespace } = nameOf(key);
    const known = this.#entryOf(namespace, run, status);
    if (isObject) known.key = key;
    this.#update(namespace, known, status, before);
  }

  #entryOf(namespace: string, run: string, { home, startedAt = '' }: KeptStatus): CostedRun {
    const id = `${namespace}/${run}`;
    let known = this.#runs.get(id);
    if (known === undefined) {
      const shownAtMs = this.#deps.nowMs();
      known = { run, key: undefined, connection: '', startedAt, endedAtMs: undefined, shownAtMs, cost: undefined };
      this.#runs.set(id, known);
    }
    known.connection = home?.connection ?? known.connection;
    return known;
  }

  #update(namespace: string, known: CostedRun, status: KeptStatus, before: KeptStatus | undefined): void {
    if (status.finishedAt === undefined) {
      known.endedAtMs = undefined;
      return;
    }
    known.endedAtMs ??= this.#deps.nowMs();
    const hasJustEnded = before?.finishedAt !== status.finishedAt || before.round !== status.round;
    if (known.key !== undefined && hasJustEnded && status.cost?.settled !== true && mayShowCost(status))
      this.markOutdated(namespace, known);
  }

  /**
   * Handles the removal of a run from its store. A promoted run disappears from the CanvasRuns, but continues as a
   * Workflow.
   */
  #onRemoved({ metadata: { namespace }, status }: CachedWorkflow, isObject: boolean): void {
    const id = `${namespace}/${status?.run ?? ''}`;
    const known = this.#runs.get(id);
    if (known === undefined || (!isObject && known.key !== undefined)) return;
    known.key = undefined;
    known.endedAtMs ??= this.#deps.nowMs();
    this.outdatedIn(namespace)?.delete(known);
    if (this.#deleted.push(id) >= retainedDeletedRuns) this.#dropDeleted();
  }

  #dropDeleted(): void {
    for (const id of this.#deletedEarlier) {
      const { key, endedAtMs } = this.#runs.get(id) ?? {};
      if (key === undefined && endedAtMs !== undefined) this.#runs.delete(id);
    }
    this.#deletedEarlier = this.#deleted;
    this.#deleted = [];
  }
}

function numbersOf(known: CostedRun | undefined, status: WorkflowStatus): CostReport | undefined {
  return known?.cost === undefined ? costNumbersOf(status.cost) : showRunCost(known.cost, status);
}

/** The recently ended runs of one namespace that have the same steps. */
interface RunBurst {
  /** How many ended since `sinceMs`, and how many in the period before. */
  ended: number;
  endedEarlier: number;
  sinceMs: number;
  /** When one of them was last found to have a cost that is worth showing. */
  costlyAtMs: number;
}

/**
 * Detects bursts of similar runs that cost next to nothing. The operator marks the cost of such runs as settled in
 * their final status instead of waiting for it, because one more status write for each would be a large part of their
 * total work. Counts ended runs by namespace and shape.
 */
class RunBursts {
  readonly #bursts = new Map<string, RunBurst>();
  #sweptAtMs = 0;

  /** Counts a run that has ended. */
  add(key: string, nowMs: number): RunBurst {
    this.#sweep(nowMs);
    const burst = this.#bursts.get(key) ?? { ended: 0, endedEarlier: 0, sinceMs: nowMs, costlyAtMs: -Infinity };
    this.#bursts.set(key, burst);
    if (nowMs - burst.sinceMs >= periodMs) {
      burst.endedEarlier = nowMs - burst.sinceMs < 2 * periodMs ? burst.ended : 0;
      burst.ended = 0;
      burst.sinceMs = nowMs;
    }
    burst.ended += 1;
    return burst;
  }

  #sweep(nowMs: number): void {
    if (nowMs - this.#sweptAtMs < periodMs) return;
    this.#sweptAtMs = nowMs;
    for (const [key, { sinceMs, costlyAtMs }] of this.#bursts)
      if (nowMs - sinceMs >= 2 * periodMs && nowMs - costlyAtMs >= cooldownMs) this.#bursts.delete(key);
  }
}

function isCheapBurst({ ended, endedEarlier, costlyAtMs }: RunBurst, nowMs: number): boolean {
  return ended + endedEarlier > minRuns && nowMs - costlyAtMs >= cooldownMs;
}
