// Maintains `status.gpuUse` of one WorkerPool, from the samples that cost accounting has read from its workers.
import { defined } from '#core/base/defined.ts';
import { addGpuUse, gpuUseOf, showGpuUse, type GpuUse } from '#core/pools/gpu-use.ts';
import type { GpuUseStatus } from '#core/resources/worker-pool/gpus.ts';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import { isGpuUntouched } from '#core/reports/why/pools/pool-gpus.ts';
import { keyOf } from '#io/kube/object.ts';
import { formatConditionTime } from '../../conditions/condition-list.ts';
import type { GpuFacts } from '../../conditions/gpus-usable.ts';
import { templateHashOf } from '../../observed/releases/release.ts';
import type { ControllerDeps } from '../controller-deps.ts';

const writeIntervalMs = 60_000;

interface Meter {
  readonly release: string;
  readonly use: GpuUse;
  readonly untouchedMs: number;
  /** When samples last arrived. */
  readonly sampledAtMs: number;
  readonly shown: GpuUseStatus;
  readonly shownAtMs: number;
}

/** A new leader continues from status. `DeviceMeter` has the pool reconciled often enough. */
export class GpuUseMeter {
  readonly #unread: ControllerDeps['unreadGpuUse'];
  #meter: Meter | undefined;

  constructor(unread: ControllerDeps['unreadGpuUse']) {
    this.#unread = unread;
  }

  /** Returns the value for status. */
  update(pool: WorkerPool, facts: GpuFacts | undefined, nowMs: number): GpuUseStatus | undefined {
    const added = this.#unread?.take(keyOf(pool));
    if (facts === undefined) return undefined;
    const known = this.#meterOf(pool, nowMs);
    const meter = added === undefined ? known : withSamples(known, added, pool, nowMs);
    const { hasWorkers } = facts;
    const next: GpuUseStatus = {
      ...showGpuUse(meter.use),
      sampledSeconds: Math.round(meter.use.sampledMs / 1_000),
      untouchedSeconds: Math.round(meter.untouchedMs / 1_000),
      since: known.shown.since,
      ...defined({ unknownBecause: hasWorkers ? facts.unknownBecause : known.shown.unknownBecause }),
    };
    const isDue = !hasWorkers || nowMs - known.shownAtMs >= writeIntervalMs || kindOf(next) !== kindOf(known.shown);
    this.#meter = isDue ? { ...meter, shown: next, shownAtMs: nowMs } : meter;
    return this.#meter.shown;
  }

  #meterOf(pool: WorkerPool, nowMs: number): Meter {
    const release = templateHashOf(pool.spec);
    return this.#meter?.release === release ? this.#meter : meterFromStatus(pool, release, nowMs);
  }
}

function withSamples(meter: Meter, added: GpuUse, { spec }: WorkerPool, nowMs: number): Meter {
  // Many pods that each download data for a minute have not run for ten minutes.
  const ranMs = Math.min(added.sampledMs / (spec.accelerator?.count ?? 1), nowMs - meter.sampledAtMs);
  const untouchedMs = added.activeMs > 0 ? 0 : meter.untouchedMs + Math.max(0, ranMs);
  return { ...meter, use: addGpuUse(meter.use, added), untouchedMs, sampledAtMs: nowMs };
}

function meterFromStatus({ status = {} }: WorkerPool, release: string, nowMs: number): Meter {
  const stored = status.template?.hash === release ? status.gpuUse : undefined;
  const shown = stored ?? { sampledSeconds: 0, untouchedSeconds: 0, since: formatConditionTime(nowMs) };
  const use = gpuUseOf(shown, shown.sampledSeconds * 1_000);
  return { release, use, untouchedMs: shown.untouchedSeconds * 1_000, sampledAtMs: nowMs, shown, shownAtMs: nowMs };
}

/** A change of this is written at once, unlike a change of the numbers. */
function kindOf(gpuUse: GpuUseStatus): string {
  const { meanPercent, peakMemoryBytes, unknownBecause } = gpuUse;
  return [typeof meanPercent, typeof peakMemoryBytes, unknownBecause, isGpuUntouched({ status: { gpuUse } })].join();
}
