// Background job that moves messages whose countdown or eta has passed from the schedule in Redis to their queues.
// Workers do this too, but a pool at zero has none, and only scales up for messages that are in the queue.
import { etaInWorkersBy } from '#core/resources/task-queue/eta-in-workers.ts';
import { wireNameOf } from '../../observed/task-queues.ts';
import type { Job, JobDeps, JobScope } from '../job.ts';

/** How often the queues with `etaWaitsIn: Redis` are stored again, as Redis may lose them. */
const TRUST_INTERVAL_MS = 15_000;

const failures = {
  release: { message: 'could not move delayed messages that are due to their queues; trying again' },
  turn: {
    message: "could not enable or disable holding a queue's delayed messages in Redis; trying again",
    key: 'turn',
  },
} as const;

/**
 * Also turns each queue's schedule on or off. A queue whose TaskQueue is deleted gets all its scheduled messages back.
 */
export const releaseDueMessages: Job = (deps) => ({
  onConnection: (scope) => {
    const { connection, attempt, runWithin } = scope;
    const { schedule } = connection.broker;
    let sent = { json: '', atMs: 0 };
    const syncTrust = async (): Promise<void> => {
      if (schedule.setTrusted === undefined) return;
      const trusted = new Map<string, boolean>();
      for (const queue of scope.queues()) {
        const name = wireNameOf(queue);
        trusted.set(name, trusted.get(name) === true || queue.spec.etaWaitsIn === 'Redis');
      }
      const json = JSON.stringify([...trusted]);
      if (json === sent.json && deps.nowMs() < sent.atMs + TRUST_INTERVAL_MS) return;
      await schedule.setTrusted(trusted);
      sent = { json, atMs: deps.nowMs() };
    };
    return {
      run: () => schedule.releaseAll(),
      failure: failures.release,
      see: ({ reading }) => {
        if (reading?.schedule === undefined) return;
        const { nextInMs, off } = reading.schedule;
        runWithin(nextInMs);
        void attempt(failures.turn, () => syncScheduleSwitches(off, scope, deps).then(syncTrust));
      },
    };
  },
});

/** Turns the schedule of each queue on or off, as its TaskQueue specifies. */
async function syncScheduleSwitches(
  off: ReadonlySet<string>,
  scope: JobScope,
  { remembered, depths }: JobDeps,
): Promise<void> {
  const { broker, ref } = scope.connection;
  const { queues: known, retired } = remembered.of(ref);
  const queues = scope.queues();
  const present = new Set(queues.map(wireNameOf));
  const unwanted = new Set(queues.filter(({ spec }) => etaInWorkersBy(spec) !== undefined).map(wireNameOf));
  for (const queue of present) {
    known.add(queue);
    retired.delete(queue);
  }
  for (const queue of known) {
    if (present.has(queue)) {
      const isOn = !unwanted.has(queue);
      if (isOn === off.has(queue)) await broker.schedule.setEnabled(queue, isOn);
      continue;
    }
    // Turn it off only once: a TaskQueue of another connection to the same Redis may need it on.
    if (!retired.has(queue)) await broker.schedule.setEnabled(queue, false);
    retired.add(queue);
    // The queue's connection must stay open until `tendLines` has moved the parked messages back.
    if (depths.get(ref)?.keyedQueues?.has(queue) === true) continue;
    if ((await broker.contentsOf(queue).waiting.countScheduled()) > 0) continue;
    known.delete(queue);
    retired.delete(queue);
  }
}
