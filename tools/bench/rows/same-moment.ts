// Benchmark row `same-moment`: the tasks of 1,000 Workflows end at the same moment. Measures how long the operator
// needs to write the final status of all of them.
import { ManualWorker } from '../manual-worker.ts';
import { forEachConcurrently } from '../for-each-concurrently.ts';
import type { Row } from '../row.ts';
import { formatCount, rowTimeoutMs, sized } from '../size.ts';

const workflows = 1000;

export const sameMomentRow: Row = {
  id: 'same-moment',
  figures: (options) => [
    {
      key: 'ended',
      what: `${formatCount(sized(options, workflows))} workflows whose tasks end in one moment → all Succeeded seen by a watch`,
      unit: 's',
      better: 'Lower',
      target: 6,
      note: 'the benchmark is the worker: it stores all the results in one go',
    },
  ],
  ours: async ({ feed, options, redisUrl }) => {
    const names = Array.from({ length: sized(options, workflows) }, (_, index) => `moment-${index}`);
    const worker = new ManualWorker(redisUrl);
    try {
      const post = forEachConcurrently(names, (name) => feed.create(name, { task: 'noop', queue: 'probe' }));
      const [ids] = await Promise.all([worker.claim(names.length, rowTimeoutMs(options)), post]);
      const startedMs = performance.now();
      await worker.complete(ids);
      const ended = names.map((name) => feed.ended(name, rowTimeoutMs(options)));
      const last = Math.max(...(await Promise.all(ended)).map(({ atMs }) => atMs));
      return { ended: (last - startedMs) / 1000 };
    } finally {
      worker.close();
    }
  },
};
