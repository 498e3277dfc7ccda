// The accumulated cost of one run, in time of worker slots and GPUs per step: how new charges are added, how it is
// encoded for Redis, and how it is shown in `status.cost`.
import type { KeptStatus } from '#core/resources/trimmed.ts';
import { truncateText } from '#core/base/truncate.ts';
import { defined } from '#core/base/defined.ts';
import { parseDurationMs } from '#core/base/duration.ts';
import { fieldsOf, jsonIn } from '#core/base/json-fields.ts';
import { plainLine } from '#core/base/plain-text.ts';
import { decodeTaskId } from '#core/base/task-id.ts';
import { carrierTask } from '#core/celery/carrier.ts';
import { addGpuUse, gpuUseOf, parseGpuUse, showGpuUse } from '#core/pools/gpu-use.ts';
import { mergeImages, parseImages, runImageOf, storedImages } from '#core/pools/releases/run-images.ts';
import type { RunImage } from '#core/resources/workflow/releases.ts';
import type { CostReport, UsageReport, StatusCost } from '#core/resources/workflow/cost.ts';
import type { WorkflowStatus } from '#core/resources/workflow/workflow-status.ts';
import { addUsage, validAmountOf, emptyCharge, type Charge, type Usage } from './charges.ts';
import { costLimits } from './cost-limits.ts';

/** What a run has used so far. `total` includes the steps that are not stored. */
export interface RunCost {
  readonly total: Usage;
  readonly steps: readonly Charge[];
  /** Absent if no pod is known. */
  readonly images?: RunImage[];
}

export function withCharges(before: RunCost | undefined, more: ReadonlyMap<number, Charge>): RunCost {
  const added: RunImage[] = [];
  for (const { step, ranOn = [] } of more.values()) for (const ran of ranOn) added.push(runImageOf(ran, [step]));
  const images = added.length === 0 ? before?.images : storedImages(mergeImages(before?.images, added));
  const { total, steps } = sumOf(before, more);
  return images === undefined ? { total, steps } : { total, steps, images };
}

function sumOf(before: RunCost | undefined, more: ReadonlyMap<number, Charge>): RunCost {
  const total = emptyCharge('', 0, '');
  for (const charge of more.values()) addUsage(total, charge);
  if (before === undefined) return { total, steps: costliest([...more.values()], costLimits.storedSteps) };
  addUsage(total, before.total);
  const steps = new Map(more);
  for (const known of before.steps) {
    const sum = { ...known };
    const added = more.get(known.step);
    if (added !== undefined) addUsage(sum, added);
    if (added?.gpuUse !== undefined) sum.gpuUse = addGpuUse(known.gpuUse, added.gpuUse);
    steps.set(known.step, sum);
  }
  return { total, steps: costliest([...steps.values()], costLimits.storedSteps) };
}

/** Returns the most expensive steps. Any GPU time ranks above slot time. */
function costliest(steps: readonly Charge[], limit: number): readonly Charge[] {
  if (steps.length <= limit) return steps;
  const compare = (one: Usage, other: Usage): number =>
    other.gpuMs + other.gpuIdleMs - one.gpuMs - one.gpuIdleMs ||
    other.slotMs + other.slotIdleMs - one.slotMs - one.slotIdleMs;
  return steps.toSorted(compare).slice(0, limit);
}

/**
 * Encodes a cost as one flat JSON array: the four times of the total, then for each step its index, its task and its
 * four times. An object with the images follows, and then, if attempts were interrupted, a list of their numbers in the
 * same order. Releases that do not know these two ignore them.
 */
export function packRunCost({ total, steps, images }: RunCost): string {
  const list: unknown[] = [];
  pushUsage(list, total);
  for (const step of steps) {
    list.push(step.step, step.task);
    pushUsage(list, step);
  }
  if (steps.some(({ gpuUse }) => gpuUse)) list.push({ gpuUse: steps.map(({ gpuUse }) => gpuUse) });
  if (images !== undefined) list.push({ images });
  if (total.interrupted === undefined) return JSON.stringify(list);
  return JSON.stringify([...list, [total, ...steps].map(({ interrupted = 0 }) => interrupted)]);
}

function pushUsage(list: unknown[], { slotMs, slotIdleMs, gpuMs, gpuIdleMs }: Usage): void {
  list.push(Math.round(slotMs), Math.round(slotIdleMs), Math.round(gpuMs), Math.round(gpuIdleMs));
}

