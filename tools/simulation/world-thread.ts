// The entry point of a worker thread that runs simulated worlds. It receives jobs (seeds or interleavings) from
// `world-threads.ts`, and posts their results back. Real clocks and random numbers throw in this thread.
import { on } from 'node:events';
import { parentPort } from 'node:worker_threads';
import { setTraps } from './kernel/traps.ts';
import { tryInterleavings, type InterleavingJob, type InterleavingResults } from './runner/interleaving-job.ts';
import type { Tally } from './runner/tally.ts';
import { runSeedJob, type SeedJob } from './runner/seed-job.ts';

export type Job = SeedJob | InterleavingJob;

export interface ThreadMessage<J extends Job = Job> {
  /** The results since the thread's previous message. */
  readonly found: J extends InterleavingJob ? InterleavingResults : Tally;
  /** Whether the job is finished, and the thread waits for another. */
  readonly isDone: boolean;
}

const port = parentPort!;
const post = (message: ThreadMessage): void => port.postMessage(message);
const report = (found: ThreadMessage['found']): void => post({ found, isDone: false });

setTraps();
Error.stackTraceLimit = 4;
for await (const [job] of on(port, 'message') as AsyncIterable<[Job]>) {
  const found = 'canvas' in job ? await tryInterleavings(job, report) : await runSeedJob(job, report);
  post({ found, isDone: true });
}
