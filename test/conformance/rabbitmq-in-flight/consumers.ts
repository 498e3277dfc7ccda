import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import type { Redis } from 'ioredis';
import { BrokerKeys } from '#io/brokers/broker-keys.ts';
import { workerTagPrefix } from '#io/brokers/delivery-tag.ts';
import { callOf } from '#io/brokers/rabbitmq/in-flight/call-identity.ts';
import {
  InFlightRecorder,
  type TaggedMessage,
  type Verdict,
} from '#io/brokers/rabbitmq/in-flight/in-flight-recorder.ts';
import { REPOSITORY } from '../../../tools/cluster/folders.ts';
import { boundToParent } from '../../../tools/cluster/command.ts';
import { celeryPython } from '../../support/celery/celery.ts';

export const queue = 'work';
const keys = new BrokerKeys('');

/**
 * How RabbitMQ delivers a message. `Overtaken`: for the first time, on a channel that has died since. `AgainFromRedis`:
 * a TypeScript worker takes it from Redis instead, to which it was requeued.
 */
export type Arrival = 'First' | 'Again' | 'Overtaken' | 'AgainOvertaken' | 'AgainFromRedis';

/** One worker process, as far as it talks with the Redis of the books. */
export interface Taker {
  readonly podUid: string;
  readonly book: string;
  /** `from` is the message's queue. Default: `queue`. */
  take(text: string, arrival?: Arrival, from?: string): Promise<Verdict>;
  /** The task has ended, and a copy must not run for so many seconds. With 0 it is passed on. */
  finish(text: string, seconds: number, from?: string): Promise<void>;
  /** RabbitMQ is told to forget the message of a task that still runs. */
  release(text: string): Promise<void>;
  /** Enters what the book lacks. */
  compare(): Promise<void>;
}

export async function typeScriptTaker(client: Redis, podUid: string): Promise<Taker> {
  const head = `${workerTagPrefix(`${podUid}.${await client.incr(keys.incarnationCounter(podUid))}`)}${queue}:`;
  const books = new InFlightRecorder({ client, keys, podUid, resultPrefix: '' });
  const held = new Map<string, TaggedMessage>();
  let number = 0;
  return {
    podUid,
    book: keys.unacked,
    async take(text, arrival = 'First', from = queue) {
      const tag = head + String((number += 1));
      const isStillOurs = () => Promise.resolve(!arrival.endsWith('Overtaken'));
      const message = {
        tag,
        queue: from,
        text,
        isAgain: arrival.startsWith('Again'),
        ...(arrival === 'AgainFromRedis' ? {} : { isStillOurs }),
        ...callOf(text, tag),
      };
      const [entered] = await books.record([message]);
      if (entered?.verdict === 'Run') held.set(from + text, message);
      return entered!.verdict;
    },
    async finish(text, overSeconds, from = queue) {
      await books.finish([{ ...held.get(from + text)!, overSeconds, leavesBook: true }]);
      held.delete(from + text);
    },
    release: () => Promise.resolve(),
    async compare() {
      await books.restore([...held.values()]);
    },
  };
}

/** One Python process, in which any number of workers use the launcher's code. */
export async function startLauncher() {
  const [program, ...args] = boundToParent([await celeryPython({}), join(import.meta.dirname, 'launcher.py')]);
  const env = { ...process.env, PYTHONPATH: join(REPOSITORY, 'python'), PYTHONDONTWRITEBYTECODE: '1' };
  const child = spawn(program, args, { env, stdio: ['pipe', 'pipe', 'inherit'] });
  const lines = createInterface(child.stdout)[Symbol.asyncIterator]();

  async function call<T>(...words: readonly unknown[]): Promise<T> {
    child.stdin.write(`${JSON.stringify(words)}\n`);
    const { value, error } = JSON.parse(String((await lines.next()).value)) as { value: T; error?: string };
    if (error !== undefined) throw new Error(error);
    return value;
  }

  return {
    open: async (kind: 'Current' | 'Busy', url: string, podUid: string, prefix = ''): Promise<Taker> => ({
      podUid,
      book: await call(podUid, kind, url, podUid, prefix),
      take: (text, arrival = 'First', from = queue) =>
        call(podUid, 'take', text, from, arrival.startsWith('Again'), arrival.endsWith('Overtaken')),
      finish: (text, seconds, from = queue) => call(podUid, 'finish', text, seconds, from),
      release: (text) => call(podUid, 'release', text),
      compare: () => call(podUid, 'compare'),
    }),
    async stop(): Promise<void> {
      child.stdin.end();
      await once(child, 'exit');
    },
  };
}

/** Counts the calls whose key in Redis says that a worker holds their message. */
export async function heldCalls(client: Redis, prefix: string): Promise<number> {
  const keys = await client.keys(`${prefix}arp:call:*`);
  const states = await Promise.all(keys.map((key) => client.get(key)));
  return states.filter((state) => state?.startsWith('Held')).length;
}
