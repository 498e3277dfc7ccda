// A resumable search through all waiting messages of a queue on Redis, with which users list, find or delete tasks. For
// each page it first reads one-line summaries, and then fetches only the messages that match.
import { randomUUID } from 'node:crypto';
import { setTimeout as rest } from 'node:timers/promises';
import type { Redis } from 'ioredis';
import type { JsonText } from '#core/base/json-text.ts';
import { decodeString } from '#core/celery/signature.ts';
import { NameCounts } from '#core/queues/contents/waiting/name-counts.ts';
import type { ParkedFacts } from '#core/queues/contents/waiting/parked-facts.ts';
import { redisScript } from '../../../redis/redis-script.ts';
import { BrokerKeys } from '../../broker-keys.ts';
import { searchParkedLua, searchQueueLua, searchScheduleLua } from '../../lua-scripts.ts';
import type {
  FoundMessage,
  WaitingSearchOptions,
  SearchPosition,
  SearchStep,
  WaitingSearch,
} from '../../waiting-search.ts';
import { withBrokerErrors } from '../broker-errors.ts';
import { dropNamed } from './drops.ts';

const searchQueue = redisScript(searchQueueLua);
const searchParked = redisScript(searchParkedLua);
const searchSchedule = redisScript(searchScheduleLua);

/** Maximum length of the task names in a search position, because a position is passed in a URL. */
const MAX_NAME_CHARACTERS = 3_000;

export interface SearchedQueue {
  readonly client: Redis;
  readonly prefix: string;
  readonly queue: string;
  /** The lists that have messages at present, the most urgent first. */
  readonly filled: () => Promise<readonly string[]>;
  readonly hasParked: () => Promise<boolean>;
}

type Entry = readonly [offset: number, mark: string, bytes: number, head: string, tail?: string | null, facts?: string];
type Cursor = readonly [number: number, mark: string];
type Page = readonly [...Cursor, passed: number, before: number, lines: string, Entry[], stayed: number, isEnd: number];

interface ListProgress {
  cursor: Cursor;
  names: NameCounts;
}

/** Pseudo list names for the schedule and for the parked messages. */
const schedule = '';
const parked = '\n';
/** Before the name of a list, it stands for the messages that have become due and gone to that list's front. */
const DUE = '\t';
const startPosition: SearchPosition = { stage: 0, done: [], trails: [] };

/**
 * Reads a queue's parked messages, its lists, its schedule, and then what has arrived at either end of the first two
 * since. So it also finds a message that moves between them meanwhile. No call to Redis covers more than a thousand
 * messages.
 */
export class RedisSearch implements WaitingSearch {
  readonly #queue: SearchedQueue;
  readonly #options: WaitingSearchOptions;
  readonly #progress: Map<string, ListProgress>;
  #stage: number;
  /** The lists of the current stage. Undefined before the stage has started. */
  #lists: readonly string[] | undefined;
  #hasParked = false;
  /** The lists that were read to their end in this stage. */
  #done: readonly string[];

  constructor(
    queue: SearchedQueue,
    options: WaitingSearchOptions,
    { stage, done, trails }: SearchPosition = startPosition,
  ) {
    this.#queue = queue;
    this.#options = options;
    this.#stage = stage;
    this.#done = done;
    this.#progress = new Map(trails.map(({ list, cursor, names }) => [list, { cursor, names: new NameCounts(names) }]));
  }

  get position(): SearchPosition {
    const characters = MAX_NAME_CHARACTERS / this.#progress.size;
    const trails = [...this.#progress].map(([list, { cursor, names }]) => {
      return { list, cursor, names: names.topWithin(characters) };
    });
    return { stage: this.#stage, done: this.#done, trails };
  }

