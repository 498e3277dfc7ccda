import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import type { Redis } from 'ioredis';
import { BrokerKeys } from '#io/brokers/broker-keys.ts';
import { workerTagPrefix } from '#io/brokers/delivery-tag.ts';
import { attemptKey } from '#io/brokers/message-text.ts';
import { callOf } from '#io/brokers/rabbitmq/in-flight/call-identity.ts';
import {
  InFlightRecorder,
  type TaggedMessage,
  type Verdict,
} from '#io/brokers/rabbitmq/in-flight/in-flight-recorder.ts';
import { REPOSITORY } from '../../../tools/cluster/folders.ts';
import { unpackProgram } from '../../released/program-archive.ts';
import { boundToParent } from '../../../tools/cluster/command.ts';
import { celeryPython } from '../../support/celery/celery.ts';

const RELEASED = '776d909e';
/** 0.8.0 */
const WITHOUT_QUEUE_MARKS = 'ddd68182';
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
}

export interface CurrentTaker extends Taker {
  /** RabbitMQ is told to forget the message of a task that still runs. */
  release(text: string): Promise<void>;
  /** Enters what the book lacks. */
  compare(): Promise<void>;
}

export async function typeScriptTaker(client: Redis, podUid: string): Promise<CurrentTaker> {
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

/** Calls the scripts in the bundle of the released worker, as that does. */
export function releasedTypeScriptTakers(): (client: Redis, podUid: string) => Promise<Taker> {
  const program = unpackProgram(RELEASED, 'worker');
  const bundle = readFileSync(program.main, 'utf8');
  program.remove();
  const scriptOf = (name: string): string =>
    new RegExp(`${name}=redisScript\\(\`([^\`]*)\``)
      .exec(bundle)![1]!
      .replace('${trafficFunctions}', readFileSync(join(REPOSITORY, 'io/brokers/queue-rules.lua'), 'utf8'))
      .replace('noteStarts(', 'recordStarts(')
      .replaceAll('${RETRIED_SECONDS}', '3600');
  const verdicts = ['Run', 'Withdrawn', 'Copy', 'Ended', 'Shut'] as const;
  const [enter, recordEndsWithoutProof] = [scriptOf('enterAll'), scriptOf('noteAllRetried')];
  return (client, podUid) => {
    const tagOf = (text: string): string => `${workerTagPrefix(`${podUid}.1`)}${queue}:${attemptKey(text)}`;
    const names = ['unacked', 'unacked_index', 'arp:attempts', 'arp:marked', 'arp:traffic', 'arp:retried', 'arp:rest:'];
    return Promise.resolve({
      podUid,
      book: keys.unacked,
      async take(text, arrival = 'First') {
        const args = [tagOf(text), attemptKey(text)!, '', '', `[${text}, "", "${queue}"]`, queue, arrival];
        const [verdict] = (await client.eval(enter, names.length, ...names, ...args)) as [number];
        return verdicts[verdict]!;
      },
      async finish(text, seconds) {
        if (seconds > 0) await client.eval(recordEndsWithoutProof, 1, 'arp:retried', attemptKey(text)!);
        await client.hdel(keys.unacked, tagOf(text));
      },
    });
  };
}

/** One Python process, in which any number of workers use the launcher's code. */
export async function startLauncher() {
  const files = [
    join(import.meta.dirname, 'launcher.py'),
    join(REPOSITORY, 'test/released', RELEASED, 'features/launcher.txt'),
    join(REPOSITORY, 'test/released', WITHOUT_QUEUE_MARKS, 'features/config-maps.json'),
  ];
  const [program, ...args] = boundToParent([await celeryPython({}), ...files]);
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
    open: async (
      kind: 'Current' | 'Busy' | 'Released' | 'WithoutQueueMarks',
      url: string,
      podUid: string,
      prefix = '',
    ): Promise<CurrentTaker> => ({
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
