import type { Redis } from 'ioredis';
import { declaredNames, readDeclared, type DeclaredOptions } from '#core/from-celery/declared-options.ts';
import { writeBounded } from '../redis/full-redis.ts';
import type { BrokerKeys } from './broker-keys.ts';
import { answered } from './redis/answered.ts';
import type { AsksWorkers } from './worker-replies.ts';

export interface DeclaredAnswer {
  /** Of each task that a worker has ever named. */
  readonly options: DeclaredOptions;
  /** How many workers received the question and have not answered. They may have tasks that `options` lacks. */
  readonly silent: number;
  /** Absent if each app of the pools has answered, now or before. */
  readonly unanswered?: {
    readonly apps: readonly string[];
    /** The tasks of the other apps, and of workers that have just answered. The rest of `options` may be out of date. */
    readonly certain: ReadonlySet<string>;
  };
}

/** The apps that the Celery pools of a connection run. A new image is a new app. */
export interface PoolApps {
  /** Names the connection. Others may use the same broker. */
  readonly scope: string;
  readonly wanted: readonly string[];
  /** The app of each worker that runs one of them now, by its nodename. */
  ofWorkers(): ReadonlyMap<string, string>;
}

interface WorkerAnswer {
  readonly nodename: string;
  readonly options: DeclaredOptions;
}

/**
 * How Celery clients send each task of a broker: the options that only its workers know. They are also stored, because there
 * may be no worker when a canvas arrives.
 */
export class DeclaredTasks {
  readonly #client: Redis;
  readonly #keys: BrokerKeys;
  readonly #questions: AsksWorkers;
  /** `atMs` is when the workers answered: infinite while they are asked. */
  #known: { readonly answer: Promise<DeclaredAnswer>; readonly apps: string; atMs: number } | undefined;

  constructor(options: { readonly client: Redis; readonly keys: BrokerKeys; readonly questions: AsksWorkers }) {
    this.#client = options.client;
    this.#keys = options.keys;
    this.#questions = options.questions;
  }

  /** Asks the workers, unless they answered less than `maxAgeMs` ago. Throws `BrokerUnavailable`. */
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
    // Half of an answer would name a task without its route.
    const whole = registered.flatMap(({ nodename, answer }) => {
      const conf = confs.find((each) => each.nodename === nodename);
      return conf === undefined ? [] : [{ nodename, options: readDeclared(answer, conf.answer) }];
    });
    const byApp = await this.#storeByApp(whole, apps);
    const live = merged(whole.map((each) => each.options));
    const ofApps = merged([...byApp.values()]);
    // The apps have asked their routers, so their answers count before what the settings of other workers say.
    const options = merged([JSON.parse(before ?? '{}') as DeclaredOptions, live, ofApps]);
    const text = JSON.stringify(options);
    if (text !== (before ?? '{}')) await answered(writeBounded(this.#client, [['SET', this.#keys.declared, text]]));
    const answer = { options, silent: Math.max(0, heard - whole.length) };
    const missing = apps.wanted.filter((app) => !byApp.has(app));
    if (missing.length === 0) return answer;
    const undoubted = Object.keys(live).filter((task) => live[task]?.['doubt'] === undefined);
    return { ...answer, unanswered: { apps: missing, certain: new Set([...Object.keys(ofApps), ...undoubted]) } };
  }

  /** Resolves to the latest answer of each wanted app that has given one. Answers of other apps are deleted. */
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

/** For each task the last answer counts. */
function merged(answers: readonly DeclaredOptions[]): DeclaredOptions {
  return Object.fromEntries(answers.flatMap((each) => Object.entries(each)));
}
