// Lists, searches or drops the waiting tasks of queues for the data API, one time-limited page per request. A search
// that finds nothing but could not see everything fails, because an empty list would claim that there is no such task.
import { z } from 'zod';
import { showQueuedTask, type QueuedTask } from '#core/queues/contents/show-queued-task.ts';
import { waitingFilterOf, type WaitingFilter } from '#core/queues/contents/waiting/waiting-filter.ts';
import type { TaskQueue } from '#core/resources/task-queue/task-queue.ts';
import { whyStray } from '#core/reports/why/queues/why-stray.ts';
import { BrokerUnavailable } from '#io/brokers/broker.ts';
import type { Drop, WaitingSearch } from '#io/brokers/waiting-search.ts';
import { keyOf } from '#io/kube/object.ts';
import type { OpenQueue, QueueGateway } from '../contents/queue-gateway.ts';
import type { Page, Selection } from '../contents/served-resource.ts';
import { argumentsInList } from '../contents/shown-arguments.ts';
import { ApiFailure } from '../serving/api-failure.ts';
import { decodeToken, encodeToken, invalidToken } from '../serving/continue-token.ts';
import { searchGapsOf, MAX_LISTED_PER_QUEUE, notDroppedText } from './search-gaps.ts';
import { findStrayQueues, type StrayQueue } from './stray-queues.ts';

const count = z.int().min(0);
const trail = z.object({
  list: z.string(),
  cursor: z.tuple([count, z.string()]),
  names: z.array(z.object({ task: z.string(), count })),
});

const tokenSchema = z.object({
  /** `<namespace>/<name>` of the TaskQueue in which the next page begins. */
  queue: z.string(),
  place: z.object({ stage: count, done: z.array(z.string()), trails: z.array(trail) }),
  /** How many tasks of that queue were on earlier pages. */
  shown: count,
  hasFound: z.boolean(),
  /** The first thing that earlier pages could not search. */
  gap: z.string().optional(),
});

/** Stores the outcomes of messages that were dropped from a queue. */
export type EndDrop = (drop: Drop, queue: OpenQueue, taskQueue: TaskQueue) => Promise<void>;

const MAX_PAGE_SIZE = 5_000;
const MAX_STRAY_WARNINGS = 5;
/**
 * A page ends after this time, even if it is empty. That lets clients show progress, and ends a search when they give
 * up.
 */
const PAGE_TIMEOUT_MS = 2_000;
/**
 * The timeout for a client that sets no limit, and so may not request a next page. The API server waits only a minute.
 */
const UNPAGED_TIMEOUT_MS = 20_000;

/** Returns one page of waiting tasks, queue by queue. With `end`, it also drops them. */
export async function pageOfWaiting(
  gateway: QueueGateway,
  selection: Selection,
  end?: EndDrop,
): Promise<Page<QueuedTask>> {
  const choice = waitingFilterOf(selection.labels, selection.fields);
  if (!choice.ok) throw new ApiFailure('BadRequest', choice.error);
  const after = selection.after === undefined ? undefined : decodeSearchToken(selection.after);
  const all = await gateway.list(selection.namespace);
  const chosen = all.filter((each) => choice.value.within(each.metadata) !== undefined);
  const queues = chosen.filter((each) => keyOf(each) >= (after?.queue ?? ''));
  const page = new WaitingPage({ choice: choice.value, limit: selection.limit, after, end });
  await gateway.visit(queues, page.gaps, (queue, taskQueue) => page.fill(queue, taskQueue));
  const namesQueue = [...selection.labels, ...selection.fields].some(({ key }) => key === 'queue');
  // Stray queues are skipped when tasks are dropped, and when the request names an existing TaskQueue.
  if (end === undefined && !page.hasEnded && namesQueue === (chosen.length === 0))
    await page.addStrays(await findStrayQueues(gateway, all, page.strayWarnings), choice.value.isSearch || namesQueue);
  return page.finish();
}

/** Sorts after the keys of all TaskQueues. */
const keyOfStray = ({ namespace, name }: StrayQueue): string => `~${namespace}/${name}`;

interface Source {
  readonly key: string;
  readonly contents: OpenQueue['contents'];
  readonly queueRef: { readonly namespace: string; readonly name: string };
  readonly show: (found: Parameters<typeof showQueuedTask>[0]) => QueuedTask;
  readonly end?: (drop: Drop) => Promise<void> | undefined;
}

interface PageRequest {
  readonly choice: WaitingFilter;
  readonly limit: number | undefined;
  readonly after: SearchToken | undefined;
  readonly end: EndDrop | undefined;
}

class WaitingPage {
  readonly gaps: string[] = [];
  /**
   * Warnings about stray queues. Unlike `gaps` they do not fail a search, or a Redis with too many keys would fail
   * every search.
   */
  readonly strayWarnings: string[] = [];
  readonly #request: PageRequest;
  readonly #items: QueuedTask[] = [];
  #endsAtMs: number | undefined;
  #stayed = 0;
  #last: { readonly key: string; readonly search: WaitingSearch; readonly shown: number } | undefined;

  constructor(order: PageRequest) {
    this.#request = order;
  }

