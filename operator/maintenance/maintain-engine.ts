import type { Job } from './job.ts';

/**
 * Background job that passes each reading of queue depths to the connection's engine. It also retries opening an engine
 * that could not be opened, even if no Workflow needs it: a run may remain whose Workflow has ended or was deleted.
 */
export const maintainEngine: Job = ({ engines }) => ({
  onConnection: ({ connection }) => ({
    everyMs: 30_000,
    run: () => void engines.get(connection),
    see: ({ reading }) => reading && engines.observeDepths(connection, reading),
  }),
});
