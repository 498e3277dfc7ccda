import { wireNameOf } from '../observed/routed-queue.ts';
import type { Job, JobDeps, JobScope } from './job.ts';

const failures = {
  release: { message: 'due messages could not go to their queues; trying again' },
  turn: { message: 'the schedule of a queue could not be turned on or off; trying again', key: 'turn' },
} as const;

/**
 * Keeps the schedule of a connection while no worker runs: due messages go to their queues, where they are demand.
 * A queue whose TaskQueue is deleted gets all its messages back.
 */
export const releaseDueMessages: Job = (deps) => ({
  onConnection: (scope) => {
    const { connection, attempt, runWithin } = scope;
    const { schedule } = connection.broker;
    return {
      run: () => schedule.releaseAll(),
      failure: failures.release,
      see: ({ reading }) => {
        if (reading?.schedule === undefined) return;
        const { nextInMs, off } = reading.schedule;
        runWithin(nextInMs);
        void attempt(failures.turn, () => turn(off, scope, deps));
      },
    };
  },
});

/** Turns the schedule of each queue on or off, as its TaskQueue says. */
async function turn(off: ReadonlySet<string>, scope: JobScope, { remembered, depths }: JobDeps): Promise<void> {
  const { broker, ref } = scope.connection;
  const [{ queues: known, retired }, queues] = [remembered.of(ref), scope.queues()];
  const present = new Set(queues.map(wireNameOf));
  const unwanted = new Set(queues.filter(({ spec }) => spec.etaWaitsIn === 'Worker').map(wireNameOf));
  for (const queue of present) {
    known.add(queue);
    retired.delete(queue);
  }
  for (const queue of known) {
    if (present.has(queue)) {
      const isOn = !unwanted.has(queue);
      if (isOn === off.has(queue)) await broker.schedule.turn(queue, isOn);
      continue;
    }
    // Only once: a TaskQueue of another connection to the same Redis may want it on.
    if (!retired.has(queue)) await broker.schedule.turn(queue, false);
    retired.add(queue);
    // Its connection has to stay open until `tendLines` has returned the parked messages.
    if (depths.get(ref)?.linedQueues?.has(queue) === true) continue;
    if ((await broker.contentsOf(queue).waiting.countScheduled()) > 0) continue;
    known.delete(queue);
    retired.delete(queue);
  }
}