/** Inverse of `packRunCost`. Returns undefined if the text is not a JSON array. */
export function unpackRunCost(text: string | null | undefined): RunCost | undefined {
  const list = typeof text === 'string' ? jsonIn(text) : undefined;
  if (!Array.isArray(list)) return undefined;
  const usageAt = (at: number): Usage => ({
    slotMs: validAmountOf(list[at]),
    slotIdleMs: validAmountOf(list[at + 1]),
    gpuMs: validAmountOf(list[at + 2]),
    gpuIdleMs: validAmountOf(list[at + 3]),
  });
  const steps: Charge[] = [];
  for (let at = 4; at < list.length; at += 6) {
    const task: unknown = list[at + 1];
    if (typeof task === 'string')
      steps.push({ run: '', step: Math.floor(validAmountOf(list[at])), task, ...usageAt(at + 2) });
  }
  addStoredGpuUse(steps, list[4 + 6 * steps.length]);
  const total = usageAt(0);
  const counts: unknown = list.at(-1);
  for (const [at, usage] of Array.isArray(counts) ? [total, ...steps].entries() : []) {
    const interrupted = Math.floor(validAmountOf((counts as readonly unknown[])[at]));
    if (interrupted > 0) usage.interrupted = interrupted;
  }
  return { total, steps, ...imagesIn(list) };
}

function imagesIn(list: readonly unknown[]): Pick<RunCost, 'images'> {
  const images = list.slice(-2).flatMap((each) => parseImages((each as Partial<RunCost> | null)?.images));
  return images.length === 0 ? {} : { images };
}

/** An object directly after the steps has their GPU use, in the same order. Formats up to 8 lack it. */
function addStoredGpuUse(steps: readonly Charge[], stored: unknown): void {
  const uses = fieldsOf(fieldsOf(stored)['gpuUse']);
  for (const [at, step] of steps.entries()) Object.assign(step, defined({ gpuUse: parseGpuUse(uses[at]) }));
}

/** `handlers` gives the names of errbacks, which workers report under the name of their carrier. */
export function showRunCost({ total, steps }: RunCost, { handlers = [] }: WorkflowStatus = {}): CostReport {
  const taskOf = ({ step, task }: Charge): string =>
    task === carrierTask
      ? (handlers.find(({ taskId = '' }) => decodeTaskId(taskId)?.step === step)?.task ?? '(errback)')
      : task;
  const shown = costliest(steps, costLimits.shownSteps).toSorted((one, other) => one.step - other.step);
  return {
    ...showUsage(total),
    steps: shown.map((each) => ({
      step: each.step,
      task: truncateText(plainLine(taskOf(each)), 253),
      ...showUsage(each),
      ...defined({ gpuUse: showGpuUse(each.gpuUse) }),
    })),
  };
}

function showUsage({ slotMs, slotIdleMs, gpuMs, gpuIdleMs, interrupted }: Usage): UsageReport {
  const pair = (running: number, idle: number) => ({
    running: Math.round(running) / 1_000,
    idle: Math.round(idle) / 1_000,
  });
  const gpuSeconds = gpuMs + gpuIdleMs === 0 ? undefined : pair(gpuMs, gpuIdleMs);
  return { slotSeconds: pair(slotMs, slotIdleMs), ...defined({ gpuSeconds, interrupted }) };
}

/** Inverse of `showRunCost`, for a run whose cost Redis no longer has. */
export function runCostFromStatus(shown: CostReport): RunCost {
  const usageOf = ({ slotSeconds, gpuSeconds = { running: 0, idle: 0 }, interrupted }: UsageReport): Usage => ({
    slotMs: slotSeconds.running * 1_000,
    slotIdleMs: slotSeconds.idle * 1_000,
    gpuMs: gpuSeconds.running * 1_000,
    gpuIdleMs: gpuSeconds.idle * 1_000,
    ...defined({ interrupted }),
  });
  const steps = (shown.steps ?? []).map(({ step, task, gpuUse, ...each }) => {
    const usage = usageOf(each);
    return { run: '', step, task, ...usage, ...defined({ gpuUse: gpuUse && gpuUseOf(gpuUse, usage.gpuMs) }) };
  });
  return { total: usageOf(shown), steps };
}

/**
 * Whether a run has used enough to show its cost. Idle slots do not count, because a pod with many slots accumulates a
 * second of idle slot time even between two very short steps.
 */
export function isCostWorthShowing({ total }: RunCost): boolean {
  return (
    total.interrupted !== undefined || Math.max(total.slotMs, total.gpuMs + total.gpuIdleMs) >= costLimits.minShownMs
  );
}

/** Returns the numbers in `status.cost`, or undefined if it has only the flag `settled`. */
export function costNumbersOf(cost: StatusCost | undefined): CostReport | undefined {
  if (cost?.slotSeconds === undefined) return undefined;
  const { settled: _settled, ...numbers } = cost;
  return { ...numbers, slotSeconds: cost.slotSeconds };
}

/**
 * Whether the cost of an ended run may be written to its status. Numbers that the status already shows are always
 * updated.
 */
export function mayShowCost({ cost, duration = '' }: KeptStatus): boolean {
  if (cost?.slotSeconds !== undefined || cost?.settled === false) return true;
  return (parseDurationMs(duration) ?? Infinity) >= costLimits.minShownMs;
}
