import type { CanvasBroker, WaitingMessage } from '#io/brokers/canvas-broker.ts';
import { MemoryObjectlessStore } from '#io/objectless/memory/memory-objectless-store.ts';
import type { ObjectlessStore } from '#io/objectless/objectless-store.ts';
import type { TermPorts } from '#operator/term-ports.ts';
import type { Actor } from '../kernel/actor.ts';
import type { Link } from '../kernel/link.ts';
import { canvasQueue } from '../queues.ts';
import type { FakeRedis } from '../servers/fake-redis.ts';
import type { RedisData } from '../servers/redis-data.ts';

/** The queue for canvases over a connection. No client revokes, and no worker declares a route. */
export function linkedCanvases(redis: FakeRedis, link: Link): CanvasBroker {
  const waiting = (text: string): WaitingMessage => {
    const remove = ({ canvases }: RedisData): void => {
      if (canvases.includes(text)) canvases.splice(canvases.indexOf(text), 1);
    };
    return {
      text,
      remove: () => link.call('remove canvas', () => redis.change(remove)),
      bury: ({ message }) => Promise.reject(new Error(`a canvas counts as unreadable: ${message}`)),
    };
  };
  return {
    oldest: (_queue, most) => link.call('read canvases', () => redis.data.canvases.slice(0, most).map(waiting)),
    withdraw: () => Promise.resolve(new Set()),
    hearRevokes: () => Promise.resolve(),
    revokedBefore: () => Promise.resolve(),
    declaredTasks: () => Promise.resolve({ options: {}, silent: 0 }),
    close: () => undefined,
  };
}

const methods = Object.getOwnPropertyNames(MemoryObjectlessStore.prototype).filter((name) => name !== 'constructor');
const changing: ReadonlySet<string> = new Set(['write', 'writeSmall', 'trim', 'ask', 'removeApart']);

/** Sees the changes of the runs without an object where they are made. */
export interface ObjectlessWitness {
  /** Called before a change. What it returns is called afterwards. */
  watch(client: string, method: string, argument: unknown): () => void;
}

/** The store of runs without an object over a connection. Every method of the product's port goes through. */
export function linkedObjectless(
  redis: FakeRedis,
  link: Link,
  { client, witness }: { readonly client: Actor; readonly witness: ObjectlessWitness | undefined },
): ObjectlessStore {
  const linked = methods.map((method) => {
    const call = (...args: unknown[]): Promise<unknown> => {
      const operate = ({ objectless }: RedisData): unknown =>
        (objectless as unknown as Record<string, (...args: unknown[]) => unknown>)[method]!(...args);
      const change = (): unknown => {
        const judge = witness?.watch(client.name, method, args[0]);
        const answer = redis.change(operate);
        judge?.();
        return answer;
      };
      return changing.has(method)
        ? link.call(`${method} objectless`, change)
        : link.call('read objectless', () => operate(redis.data));
    };
    return [method, call] as const;
  });
  return Object.fromEntries(linked) as unknown as ObjectlessStore;
}

/** Reads the depth of the queue for canvases, and of no other. */
export function canvasDepths(redis: FakeRedis, link: Link): Pick<TermPorts, 'readDepths' | 'pollEveryMs'> {
  const read = () => ({ waiting: new Map([[canvasQueue, redis.data.canvases.length]]), held: new Map(), leases: [] });
  return { pollEveryMs: 250, readDepths: () => link.call('read depths', read) };
}