  /** Adds the tasks of a queue. Resolves to whether the page ends in that queue. */
  async fill(queue: OpenQueue, taskQueue: TaskQueue): Promise<boolean> {
    const { choice, end } = this.#request;
    const search = await this.#read({
      key: keyOf(taskQueue),
      contents: queue.contents,
      queueRef: taskQueue.metadata,
      show: (found) => showQueuedTask(found, taskQueue, argumentsInList, Date.now()),
      end: (drop) => end?.(drop, queue, taskQueue),
    });
    if (!this.hasEnded) this.gaps.push(...(await searchGapsOf({ queue, taskQueue, search }, choice)));
    return this.hasEnded;
  }

  get hasEnded(): boolean {
    return this.#last !== undefined;
  }

  /** Adds the tasks of stray queues if they are requested, and otherwise only a warning that names each queue. */
  async addStrays(strays: readonly StrayQueue[], areRequested: boolean): Promise<void> {
    const { choice, after } = this.#request;
    const remaining = strays.filter(
      (each) => keyOfStray(each) >= (after?.queue ?? '') && choice.within(each) !== undefined,
    );
    // Extends the deadline, so that the time it took to find the stray queues does not leave each page with a single
    // step.
    this.#endsAtMs = Math.max(this.#endsAtMs ?? 0, performance.now() + PAGE_TIMEOUT_MS);
    for (const queue of remaining.sort((one, other) => (keyOfStray(one) < keyOfStray(other) ? -1 : 1))) {
      if (areRequested) await this.#readStray(queue);
      else this.strayWarnings.push(whyStray(queue.name, queue.stray, queue.namespace).sentence);
      if (this.hasEnded) return;
    }
  }

  async #readStray(queue: StrayQueue): Promise<void> {
    const { namespace, name, contents, stray } = queue;
    const home = { metadata: { namespace, name }, spec: {} };
    const show: Source['show'] = (found) => ({ ...showQueuedTask(found, home, argumentsInList, Date.now()), stray });
    const before = this.#items.length;
    try {
      await this.#read({ key: keyOfStray(queue), contents, queueRef: queue, show });
    } catch (error) {
      if (!(error instanceof BrokerUnavailable)) throw error;
      this.gaps.push(`queue ${name}: ${error.message}`);
    }
    if (this.#items.length > before) this.strayWarnings.push(whyStray(name, stray, namespace).sentence);
  }

  async #read(source: Source): Promise<WaitingSearch> {
    const { choice, limit, end } = this.#request;
    const after = this.#request.after?.queue === source.key ? this.#request.after : undefined;
    const matches = choice.within(source.queueRef) ?? (() => false);
    const order = { matches, withMarks: choice.needsMarks, drops: end !== undefined };
    const search = source.contents.waiting.search(order, after?.place);
    this.#endsAtMs ??= performance.now() + (limit === undefined ? UNPAGED_TIMEOUT_MS : PAGE_TIMEOUT_MS);
    const shown = await this.#collect(source, search, after?.shown ?? 0);
    if (shown !== undefined) this.#last = { key: source.key, search, shown };
    return search;
  }

  finish(): Page<QueuedTask> {
    const { choice, limit, after = { hasFound: false, gap: undefined } } = this.#request;
    const items = this.#items;
    const last = this.#last;
    const omissions = [...this.gaps, ...(this.#stayed === 0 ? [] : [notDroppedText(this.#stayed)])];
    const warnings = [...omissions, ...this.strayWarnings.slice(0, MAX_STRAY_WARNINGS)];
    const hasFound = items.length > 0 || after.hasFound;
    const gap = after.gap ?? omissions[0];
    if (last !== undefined) {
      const next = encodeSearchToken({
        queue: last.key,
        place: last.search.position,
        shown: last.shown,
        hasFound,
        gap,
      });
      return { items, next, warnings: limit === undefined ? [...warnings, incompleteWarning] : warnings };
    }
    if (hasFound || gap === undefined || !choice.isSearch) return { items, warnings };
    const gaps = [...new Set([gap, ...warnings])].slice(0, 5).join('; ');
    throw new ApiFailure('ServiceUnavailable', `it is not known whether such a task waits: ${gaps}`);
  }

  /** Resolves to the number of the queue's tasks that were shown so far, or to undefined if it has no more to show. */
  async #collect({ show, end }: Source, search: WaitingSearch, before: number): Promise<number | undefined> {
    const { choice, limit = MAX_PAGE_SIZE } = this.#request;
    const maxPerQueue = choice.isSearch ? Infinity : MAX_LISTED_PER_QUEUE;
    const maxPerPage = Math.min(limit, MAX_PAGE_SIZE);
    for (let shown = before; shown < maxPerQueue;) {
      if (this.#items.length >= maxPerPage) return shown;
      const step = await search.next(Math.min(maxPerPage - this.#items.length, maxPerQueue - shown));
      if (step === undefined) break;
      if (step.drop !== undefined) await end?.(step.drop);
      this.#items.push(...step.found.map(show));
      this.#stayed += step.stayed;
      shown += step.found.length;
      if (performance.now() > (this.#endsAtMs ?? 0)) return shown;
    }
    return undefined;
  }
}

const incompleteWarning = 'this list is incomplete; repeat the request with the token in metadata.continue';

/** Where a page of waiting tasks ended: the `continue` of Kubernetes' lists. */
type SearchToken = z.output<typeof tokenSchema>;

/** Encodes the continue token, which records where in which queue a page ended. */
function encodeSearchToken(token: Readonly<Record<keyof SearchToken, unknown>>): string {
  return encodeToken(token);
}

function decodeSearchToken(text: string): SearchToken {
  const token = tokenSchema.safeParse(decodeToken(text));
  if (!token.success) throw invalidToken();
  return token.data;
}
