import { setTimeout as sleep } from 'node:timers/promises';
import { apiWrites } from '../api-writes.ts';
import { chainOf, chordOf } from '../canvases.ts';
import type { Row } from '../row.ts';

const times = 10;
/** The operator writes an Event shortly after the change that the Event reports. */
const SETTLE_MS = 1500;

/** What one Workflow costs the API server: all writes about it, including Events, without the user's own POST. */
export const writesRow: Row = {
  id: 'writes',
  figures: () => [
    { key: 'chain', what: 'API writes per workflow, chain of 10', unit: '', better: 'Lower', target: 2.01 },
    { key: 'chord', what: 'API writes per workflow, chord of 1,000', unit: '', better: 'Lower', target: 5.01 },
    { key: 'failing', what: 'API writes per workflow, chain of 10 that fails', unit: '', better: 'Lower' },
  ],
  ours: async ({ api, feed }) => {
    const count = (): Promise<number> => apiWrites(api, /resource="(workflows|events)"/);
    const write = async (name: string, spec: object): Promise<number> => {
      const before = await count();
      for (let index = 0; index < times; index += 1) {
        await feed.create(`${name}-${index}`, spec);
        await feed.ended(`${name}-${index}`, 60_000);
      }
      await sleep(SETTLE_MS);
      return ((await count()) - before) / times - 1;
    };
    return {
      chain: await write('writes-chain', chainOf(10)),
      chord: await write('writes-chord', chordOf(1000)),
      failing: await write('writes-failing', { chain: [{ task: 'nobody_knows_this' }, chainOf(9)] }),
    };
  },
};
