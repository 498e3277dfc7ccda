// The safety net behind result notifications: polls the result store for all attempts in flight, delivers the results
// whose notification was missed, and then searches for lost messages.
import { errorText } from '#core/base/error-text.ts';
import { mayHaveEnded, resultBytesOf, isFinalResult, statusOf } from '#core/celery/results/result-meta.ts';
import { resultLimitOf } from '#core/runs/workflow/decide/result-limit.ts';
import { limits } from '#core/base/limits.ts';
import { taskIdOf } from '#core/runs/workflow/publish/message.ts';
import { slotStateAt } from '#core/runs/workflow/state/slots.ts';
import type { ResultPreview } from '#io/results/result-store.ts';
import type { WorkerReports, Unaccounted } from './worker-reports.ts';
import { MissingMessages } from './missing-messages.ts';
import { outstandingOf, type Outstanding } from '../run/outstanding.ts';
import type { InboxBudget } from '../memory/inbox-budget.ts';
import { batchByBytes } from '../memory/batch-by-bytes.ts';
import type { RunPorts } from '../ports/run-ports.ts';
import { withQueryingRouteListener, type Router } from '../ports/route.ts';
import type { RunDriver } from '../driver/run-driver.ts';
import { reportMissingMessage } from './missing-message.ts';

const readBatchSize = 500;
/**
 * A regular sweep skips attempts whose state changed less than this long ago, because their results are usually
 * announced.
 */
const minAgeTicks = 200;
/**
 * How long a sweep waits for runs to process their observations. If the inbox budget is still full by then, the sweep
 * ends.
 */
const budgetTimeoutMs = 5_000;

interface Ready {
  readonly outstanding: Outstanding;
  readonly bytes: number;
}

interface Unended {
  readonly silent: readonly Outstanding[];
  /** Those of them whose stored state is RETRY. */
  readonly retried: ReadonlySet<Outstanding>;
}

export interface SweepDeps {
  readonly drivers: () => Iterable<RunDriver>;
  /** Receives each result that is found, and knows what workers report about attempts without one. */
  readonly holders: WorkerReports;
  /** While this budget is full, the sweep waits and further results stay in the store. */
  readonly inboxBudget: InboxBudget;
}

/** The sweep of one engine. */
export class Sweep {
  readonly #ports: RunPorts;
  readonly #drivers: () => Iterable<RunDriver>;
  readonly #workerReports: WorkerReports;
  readonly #inboxBudget: InboxBudget;
  readonly #missingMessages: MissingMessages;
  #isRunning = false;
  #again = false;
  #isClosed = false;

  constructor(ports: RunPorts, { drivers, holders, inboxBudget }: SweepDeps) {
    this.#ports = ports;
    this.#drivers = drivers;
    this.#workerReports = holders;
    this.#inboxBudget = inboxBudget;
    this.#missingMessages = new MissingMessages(ports);
  }

