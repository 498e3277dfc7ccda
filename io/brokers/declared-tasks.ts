// Collects the options that Celery apps declare for their tasks, such as routes, by querying workers through remote
// control. The operator needs them to send the tasks of a canvas as a Celery client would.
import type { Redis } from 'ioredis';
import { declaredNames, readDeclared, type DeclaredOptions } from '#core/from-celery/declared-options.ts';
import { writeBounded } from '../redis/full-redis.ts';
import type { BrokerKeys } from './broker-keys.ts';
import { answered } from './redis/answered.ts';
import type { AsksWorkers } from './worker-replies.ts';

export interface DeclaredAnswer {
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

interface WorkerAnswer {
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
  readonly #questions: AsksWorkers;
  /** `atMs` is when the workers replied, or infinite while the query is in progress. */
  #known: { readonly answer: Promise<DeclaredAnswer>; readonly apps: string; atMs: number } | undefined;

  constructor(options: { readonly client: Redis; readonly keys: BrokerKeys; readonly questions: AsksWorkers }) {
    this.#client = options.client;
    this.#keys = options.keys;
    this.#questions = options.questions;
  }

  /** Queries the workers, unless they replied less than `maxAgeMs` ago. Throws `BrokerUnavailable`. */
  async read(maxAgeMs: number, apps: PoolApps): Promise<DeclaredAnswer> {
    const known = this.#known;
    if (known?.apps === apps.wanted.join() && performance.now() - known.atMs <= maxAgeMs) return known.answer;
    const asked = { answer: this.#ask(apps), apps: apps.wanted.join(), atMs: Infinity };
    this.#known = asked;
    try {
      return await asked.answer;
    } catch (error) {
      this.#known = undefined;
      throw error;
    } finally {
      asked.atMs = performance.now();
    }
  }

  async #ask(apps: PoolApps): Promise<DeclaredAnswer> {
    const before = await answered(this.#client.get(this.#keys.declared));
    const { heard, replies } = await this.#questions.ask([
      { method: 'registered', arguments: { taskinfoitems: declaredNames } },
      { method: 'conf', arguments: { with_defaults: false } },
    ]);
    const [registered = [], confs = []] = replies;
    // Only workers that replied to both commands count. Otherwise a task would be listed without its route.
    const whole = registered.flatMap(({ nodename, answer }) => {
      const conf = confs.find((each) => each.nodename === nodename);
      return conf === undefined ? [] : [{ nodename, options: readDeclared(answer, conf.answer) }];
    });
    const byApp = await this.#storeByApp(whole, apps);
    const live = merged(whole.map((each) => each.options));
    const ofApps = merged([...byApp.values()]);
    // The pools' apps have consulted their routers, so their replies take precedence over the settings of other
    // workers.
    const options = merged([JSON.parse(before ?? '{}') as DeclaredOptions, live, ofApps]);
    const text = JSON.stringify(options);
    if (text !== (before ?? '{}')) await answered(writeBounded(this.#client, [['SET', this.#keys.declared, text]]));
    const answer = { options, silent: Math.max(0, heard - whole.length) };
    const missing = apps.wanted.filter((app) => !byApp.has(app));
    if (missing.length === 0) return answer;
    const undoubted = Object.keys(live).filter((task) => live[task]?.['doubt'] === undefined);
    return { ...answer, unanswered: { apps: missing, certain: new Set([...Object.keys(ofApps), ...undoubted]) } };
  }

  /** Resolves to the latest reply of each requested app that has one. Stored replies of other apps are deleted. */
  async #storeByApp(answers: readonly WorkerAnswer[], apps: PoolApps): Promise<ReadonlyMap<string, DeclaredOptions>> {
    const key = this.#keys.declaredByApps(apps.scope);
    const stored = new Map(Object.entries(await answered(this.#client.hgetall(key))));
    const workers = apps.ofWorkers();
    for (const { nodename, options } of answers) {
      const app = workers.get(nodename);
      const text = JSON.stringify(options);
      if (app === undefined || stored.get(app) === text) continue;
      stored.set(app, text);
      await answered(writeBounded(this.#client, [['HSET', key, app, text]]));
    }
    const unwanted = [...stored.keys()].filter((app) => !apps.wanted.includes(app));
    if (unwanted.length > 0) await answered(this.#client.hdel(key, ...unwanted));
    const kept = [...stored].filter(([app]) => apps.wanted.includes(app));
    return new Map(kept.map(([app, text]) => [app, JSON.parse(text) as DeclaredOptions]));
  }
}

/** Merges replies. For each task the last one wins. */
function merged(answers: readonly DeclaredOptions[]): DeclaredOptions {
  return Object.fromEntries(answers.flatMap((each) => Object.entries(each)));
}
