// Queries the workers of a broker for the tasks that they hold, on Redis and on RabbitMQ. Shortly after a reconnect the
// result is reported as inconclusive, because workers may not have reconnected yet.
import { fail } from '#core/base/result.ts';
import { inspectArguments, type InspectMethod } from '#core/celery/control/inspection.ts';
import { mayHoldDelayedTasks, recordsDelayedTasks, repliesSafely } from '#core/runs/from-celery/app/scheduled-reply.ts';
import { SILENT_BACKOFF_MS } from './declared-tasks.ts';
import { findTaskHolders, type InspectReplies, type TaskHolders } from './task-holders.ts';
import type { WorkerInspector } from './worker-inspector.ts';

/** A Celery worker that lost its broker tries to reconnect at least every 30 s. */
const RECONNECT_GRACE_MS = 35_000;

export interface TaskHolderQueryOptions {
  readonly questions: WorkerInspector;
  /**
   * The grace period after a (re)connect, in which no task counts as missing because workers may still be reconnecting.
   * Default 35,000.
   */
  readonly settleMs?: number | undefined;
  /** If the error means that the account may not query workers, returns the reason. */
  readonly refusalIn: (error: unknown) => string | undefined;
  /** Whether the app of a pool refuses JSON. A worker that does not reply then probably logs each query as an error. */
  readonly refusesJson: () => Promise<boolean>;
}

/** Queries the workers of a broker for the tasks that they hold. */
export class TaskHolderQuery {
  readonly #options: TaskHolderQueryOptions;
  #connectedAtMs = Date.now();
  #pausedUntilMs = 0;

  constructor(options: TaskHolderQueryOptions) {
    this.#options = options;
  }

  /** Call it after each connect and reconnect. */
  markConnected(): void {
    this.#connectedAtMs = Date.now();
  }

  async queryWorkers(ids: ReadonlySet<string>): Promise<TaskHolders> {
    const { settleMs = RECONNECT_GRACE_MS, refusalIn } = this.#options;
    const queriedAtMs = Date.now();
    if (queriedAtMs < this.#pausedUntilMs)
      return {
        holders: new Map(),
        workers: fail('a worker did not reply, probably because its accept_content lacks json'),
      };
    try {
      const { holders, workers } = await findTaskHolders(ids, (methods, about) => this.#inspect(methods, about));
      // Negative if the broker reconnected during the query.
      const connectedMs = queriedAtMs - this.#connectedAtMs;
      if (!workers.ok || holders.size === ids.size || connectedMs >= settleMs) return { holders, workers };
      const since = `the broker has been connected for less than ${settleMs / 1_000} s`;
      return { holders, workers: fail(`${since}, and workers may still be reconnecting`) };
    } catch (error) {
      const refusal = refusalIn(error);
      if (refusal === undefined) throw error;
      return { holders: new Map(), workers: fail(refusal) };
    }
  }

  /** Leaves out `scheduled` if it could harm a worker. A worker whose delayed tasks stay unknown then counts as silent. */
  async #inspect(methods: readonly InspectMethod[], ids: ReadonlySet<string>): Promise<InspectReplies> {
    if (!methods.includes('scheduled')) return this.#send(methods, ids);
    const ask = async (method: string) =>
      (await this.#options.questions.inspect([{ method, arguments: {} }])).replies.flat();
    const stats = await ask('stats');
    const confs = stats.some(({ answer }) => mayHoldDelayedTasks(answer) && !repliesSafely(answer))
      ? await ask('conf')
      : [];
    const confOf = (name: string): unknown => confs.find(({ nodename }) => nodename === name)?.answer;
    const holding = stats.filter(({ nodename, answer }) => mayHoldDelayedTasks(answer, confOf(nodename)));
    if (holding.every(({ nodename, answer }) => repliesSafely(answer, confOf(nodename))))
      return this.#send(methods, ids);
    const others = methods.filter((method) => method !== 'scheduled');
    const { recipients, replies } = await this.#send(others, ids);
    const known = stats.filter((each) => !holding.includes(each) || recordsDelayedTasks(each.answer));
    const scheduled = known.map(({ nodename }) => ({ nodename, answer: [] }));
    return { recipients, replies: new Map(replies).set('scheduled', scheduled) };
  }

  async #send(methods: readonly InspectMethod[], ids: ReadonlySet<string>): Promise<InspectReplies> {
    const questions = methods.map((method) => ({ method, arguments: inspectArguments(method, ids) }));
    const { recipients, replies } = await this.#options.questions.inspect(questions);
    if (replies.some(({ length }) => length < recipients) && (await this.#options.refusesJson()))
      this.#pausedUntilMs = Date.now() + SILENT_BACKOFF_MS;
    return { recipients, replies: new Map(methods.map((method, at) => [method, replies[at] ?? []])) };
  }
}