  /**
   * Wraps a router, so that the subscription to workers' shutdown notices starts with the first route to a queue that
   * may have unmodified Celery workers.
   */
  withShutdownSubscription(router: Router): Router {
    return withQueryingRouteListener(router, () => this.#missingMessages.listen());
  }

  close(): void {
    this.#isClosed = true;
    this.#missingMessages.close();
  }

  /**
   * Whether a stored text of this length may be fetched. Besides the result it contains other fields, such as the ids
   * of children.
   */
  mayFetch(bytes: number, resultBytes = this.#ports.payloadLimits.resultBytes): boolean {
    return bytes <= resultBytes + limits.resultMetadataBytes;
  }

  /**
   * Runs one sweep at a time. With `everything`, it also checks attempts that were just published, but does not search
   * for missing messages. Such a call during another sweep is followed by one more sweep.
   */
  async run({ everything }: { readonly everything: boolean }): Promise<void> {
    if (this.#isRunning) {
      this.#again ||= everything;
      return;
    }
    this.#isRunning = true;
    try {
      await this.#sweepOnce(everything);
    } catch (error) {
      // When a namespace moves to another operator, its connection is closed during the sweep. That operator sweeps
      // again.
      if (!this.#isClosed)
        this.#ports.log.warn({ error: errorText(error) }, 'could not poll for task results; trying again');
    } finally {
      this.#isRunning = false;
    }
    if (this.#again) {
      this.#again = false;
      await this.run({ everything: true });
    }
  }

  async #sweepOnce(everything: boolean): Promise<void> {
    const silent: Outstanding[] = [];
    const replaced: Outstanding[] = [];
    for (const batch of batchesOf([...this.#drivers()], everything)) {
      const found = await this.#unexplained(batch);
      silent.push(...found.silent);
      replaced.push(...found.replaced);
    }
    if (everything) return;
    // Results and attempt events are read again after the search, because a worker may have stored them in the
    // meantime.
    const missing = await this.#missingMessages.findAmong(silent, replaced);
    if (missing.length === 0) return;
    const still = await this.#unexplained(missing.map((each) => each.outstanding));
    const stillSilent = new Set(still.silent);
    const stillReplaced = new Set(still.replaced);
    for (const each of missing)
      if ((each.partId === undefined ? stillSilent : stillReplaced).has(each.outstanding)) reportMissingMessage(each);
  }

  /** The attempts that have no result, and that no worker reports as held, now or earlier. */
  async #unexplained(batch: readonly Outstanding[]): Promise<Unaccounted> {
    const { silent, retried } = await this.#deliverEnded(batch);
    const unaccounted = await this.#workerReports.unaccounted(silent);
    // The stored state is also RETRY while the task runs again, but then its worker reports that.
    for (const each of unaccounted.silent) if (retried.has(each)) reportRetry(each);
    return unaccounted;
  }

  /** Delivers the results of attempts that have ended, and returns the other attempts. */
  async #deliverEnded(batch: readonly Outstanding[]): Promise<Unended> {
    const glances = await this.#ports.results.preview(batch.map(({ id }) => id));
    const ready: Ready[] = [];
    const silent: Outstanding[] = [];
    const retried = new Set<Outstanding>();
    batch.forEach((each, index) => {
      const glance = glances[index];
      if (glance !== undefined && statusOf(glance.head) === 'RETRY') retried.add(each);
      if (glance === undefined || !mayHaveEnded(glance.head)) silent.push(each);
      else if (!this.#isTooLarge(each, glance)) ready.push({ outstanding: each, bytes: glance.bytes });
    });
    for (const part of batchByBytes(ready, ({ bytes }) => bytes, this.#inboxBudget.fetchLength)) {
      await this.#waitForBudget();
      const texts = await this.#ports.results.read(part.map(({ outstanding }) => outstanding.id));
      part.forEach(({ outstanding: each }, index) => {
        const text = texts[index];
        if (text !== undefined && isFinalResult(text)) this.#workerReports.receive(each.id, text);
        else silent.push(each);
      });
    }
    return { silent, retried };
  }

  /** A result that is larger than a run may retain is not fetched. The run only gets its length. */
  #isTooLarge({ driver, step, member, attempt, id }: Outstanding, { bytes, head, tail }: ResultPreview): boolean {
    const maxBytes = resultLimitOf(driver.run.plan, step, this.#ports.payloadLimits);
    if (bytes <= maxBytes) return false;
    const resultBytes = resultBytesOf(bytes, head, tail ?? '') ?? (this.mayFetch(bytes, maxBytes) ? undefined : bytes);
    if (resultBytes === undefined || resultBytes <= maxBytes) return false;
    // Another round may have begun in the meantime. This attempt is not part of it.
    if (taskIdOf(driver.run.identity, { step, member, attempt }) !== id) return true;
    driver.observe({ step, member, attempt, seen: 'TooLarge', bytes: resultBytes });
    return true;
  }

  /**
   * Waits until the inbox budget is no longer full. Halted runs discard their observations first. Throws if the other
   * runs free nothing in time.
   */
  async #waitForBudget(): Promise<void> {
    if (this.#inboxBudget.isFull)
      for (const driver of this.#drivers()) if (driver.isHalted) driver.run.forgetObservations();
    if (!this.#inboxBudget.isFull) return;
    const { promise, resolve, reject } = Promise.withResolvers<undefined>();
    const cancelTimeout = this.#ports.clock.after(budgetTimeoutMs, () => {
      reject(
        new Error(
          `the buffer of received task results has been full for ${budgetTimeoutMs / 1000} s, because runs have ` +
            'not processed them',
        ),
      );
    });
    this.#inboxBudget.onceFree(() => {
      cancelTimeout();
      resolve(undefined);
    });
    await promise;
  }
}

/**
 * Reports a retry whose notification was missed. The task would otherwise count as queued or running, and against the
 * backpressure limit, for its whole countdown.
 */
function reportRetry({ driver, step, member, attempt, id, slot }: Outstanding): void {
  const { identity, view } = driver.run;
  const state = slotStateAt(view.state.slots, slot);
  if ((state === 'Published' || state === 'Running') && taskIdOf(identity, { step, member, attempt }) === id)
    driver.observe({ step, member, attempt, seen: 'Retrying' });
}

/** Reads runs lazily, one batch at a time, so that thousands of runs do not block the event loop. */
function* batchesOf(drivers: readonly RunDriver[], everything: boolean): Generator<readonly Outstanding[]> {
  let batch: Outstanding[] = [];
  for (const driver of drivers) {
    if (driver.stopped !== undefined) continue;
    for (const each of outstandingOf(driver, everything ? Infinity : driver.run.nowTicks - minAgeTicks)) {
      if (batch.push(each) < readBatchSize) continue;
      yield batch;
      batch = [];
    }
  }
  if (batch.length > 0) yield batch;
}
