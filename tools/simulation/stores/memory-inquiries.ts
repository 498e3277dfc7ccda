// An in-memory store of task inquiries, for the simulation and tests. A worker that gets a task that it does not know
// asks whether other workers have it, and the operator stores the reply.
import type { TaskLocationStatus, TaskLocationReply, UnknownTask } from '#io/brokers/task-locations.ts';

/** How long an inquiry is retained. */
const INQUIRY_TTL_MS = 30_000;

export class MemoryInquiries {
  readonly #nowMs: () => number;
  readonly #askedAtMs = new Map<string, number>();
  readonly #answers = new Map<string, NonNullable<TaskLocationStatus['known']>>();

  constructor(nowMs: () => number) {
    this.#nowMs = nowMs;
  }

  /** The recent inquiries and their times. */
  get asked(): readonly (UnknownTask & { readonly atMs: number })[] {
    return [...this.#askedAtMs]
      .filter(([, atMs]) => atMs >= this.#nowMs() - INQUIRY_TTL_MS)
      .map(([question, atMs]) => {
        const [queue, task, podUid] = JSON.parse(question) as [string, string, string];
        return { queue, task, podUid, atMs };
      });
  }

  ask({ queue, task, podUid }: UnknownTask): TaskLocationStatus {
    const requestedAtMs = this.#nowMs();
    this.#askedAtMs.set(JSON.stringify([queue, task, podUid]), requestedAtMs);
    const known = this.#answers.get(JSON.stringify([queue, task]));
    return known === undefined ? { requestedAtMs } : { requestedAtMs, known };
  }

  answer(answers: readonly TaskLocationReply[]): void {
    for (const { queue, task, availability: place, atMs } of answers)
      this.#answers.set(JSON.stringify([queue, task]), { availability: place, atMs });
  }
}
