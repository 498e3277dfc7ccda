import type { SizeFacts } from '#core/pools/scaling/size-facts.ts';
import { PoolSizer } from '#operator/controllers/worker-pool/pool-sizer.ts';
import { patchMethod } from '../bugs/patch-method.ts';

/** Plants a bug by replacing facts from which the size of a pool is decided. Returns a function that removes it. */
export function falsifySizeFacts(change: (facts: SizeFacts) => Partial<SizeFacts>): () => void {
  return patchMethod(
    PoolSizer.prototype,
    'factsOf',
    (factsOf) =>
      function (this: PoolSizer, ...inputs) {
        const facts = factsOf.apply(this, inputs);
        return { ...facts, ...change(facts) };
      },
  );
}
