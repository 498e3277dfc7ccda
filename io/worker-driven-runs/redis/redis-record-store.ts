// The Redis implementation of `RecordStore`: the records of one connection's worker-driven runs (small canvases whose
// workers send each next step), which the operator polls, finishes or takes over. `records.lua` describes the keys.
import type { Redis } from 'ioredis';
import type { DirectRule } from '#core/runs/worker-driven/direct-rule.ts';
import type { RunRecord } from '#core/runs/worker-driven/run-record.ts';
import { BrokerKeys } from '../../brokers/broker-keys.ts';
import * as lua from '../../brokers/lua-scripts.ts';
import { withBrokerErrors } from '../../brokers/redis/broker-errors.ts';
import { maxRecentNames } from '../../canvas-runs/canvas-run-store.ts';
import type { CanvasRunRequest, RunListCursor, RunListQuery } from '../../canvas-runs/run-queries.ts';
import { readListPage } from '../../canvas-runs/redis/read-list-page.ts';
import { redisScript, type RedisScript, type ScriptArgument } from '../../redis/redis-script.ts';
import { endedRunTtlSeconds } from '../../runs/run-keys.ts';
import { ATTENTION_BATCH_SIZE, HEADS_BATCH_SIZE } from '../record-store.ts';
import type {
  AddVerdict,
  BacklogEntry,
  FinishedRun,
  NewRecord,
  RecordPoll,
  PollRequest,
  RecordStore,
} from '../record-store.ts';
import { writeBounded } from '../../redis/full-redis.ts';
import { backlogMember, parseBacklogMember, parseRecord } from './record-codec.ts';
import { RecordWriter, currentResultKeyPrefix, type RecordLocation } from './record-writer.ts';

const scripts = {
  read: redisScript(lua.readRecordsLua),
  poll: redisScript(lua.pollRecordsLua),
  freeze: redisScript(lua.freezeRecordLua),
  defer: redisScript(lua.deferRecordLua),
  finish: redisScript(lua.finishRecordsLua),
};

const READ_BATCH_SIZE = 250;

const orders = { Live: 'driven', Succeeded: 'finished' } as const;

/** The Redis that has the traffic rules, and the connection's `keyPrefix`. */
export interface RuleLocation {
  readonly client: Redis;
  readonly prefix: string;
}

type PollReply = [string, number, number, string, string, string[], string[], string[][]];

export class RedisRecordStore implements RecordStore {
  readonly #location: RecordLocation;
  readonly #rules: RuleLocation;
  readonly #writer: RecordWriter;

  constructor(location: RecordLocation, rules: RuleLocation = { client: location.client, prefix: '' }) {
    this.#location = location;
    this.#rules = rules;
    this.#writer = new RecordWriter(location, '');
  }