  get names(): NameCounts {
    return NameCounts.sumOf([...this.#progress.values()].map(({ names }) => names));
  }

  async next(maxFound: number): Promise<SearchStep | undefined> {
    const list = await this.#nextList();
    if (list === undefined) return undefined;
    const scannedPage = await this.#call(list, []);
    if (scannedPage === undefined) return { found: [], scanned: 0, stayed: 0 };
    const wanted = summariesOf(scannedPage).filter((line) => this.#options.matches(parseSummary(line)));
    if (wanted.length === 0) return this.#advance(list, scannedPage);
    if (list !== schedule && list !== parked)
      this.#progressOf(list).cursor = [scannedPage[2], this.#progressOf(list).cursor[1]];
    return this.#fetch(list, { wanted: wanted.slice(0, maxFound), maxFound, scannedPage });
  }

  async #fetch(
    list: string,
    { wanted, maxFound, scannedPage }: { wanted: string[]; maxFound: number; scannedPage: Page },
  ): Promise<SearchStep> {
    const name = this.#options.drops === true ? `${randomUUID()} ${this.#queue.queue}` : '';
    const begunAtMs = performance.now();
    const page = await this.#call(list, wanted, { room: maxFound, name });
    if (page === undefined) return { found: [], scanned: 0, stayed: 0 };
    // Workers have claimed the messages in the meantime.
    if (page[4] === '') return this.#advance(list, scannedPage);
    const step = this.#advance(list, page);
    if (name === '' || step.found.length === 0) return step;
    // Removing from the middle of a long list is slow, so pause to leave other clients at least half of the server's
    // time.
    await rest(Math.min(200, performance.now() - begunAtMs));
    return { ...step, drop: dropNamed(this.#queue, name) };
  }

  async #nextList(): Promise<string | undefined> {
    while (this.#stage < 3) {
      if (this.#lists === undefined) {
        const [lists, hasParked] = await Promise.all([this.#queue.filled(), this.#queue.hasParked()]);
        if (this.#stage === 0) await this.#markLatestDue(lists);
        this.#lists = lists;
        this.#hasParked = hasParked;
      }
      const lists = this.#lists;
      const fronts = lists.map((list) => DUE + list).filter((front) => this.#progress.has(front));
      const stages = [[...(this.#hasParked ? [parked] : []), ...lists], [schedule], [...fronts, ...lists, parked]];
      const next = stages[this.#stage]?.find((list) => !this.#done.includes(list));
      if (next !== undefined) return next;
      this.#stage = this.#stage + 1;
      this.#done = [];
      this.#lists = undefined;
    }
    return undefined;
  }

  /** Messages that become due from now on are inserted behind the latest one, so the last stage reads from there. */
  async #markLatestDue(lists: readonly string[]): Promise<void> {
    const unmarked = lists.filter((list) => !this.#progress.has(DUE + list));
    if (unmarked.length === 0) return;
    const positions = await withBrokerErrors(this.#queue.client.mget(unmarked.map((list) => this.#latestDueKey(list))));
    for (const [at, list] of unmarked.entries()) {
      const [distance = '0', mark = ''] = positions[at]?.split(' ') ?? [];
      this.#progressOf(DUE + list).cursor = [Number(distance), mark];
    }
  }

  #latestDueKey(list: string): string {
    return `${new BrokerKeys(this.#queue.prefix).schedule}last:${list}`;
  }

  /** Returns undefined while the last message that was read has moved and is not found again yet. */
  async #call(list: string, wanted: readonly string[], { room = 1, name = '' } = {}): Promise<Page | undefined> {
    const { prefix, queue } = this.#queue;
    const progress = this.#progressOf(list);
    const dueKey = list.startsWith(DUE) ? this.#latestDueKey(listOf(list)) : '';
    const args = [prefix, queue, ...progress.cursor, Number(this.#options.withMarks === true), name, room, dueKey];
    const reply = (await withBrokerErrors(this.#run(listOf(list), [...args, ...wanted]))) as Page | Cursor;
    if (reply.length !== 2) return reply;
    progress.cursor = reply;
    return undefined;
  }

  #run(list: string, args: readonly (string | number)[]): Promise<unknown> {
    const { client } = this.#queue;
    if (list === schedule) return searchSchedule.run(client, this.#lists ?? [], args);
    if (list === parked) return searchParked.run(client, [], args);
    return searchQueue.run(client, [list, ...this.#before(list)], args);
  }

  /** Moves the cursor past a page, and counts its task names. */
  #advance(list: string, page: Page): SearchStep {
    const [number, mark, passed, before, , entries, stayed, isEnd] = page;
    const progress = this.#progressOf(list);
    progress.cursor = [number, mark];
    if (passed === 0) progress.names = new NameCounts();
    if (isEnd === 1) this.#done = [...this.#done, list];
    const lines = summariesOf(page);
    const found = [] as FoundMessage[];
    for (const [at, line] of lines.entries()) {
      const entry = entries[found.length];
      if (entry?.[0] === at + 1) found.push(this.#foundOf(list, entry, before + at + 1));
      if (list !== schedule) progress.names.add(parseSummary(line).task);
    }
    return { found, scanned: lines.length, stayed };
  }

  #foundOf(list: string, [, mark, bytes, head, tail, facts]: Entry, position: number): FoundMessage {
    const entry = { mark, bytes, head, tail: tail ?? undefined };
    if (list === schedule) return { entry, position, isScheduled: true, ahead: [] };
    // Keys are served round-robin, so the messages that arrived earlier need not be ahead.
    if (facts !== undefined)
      return { entry, position, isScheduled: false, ahead: [], parked: JSON.parse(facts) as ParkedFacts };
    const names = NameCounts.sumOf([parked, ...this.#before(list), list].map((each) => this.#progressOf(each).names));
    return { entry, position, isScheduled: false, ahead: names.topNames(position - 1) };
  }

  #before(list: string): readonly string[] {
    return this.#lists?.slice(0, this.#lists.indexOf(listOf(list))) ?? [];
  }

  #progressOf(list: string): ListProgress {
    return this.#progress.getOrInsertComputed(list, () => ({ cursor: [0, ''], names: new NameCounts() }));
  }
}

function listOf(name: string): string {
  return name.startsWith(DUE) ? name.slice(DUE.length) : name;
}

function summariesOf([, , , , lines]: Page): readonly string[] {
  return lines === '' ? [] : lines.split('\n');
}

function parseSummary(line: string): Parameters<WaitingSearchOptions['matches']>[0] {
  const first = line.indexOf('\t');
  const second = line.lastIndexOf('\t');
  return {
    mark: line.slice(0, first),
    task: unescapeJson(line.slice(first + 1, second)),
    id: unescapeJson(line.slice(second + 1)),
  };
}

function unescapeJson(escaped: string): string {
  return escaped.includes('\\') ? (decodeString(`"${escaped}"` as JsonText) ?? escaped) : escaped;
}
