// The units of cost accounting: milliseconds of worker slots and GPUs, summed per step of a run, per task name and per
// pool. `Charges` collects what the operator has charged while it processed one chunk of workers' reports, before it is
// added to the totals in Redis.
import { decodeTaskId } from '#core/base/task-id.ts';
import { addGpuUse, parseGpuUse, type GpuUse } from '#core/pools/gpu-use.ts';
import type { RanImage } from '#core/resources/workflow/releases.ts';

/** Milliseconds of slots and of GPUs, running and idle. */
export interface Usage {
  slotMs: number;
  slotIdleMs: number;
  gpuMs: number;
  gpuIdleMs: number;
  /** The number of attempts that ended because their worker stopped or died. Absent if 0. */
  interrupted?: number;
}

/** The usage of one step of a run, or of all plain tasks (those outside runs) with one name. */
export interface Charge extends Usage {
  /** The run id (`run48`). Empty for plain tasks. */
  readonly run: string;
  readonly step: number;
  readonly task: string;
  /** Absent without samples. */
  gpuUse?: GpuUse;
  /** Where the attempts of a step ran in this pass of the aggregator. */
  ranOn?: readonly RanImage[];
}

/** Each millisecond of a pod belongs to exactly one of these categories. */
export const costParts = ['runs', 'runsIdle', 'plainTasks', 'unclaimed', 'unknown'] as const;

export type CostPart = (typeof costParts)[number];

/** The milliseconds of the pods of one pool, by category. */
export interface PoolUsage {
  readonly slots: Record<CostPart, number>;
  readonly gpus: Record<CostPart, number>;
  /** Absent without samples. */
  gpuUse?: GpuUse;
}

export function emptyPoolUsage(): PoolUsage {
  const parts = { runs: 0, runsIdle: 0, plainTasks: 0, unclaimed: 0, unknown: 0 };
  return { slots: { ...parts }, gpus: { ...parts } };
}

/**
 * Adds `more` to `sum` in place, and returns `sum`. `more` is validated, because it may come from Redis, where others
 * can write.
 */
export function addPoolUsage(sum: PoolUsage, more: Partial<PoolUsage> | undefined): PoolUsage {
  for (const part of costParts) {
    sum.slots[part] += validAmountOf(more?.slots?.[part]);
    sum.gpus[part] += validAmountOf(more?.gpus?.[part]);
  }
  const gpuUse = parseGpuUse(more?.gpuUse);
  if (gpuUse !== undefined) sum.gpuUse = addGpuUse(sum.gpuUse, gpuUse);
  return sum;
}

/** Returns the value if it is a valid number of milliseconds, otherwise 0. */
export function validAmountOf(value: unknown): number {
  return typeof value === 'number' && value > 0 && value <= Number.MAX_SAFE_INTEGER ? value : 0;
}

export function addUsage(sum: Usage, more: Usage): void {
  sum.slotMs += more.slotMs;
  sum.slotIdleMs += more.slotIdleMs;
  sum.gpuMs += more.gpuMs;
  sum.gpuIdleMs += more.gpuIdleMs;
  if (more.interrupted !== undefined) sum.interrupted = (sum.interrupted ?? 0) + more.interrupted;
}

export function emptyCharge(run: string, step: number, task: string): Charge {
  return { run, step, task, slotMs: 0, slotIdleMs: 0, gpuMs: 0, gpuIdleMs: 0 };
}

/** Encoded ids that share a prefix of this length belong to the same step of the same run. */
const stepPrefixLength = 26;
/** The index of the version digit in a UUID. */
const uuidVersionIndex = 14;

/** What one pass of the aggregator has charged in one namespace. */
export class Charges {
  /** By `run48` and step. */
  readonly runs = new Map<string, Map<number, Charge>>();
  /** By the name of the pool. */
  readonly pools = new Map<string, PoolUsage>();
  readonly #plain = new Map<string, Charge>();
  /** Caches the last decoded id, because the members of a map arrive by the thousand and belong to the same step. */
  #last: { readonly start: string; readonly charge: Charge } | undefined;

  /** Returns the charge to which an attempt with this id is added. */
  ofAttempt(id: string, task: string): Charge {
    if (id[uuidVersionIndex] !== '8') return this.#ofPlain(task);
    if (this.#last !== undefined && id.startsWith(this.#last.start)) return this.#last.charge;
    const fields = decodeTaskId(id);
    if (fields === undefined) return this.#ofPlain(task);
    this.#last = { start: id.slice(0, stepPrefixLength), charge: this.ofStep(fields.run48, fields.step, task) };
    return this.#last.charge;
  }

  ofStep(run: string, step: number, task: string): Charge {
    let steps = this.runs.get(run);
    if (steps === undefined) this.runs.set(run, (steps = new Map<number, Charge>()));
    let charge = steps.get(step);
    if (charge === undefined) steps.set(step, (charge = emptyCharge(run, step, task)));
    return charge;
  }

  ofPool(pool: string): PoolUsage {
    const usage = this.pools.get(pool) ?? emptyPoolUsage();
    this.pools.set(pool, usage);
    return usage;
  }

  /** Returns the usage of steps and plain tasks together, by task name. */
  byTask(): ReadonlyMap<string, Usage> {
    const sums = new Map<string, Usage>();
    for (const charges of [this.#plain, ...this.runs.values()]) {
      for (const charge of charges.values()) {
        const sum = sums.get(charge.task);
        if (sum === undefined) sums.set(charge.task, { ...charge });
        else addUsage(sum, charge);
      }
    }
    return sums;
  }

  #ofPlain(task: string): Charge {
    let charge = this.#plain.get(task);
    if (charge === undefined) this.#plain.set(task, (charge = emptyCharge('', 0, task)));
    return charge;
  }
}
