// Collects the options that Celery apps declare for their tasks, such as routes. The operator needs them to send the
// tasks of a canvas as a Celery client would. Celery pools report them, and other workers are queried by remote control.
import type { Redis } from 'ioredis';
import {
  declaredAttributeNames,
  readDeclaredOptions,
  type DeclaredOptions,
} from '#core/runs/from-celery/app/declared-options.ts';
import { writeBounded } from '../redis/full-redis.ts';
import { readReportedOptions, refusesJson, type WorkerOptions } from './app-reports.ts';
import type { BrokerKeys } from './broker-keys.ts';
import { withBrokerErrors } from './redis/broker-errors.ts';
import type { WorkerInspector } from './worker-inspector.ts';

export interface DeclaredTasksReply {
  /** The options of each task that a worker has ever reported. */
  readonly options: DeclaredOptions;
  /** How many workers received the query and have not replied. They may have tasks that `options` lacks. */
  readonly silent: number;
  /** Absent if each app of the pools has replied, now or earlier. */
  readonly unanswered?: {
    readonly apps: readonly string[];
    /** The tasks of the other apps, and of workers that have just replied. The rest of `options` may be out of date. */
    readonly certain: ReadonlySet<string>;
  };
}

/** The apps that the Celery pools of a connection run. A new image is a new app. */
export interface PoolApps {
  /** Names the connection, since other connections may use the same broker. */
  readonly scope: string;
  readonly wanted: readonly string[];
  /** Whether these pools serve every queue for tasks, so that no other workers are expected. */
  serveAllQueues(): boolean;
  /** The app of each worker that currently runs one of these apps, by nodename. */
  ofWorkers(): ReadonlyMap<string, string>;
}

/** Why the options are read, the least urgent first: periodically, for a canvas, or for a task that they lacked. */
const purposes = ['Refresh', 'Canvas', 'UnknownTask'] as const;
export type QueryPurpose = (typeof purposes)[number];

/** A worker that does not reply may be logging each query as an error, so a refresh leaves it alone for this long. */
export const SILENT_BACKOFF_MS = 600_000;

interface Query {
  readonly apps: string;
  /** The most urgent purpose for which the answer is good enough. */
  purpose: QueryPurpose;
  /** When the workers replied, or infinite while the query is in progress. */
  atMs: number;
}

/**
 * Queries and caches the task options that only workers know. They are also stored in Redis, because no worker may be
 * running when a canvas arrives.
 */
export class DeclaredTasks {
  readonly #client: Redis;
  readonly #keys: BrokerKeys;
  readonly #questions: WorkerInspector;
  #cached: { readonly query: Query; readonly answer: Promise<DeclaredTasksReply> } | undefined;
  #silentAtMs = -Infinity;

  constructor(options: { readonly client: Redis; readonly keys: BrokerKeys; readonly questions: WorkerInspector }) {
    this.#client = options.client;
    this.#keys = options.keys;
    this.#questions = options.questions;
  }

  /** Reads the options, unless that was done less than `maxAgeMs` ago. Throws `BrokerUnavailable`. */
  async read(maxAgeMs: number, apps: PoolApps, purpose: QueryPurpose): Promise<DeclaredTasksReply> {
    const known = this.#cached;
    const query = { apps: apps.wanted.join(), purpose, atMs: Infinity };
    const isFresh = known?.query.apps === query.apps && performance.now() - known.query.atMs <= maxAgeMs;
    if (isFresh && purposes.indexOf(known.query.purpose) >= purposes.indexOf(purpose)) return known.answer;
    this.#cached = { query, answer: this.#collect(apps, query) };
    try {
      return await this.#cached.answer;
    } catch (error) {
      this.#cached = undefined;
      throw error;
    } finally {
      query.atMs = performance.now();
    }
  }

