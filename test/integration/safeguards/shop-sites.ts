// Two installations of `shop.py`, each with a small Redis of its own: one on Arpeggio, and one on native Celery.
import { randomUUID } from 'node:crypto';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { V1Pod } from '@kubernetes/client-node';
import { expect, vi } from 'vitest';
import { stringifyJson } from '#core/base/json-text.ts';
import { emptyEmbed } from '#core/celery/embed.ts';
import { encodeTaskMessage } from '#core/celery/encode-task-message.ts';
import type { KubeApi } from '../../../tools/cluster/kube-api.ts';
import { startCeleryWorker, type CeleryWorker } from '../../support/celery/celery.ts';
import { objectPath, readObject, untilCondition } from '../../support/kubernetes/conditions.ts';
import { openTestNamespace } from '../../support/kubernetes/namespace.ts';
import { startLaunched, type LaunchedCelery } from '../../support/launched-celery.ts';
import { brokerKeysOf, brokerOf } from '../../support/redis/clients.ts';
import { startRedis } from '../../support/redis.ts';
import { chain, messageOf } from '../../support/runs/canvas-client.ts';

export const redisBytes = 32 * 1024 * 1024;
const app = join(import.meta.dirname, 'shop.py');

export interface Call {
  readonly tenant: string;
  readonly document: string;
}

export interface SiteOptions {
  readonly workers: number;
  readonly concurrency: number;
  /** Whether each call is a chain of `ingest` and `confirm`. */
  readonly sendsChains?: boolean;
  /** The `expires` of each call that is no chain. */
  readonly expiresSeconds?: number;
  readonly queueSpec?: object;
}

export type Site = Awaited<ReturnType<typeof openNativeSite>>;
export type ArpeggioSite = Awaited<ReturnType<typeof openArpeggioSite>>;

export function until<Value>(check: () => Value | Promise<Value>): Promise<Value> {
  return vi.waitFor(check, { timeout: 200_000, interval: 200 });
}

const signatureOf = (task: string, args: unknown[]) => ({
  task,
  args,
  kwargs: {},
  options: { task_id: randomUUID(), queue: 'shop' },
  subtask_type: null,
  immutable: true,
});

function taskMessageOf(queue: string, args: [string, ...string[]], options: SiteOptions): string {
  const { sendsChains: isChain = false, expiresSeconds: seconds } = options;
  const expires = seconds === undefined ? null : new Date(Date.now() + seconds * 1000).toISOString();
  const id = randomUUID();
  const embed = { ...emptyEmbed, chain: isChain ? [stringifyJson(signatureOf('confirm', [args[0]]))] : [] };
  const texts = { argsText: stringifyJson(args), kwargsText: stringifyJson({}) };
  return encodeTaskMessage({
    ...texts,
    id,
    task: 'ingest',
    embed,
    expires,
    queue,
    deliveryTag: id,
    ignoreResult: true,
  });
}

/** As the kernel kills a container: with all its processes, and without a warning. */
async function killAll(workers: readonly CeleryWorker[]): Promise<void> {
  for (const { pid } of workers) process.kill(-pid, 'SIGKILL');
  await Promise.all(workers.map((each) => each.stop(0)));
}

async function openShop() {
  const redis = await startRedis({ settings: ['--maxmemory', String(redisBytes)] });
  const connection = redis.connection();
  const folder = mkdtempSync(join(tmpdir(), 'arpeggio-shop-'));
  writeFileSync(join(folder, 'ledger'), '');
  return {
    connection,
    env: { SHOP_FOLDER: folder },
    set: (fault: 'outage' | 'gate', isOn: boolean): void =>
      isOn ? writeFileSync(join(folder, fault), '') : rmSync(join(folder, fault), { force: true }),
    /** The calls for which the app has recorded one of these events. */
    recorded: (...events: string[]): string[] =>
      readFileSync(join(folder, 'ledger'), 'utf8')
        .split('\n')
        .map((line) => line.split(' '))
        .flatMap(([event = '', call = '']) => (events.includes(event) ? call : [])),
    /** Resolves to false if Redis is full. */
    push: async (queue: string, text: string): Promise<boolean> => {
      try {
        return (await brokerKeysOf(connection).lpush(queue, text)) > 0;
      } catch (error) {
        if (String(error).includes('OOM')) return false;
        throw error;
      }
    },
    usedBytes: async () => Number(/used_memory:(\d+)/.exec(await brokerOf(connection).client.info('memory'))?.[1]),
    close: async (): Promise<void> => {
      await Promise.all([brokerOf(connection).client.quit(), brokerKeysOf(connection).quit()]);
      await redis.stop();
      rmSync(folder, { recursive: true });
    },
  };
}

