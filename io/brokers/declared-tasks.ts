// Collects the options that Celery apps declare for their tasks, such as routes, by querying workers through remote
// control. The operator needs them to send the tasks of a canvas as a Celery client would.
import type { Redis } from 'ioredis';
import {
  declaredAttributeNames,
  readDeclaredOptions,
  type DeclaredOptions,
} from '#core/from-celery/app/declared-options.ts';
import { writeBounded } from '../redis/full-redis.ts';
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
  /** The app of each worker that currently runs one of these apps, by nodename. */
  ofWorkers(): ReadonlyMap<string, string>;
}

interface WorkerOptions {
  readonly nodename: string;
  readonly options: DeclaredOptions;
}

/**
 * Queries and caches the task options that only workers know. They are also stored in Redis, because no worker may be
 * running when a canvas arrives.
 */
export class DeclaredTasks {
  readonly #client: Redis;
  readonly #keys: BrokerKeys;
  readonly #questions: WorkerInspector;
  /** `atMs` is when the workers replied, or infinite while the query is in progress. */
  #cached: { readonly answer: Promise<DeclaredTasksReply>; readonly apps: string; atMs: number } | undefined;

  constructor(options: { readonly client: Redis; readonly keys: BrokerKeys; readonly questions: WorkerInspector }) {
    this.#client = options.client;
    this.#keys = options.keys;
    this.#questions = options.questions;
  }

  /** Queries the workers, unless they replied less than `maxAgeMs` ago. Throws `BrokerUnavailable`. */
  async read(maxAgeMs: number, apps: PoolApps): Promise<DeclaredTasksReply> {
    const known = this.#cached;
    if (known?.apps === apps.wanted.join() && performance.now() - known.atMs <= maxAgeMs) return known.answer;
    const query = { answer: this.#queryWorkers(apps), apps: apps.wanted.join(), atMs: Infinity };
    this.#cached = query;
    try {
      return await query.answer;
    } catch (error) {
      this.#cached = undefined;
      throw error;
    } finally {
      query.atMs = performance.now();
    }
  }

  async #queryWorkers(apps: PoolApps): Promise<DeclaredTasksReply> {
    const before = await withBrokerErrors(this.#client.get(this.#keys.declared));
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
    const byApp = await this.#storeByApp(complete, apps);
    const live = merged(complete.map((each) => each.options));
    const ofApps = merged([...byApp.values()]);
    // The pools' apps have consulted their routers, so their replies take precedence over the settings of other
    // workers.
    const options = merged([JSON.parse(before ?? '{}') as DeclaredOptions, live, ofApps]);
    const text = JSON.stringify(options);
    if (text !== (before ?? '{}'))
      await withBrokerErrors(writeBounded(this.#client, [['SET', this.#keys.declared, text]]));
    const answer = { options, silent: Math.max(0, recipients - complete.length) };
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