  async read(runs: readonly string[], parts?: 'WithMessage'): Promise<readonly (RunRecord | undefined)[]> {
    const texts: string[] = [];
    while (texts.length < runs.length) {
      const batch = runs.slice(texts.length, texts.length + READ_BATCH_SIZE);
      texts.push(...((await this.#run(scripts.read, [parts === undefined ? '' : '1', ...batch])) as string[]));
    }
    return texts.map(parseRecord);
  }

  list(order: 'Live' | 'Succeeded', page: Pick<RunListQuery, 'after' | 'limit'>): Promise<readonly RunListCursor[]> {
    return readListPage(this.#location.client, this.#location.indexPrefix + orders[order], page);
  }

  async sizes(): Promise<Readonly<Record<'Live' | 'Succeeded', number>>> {
    const size = (order: string): Promise<number> => this.#location.client.zcard(this.#location.indexPrefix + order);
    const [Live, Succeeded] = await withBrokerErrors(Promise.all([size(orders.Live), size(orders.Succeeded)]));
    return { Live, Succeeded };
  }

  add(record: NewRecord): Promise<AddVerdict> {
    return this.#writer.add(record);
  }

  remove(name: string): Promise<void> {
    return this.#writer.remove(name);
  }

  request(name: string, request: CanvasRunRequest): Promise<boolean> {
    return this.#writer.request(name, request);
  }

  async showsResults(): Promise<boolean> {
    return (await withBrokerErrors(this.#location.client.get(`${this.#location.indexPrefix}shows-results`))) === 'true';
  }

  async setShowsResults(showsResults: boolean): Promise<void> {
    const { client, indexPrefix } = this.#location;
    await withBrokerErrors(client.set(`${indexPrefix}shows-results`, String(showsResults), 'EX', endedRunTtlSeconds));
  }

  async setOverQuota(taskQueue: string, forMs: number): Promise<void> {
    const { client, indexPrefix } = this.#location;
    await withBrokerErrors(client.set(`${indexPrefix}over-quota:${taskQueue}`, 1, 'PX', forMs));
  }

  async poll(request: PollRequest): Promise<RecordPoll> {
    const sizes = { attentionBatchSize: ATTENTION_BATCH_SIZE, headsBatchSize: HEADS_BATCH_SIZE };
    const reply = (await this.#run(scripts.poll, [JSON.stringify({ ...request, ...sizes })])) as PollReply;
    const [nowMs, hasMore, live, total, done, texts, backlog, promised] = reply;
    const records: RunRecord[] = [];
    for (const text of texts) {
      const record = parseRecord(text);
      // A corrupt record cannot be used. Once it is deleted, the canvas continues as it would in Celery.
      if (record === undefined) await this.remove(text.slice(0, text.indexOf('\n')));
      else records.push(record);
    }
    return {
      nowMs: Number(nowMs),
      records,
      hasMore: hasMore === 1,
      counts: { live, total: Number(total), done: Number(done) },
      backlog: backlog.map(parseBacklogMember),
      promised: new Map(request.taskQueues.map((name, at) => [name, promised[at] ?? []])),
    };
  }

  async freeze(name: string, pin: string): ReturnType<RecordStore['freeze']> {
    const [text, storedPin = pin] = (await this.#run(scripts.freeze, [name, pin])) as string[];
    const record = parseRecord(text);
    return record && { record, pin: storedPin };
  }

  async defer(entry: BacklogEntry): Promise<void> {
    await this.#run(scripts.defer, [entry.name, backlogMember(entry)]);
  }

  async finish(runs: readonly FinishedRun[], maxFinished: number): Promise<readonly string[]> {
    const args = [currentResultKeyPrefix(this.#location.prefix), maxFinished, maxRecentNames, JSON.stringify(runs)];
    return (await this.#run(scripts.finish, args)) as string[];
  }

  /** Clients read the rule from the Redis of the traffic rules, and `add.lua` checks it in the results Redis. */
  async setRule(...[{ name, queueName }, stored]: Parameters<RecordStore['setRule']>): Promise<void> {
    const { client, prefix, indexPrefix } = this.#location;
    const rules = this.#rules.client;
    const key = new BrokerKeys(this.#rules.prefix).directRule(queueName);
    const directKey = `${indexPrefix}direct`;
    const members = [name, `over-quota:${name}`] as const;
    if (stored === undefined) {
      await withBrokerErrors(Promise.all([client.srem(directKey, ...members), rules.del(key)]));
      return;
    }
    if (stored === 'Leaving') {
      await withBrokerErrors(Promise.all([client.srem(directKey, ...members), rules.hdel(key, 'rule', 'routes')]));
      await withBrokerErrors(
        writeBounded(rules, [
          ['HSET', key, 'leaving', 1],
          ['EXPIRE', key, endedRunTtlSeconds],
        ]),
      );
      return;
    }
    const rule: DirectRule = { ...stored.rule, prefix, indexPrefix };
    const member = members[rule.onlyOverQuota === true ? 1 : 0];
    const outdated = members.filter((each) => each !== member);
    await withBrokerErrors(
      Promise.all([
        client.srem(directKey, outdated),
        client.sadd(directKey, member),
        client.expire(directKey, endedRunTtlSeconds),
      ]),
    );
    const fields = { rule: JSON.stringify(rule), routes: JSON.stringify(stored.routes) };
    await withBrokerErrors(
      Promise.all([rules.hdel(key, 'leaving'), rules.hset(key, fields), rules.expire(key, endedRunTtlSeconds)]),
    );
  }

  #run(script: RedisScript, args: readonly ScriptArgument[]): Promise<unknown> {
    const { client, prefix, indexPrefix } = this.#location;
    return withBrokerErrors(script.run(client, [], [prefix, indexPrefix, ...args]));
  }
}