  async #needsWorkers(purpose: QueryPurpose, areReportsEnough: boolean): Promise<boolean> {
    if (purpose !== 'Refresh') return purpose === 'UnknownTask' || !areReportsEnough;
    if (areReportsEnough || performance.now() - this.#silentAtMs < SILENT_BACKOFF_MS) return false;
    return !(await refusesJson(this.#client, this.#keys));
  }

  async #queryWorkers(query: Query): Promise<{ complete: readonly WorkerOptions[]; silent: number }> {
    query.purpose = 'UnknownTask';
    const { recipients, replies } = await this.#questions.inspect([
      { method: 'registered', arguments: { taskinfoitems: declaredAttributeNames } },
      { method: 'conf', arguments: { with_defaults: false } },
    ]);
    const [registered = [], confs = []] = replies;
    // Only workers that replied to both commands count. Otherwise a task would be listed without its route.
    const complete = registered.flatMap(({ nodename, answer }) => {
      const conf = confs.find((each) => each.nodename === nodename);
      return conf === undefined ? [] : [{ nodename, options: readDeclaredOptions(answer, conf.answer) }];
    });
    const silent = Math.max(0, recipients - complete.length);
    this.#silentAtMs = silent > 0 ? performance.now() : -Infinity;
    return { complete, silent };
  }

  async #collect(apps: PoolApps, query: Query): Promise<DeclaredTasksReply> {
    const before = await withBrokerErrors(this.#client.get(this.#keys.declared));
    const reported = await withBrokerErrors(readReportedOptions(this.#client, this.#keys, apps.ofWorkers()));
    const stored = await this.#storeByApp(reported, apps);
    const areReportsEnough = stored.size > 0 && stored.size === apps.wanted.length && apps.serveAllQueues();
    const { complete, silent } = (await this.#needsWorkers(query.purpose, areReportsEnough))
      ? await this.#queryWorkers(query)
      : { complete: [], silent: 0 };
    const byApp = complete.length === 0 ? stored : await this.#storeByApp(complete, apps);
    const live = merged(complete.map((each) => each.options));
    const ofApps = merged([...byApp.values()]);
    // The pools' apps have consulted their routers, so their replies take precedence over the settings of other
    // workers.
    const options = merged([JSON.parse(before ?? '{}') as DeclaredOptions, live, ofApps]);
    const text = JSON.stringify(options);
    if (text !== (before ?? '{}'))
      await withBrokerErrors(writeBounded(this.#client, [['SET', this.#keys.declared, text]]));
    const answer = { options, silent };
    const missing = apps.wanted.filter((app) => !byApp.has(app));
    if (missing.length === 0) return answer;
    const certainTasks = Object.keys(live).filter((task) => live[task]?.['doubt'] === undefined);
    return { ...answer, unanswered: { apps: missing, certain: new Set([...Object.keys(ofApps), ...certainTasks]) } };
  }

  /** Resolves to the latest reply of each requested app that has one. Stored replies of other apps are deleted. */
  async #storeByApp(answers: readonly WorkerOptions[], apps: PoolApps): Promise<ReadonlyMap<string, DeclaredOptions>> {
    const key = this.#keys.declaredByApps(apps.scope);
    const stored = new Map(Object.entries(await withBrokerErrors(this.#client.hgetall(key))));
    const workers = apps.ofWorkers();
    for (const { nodename, options } of answers) {
      const app = workers.get(nodename);
      const text = JSON.stringify(options);
      if (app === undefined || stored.get(app) === text) continue;
      stored.set(app, text);
      await withBrokerErrors(writeBounded(this.#client, [['HSET', key, app, text]]));
    }
    const unwanted = [...stored.keys()].filter((app) => !apps.wanted.includes(app));
    if (unwanted.length > 0) await withBrokerErrors(this.#client.hdel(key, ...unwanted));
    const retained = [...stored].filter(([app]) => apps.wanted.includes(app));
    return new Map(retained.map(([app, text]) => [app, JSON.parse(text) as DeclaredOptions]));
  }
}

/** Merges replies. For each task the last one wins. */
function merged(answers: readonly DeclaredOptions[]): DeclaredOptions {
  return Object.fromEntries(answers.flatMap((each) => Object.entries(each)));
}