export async function openNativeSite(options: SiteOptions) {
  const { workers: count, concurrency } = options;
  const shop = await openShop();
  const { connection, env } = shop;
  let workers: CeleryWorker[] = [];
  const killWorkers = () => killAll(workers.splice(0));
  return {
    ...shop,
    startWorkers: async (): Promise<void> => {
      const start = () => startCeleryWorker({ app, connection, env, concurrency, queues: ['shop'] });
      workers = await Promise.all(Array.from({ length: count }, start));
    },
    killWorkers,
    send: (id: string, { tenant, document }: Call) =>
      shop.push('shop', taskMessageOf('shop', [id, tenant, document], options)),
  };
}

/** Each simulated pod of the pool gets a real worker. */
export async function openArpeggioSite(api: KubeApi, namespace: string, options: SiteOptions) {
  const { workers: replicas, concurrency, sendsChains = false, queueSpec } = options;
  const shop = await openShop();
  const { connection } = shop;
  const space = await openTestNamespace(api, namespace, connection);
  await space.create('TaskQueue', 'shop', { ...queueSpec });
  if (sendsChains) await space.create('TaskQueue', 'canvases', { canvases: { workflowAfter: '10s' } });
  const celery = { runtime: 'Celery', celery: { app: 'shop' } };
  await space.create('WorkerPool', 'shop', { queues: ['shop'], image: 'shop:1', replicas, concurrency, ...celery });
  await untilCondition(api, { kind: 'TaskQueue', namespace, name: 'shop', reason: 'Ready' });
  const pods = async () =>
    ((await api.expect('GET', `/api/v1/namespaces/${namespace}/pods`)) as { items: V1Pod[] }).items;
  const uids = async () => (await pods()).map(({ metadata }) => metadata?.uid ?? '');
  const patch = async (kind: 'WorkerPool' | 'TaskQueue', spec: object): Promise<void> => {
    const reply = await api.call(
      'PATCH',
      objectPath(kind, namespace, 'shop'),
      { spec },
      'application/merge-patch+json',
    );
    expect(reply.status).toBe(200);
  };
  let queue = 'shop';
  let workers: LaunchedCelery[] = [];
  const killWorkers = () => killAll(workers.splice(0));
  const startWorkers = async (): Promise<void> => {
    await until(async () => expect((await pods()).filter(({ spec }) => spec?.nodeName)).toHaveLength(replicas));
    const start = ({ metadata }: V1Pod) => {
      const { name = '', uid = '' } = metadata!;
      const env = { ...shop.env, ARPEGGIO_POOL: 'shop', ARPEGGIO_POD_NAMESPACE: namespace, ARPEGGIO_POD_NAME: name };
      return startLaunched({ app, connection, env, concurrency, podUid: uid, queues: [queue] });
    };
    workers = await Promise.all((await pods()).map(start));
  };
  return {
    ...shop,
    space,
    uids,
    patch,
    startWorkers,
    killWorkers,
    workers: () => workers,
    statusOf: async (kind: 'WorkerPool' | 'TaskQueue') => (await readObject(api, kind, namespace, 'shop')).status,
    workflows: async () =>
      ((await api.expect('GET', objectPath('Workflow', namespace, '').slice(0, -1))) as { items: object[] }).items,
    /** Makes a change that replaces the pods, and starts their workers. */
    rollOut: async (kind: 'WorkerPool' | 'TaskQueue', spec: { queueName?: string } & Record<string, unknown>) => {
      const [before, ...others] = await uids();
      await killWorkers();
      await patch(kind, spec);
      queue = spec.queueName ?? queue;
      await until(async () => expect((await uids()).map((uid) => [before, ...others].includes(uid))).toEqual([false]));
      await startWorkers();
    },
    send: (id: string, { tenant, document }: Call): Promise<boolean> => {
      if (!sendsChains) return shop.push(queue, taskMessageOf(queue, [id, tenant, document], options));
      const canvas = chain(signatureOf('ingest', [id, tenant, document]), signatureOf('confirm', [id]));
      return shop.push('canvases', messageOf(canvas, 'canvases', randomUUID()));
    },
  };
}
