// Passes the GPU samples that cost accounting has read to the WorkerPool controller, which shows them in status.
import type { Charges } from '#core/reports/cost/charges.ts';
import { addGpuUse, type GpuUse } from '#core/pools/gpu-use.ts';

/** Has one sum for each pool that has samples which its controller has not taken yet. */
export class UnreadGpuUse {
  readonly #byPool = new Map<string, GpuUse>();
  readonly #exists: (poolKey: string) => boolean;

  constructor(exists: (poolKey: string) => boolean) {
    this.#exists = exists;
  }

  add(namespace: string, { pools }: Charges): void {
    for (const [pool, { gpuUse }] of pools) {
      const key = `${namespace}/${pool}`;
      if (gpuUse !== undefined && this.#exists(key)) this.#byPool.set(key, addGpuUse(this.#byPool.get(key), gpuUse));
    }
  }

  take(poolKey: string): GpuUse | undefined {
    const use = this.#byPool.get(poolKey);
    this.#byPool.delete(poolKey);
    return use;
  }
}
