import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import type { Broker, Delivery } from '#io/brokers/broker.ts';
import { REPOSITORY } from '../../tools/cluster/folders.ts';
import { boundToParent } from '../../tools/cluster/command.ts';
import { celeryPython } from '../support/celery/celery.ts';
import type { Taker } from './broker/suspects-suite.ts';

interface Claimed {
  readonly taken: readonly Delivery[];
  readonly facts: {
    readonly rests?: true;
    readonly withdrawn?: readonly number[];
    readonly suspects?: readonly { readonly at: number; readonly death: string; readonly atOnce: number }[];
  };
}

export type ClosingTaker = Taker & { readonly book: string; close(): Promise<void> | void };

type LauncherTaker = ClosingTaker & {
  /** One request for both. `unconfirmed` are the tags that the next report of the worker would remove. */
  endAndClaim(tags: readonly string[], most: number): Promise<Claimed & { readonly unconfirmed: readonly string[] }>;
};

/** One Python process, in which any number of workers take messages with the launcher's code. */
export async function startLauncherTakers() {
  const [program, ...args] = boundToParent([await celeryPython({}), join(import.meta.dirname, 'launcher-taker.py')]);
  const env = { ...process.env, PYTHONPATH: join(REPOSITORY, 'python'), PYTHONDONTWRITEBYTECODE: '1' };
  const child = spawn(program, args, { env, stdio: ['pipe', 'pipe', 'inherit'] });
  const lines = createInterface(child.stdout)[Symbol.asyncIterator]();
  let workers = 0;

  async function call<T>(worker: number, what: string, ...values: readonly unknown[]): Promise<T> {
    child.stdin.write(`${JSON.stringify({ worker, do: what, with: values })}\n`);
    const { value, error } = JSON.parse(String((await lines.next()).value)) as { value: T; error?: string };
    if (error !== undefined) throw new Error(error);
    return value;
  }

  async function open(url: string, broker: Broker, podUid: string, queues: readonly string[]): Promise<LauncherTaker> {
    const worker = (workers += 1);
    const taker: LauncherTaker & { isCordoned: boolean } = {
      ...(await call<{ incarnation: string; book: string }>(worker, 'open', url, podUid, queues)),
      isCordoned: false,
      async claim(most, atWork = 0) {
        const { taken, facts } = await call<Claimed>(worker, 'claim', most, atWork);
        taker.isCordoned = facts.rests === true;
        return taken.map(({ tag, queue, text }, index) => {
          const suspect = facts.suspects?.find(({ at }) => at === index);
          const isWithdrawn = facts.withdrawn?.includes(index) === true;
          const suspicion = suspect && { suspicion: { death: suspect.death, atOnce: suspect.atOnce } };
          return { tag, queue, text, ...suspicion, ...(isWithdrawn && { isWithdrawn }) };
        });
      },
      async settle(batch) {
        await broker.publish(batch.flatMap(({ publications }) => publications));
        const tags = batch.map(({ tag }) => tag);
        await call(worker, 'end', tags);
      },
      async requeue(deliveries) {
        const tags = deliveries.map(({ tag }) => tag);
        await call(worker, 'hand_back', tags);
      },
      endAndClaim: (tags, most) => call(worker, 'end_and_claim', tags, most),
      close: () => call(worker, 'close'),
    };
    return taker;
  }

  async function stop(): Promise<void> {
    child.stdin.end();
    await once(child, 'exit');
  }

  return { open, stop };
}
