import type { Job } from './job.ts';

/**
 * Tells the engine of a connection how many messages wait. It also tries again to open an engine that could not be opened,
 * although no Workflow asks for it: a run may be left whose Workflow has ended or was deleted.
 */
export const keepEngine: Job = ({ engines }) => ({
  onConnection: ({ connection }) => ({
    everyMs: 30_000,
    run: () => void engines.get(connection),
    see: ({ reading }) => reading && engines.see(connection, reading),
  }),
});
