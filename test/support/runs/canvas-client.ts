// Acts as a Celery client in integration tests: pushes canvases to a canvas queue in Redis, and reads back their
// results and the state of their CanvasRuns.
import { randomUUID } from 'node:crypto';
import { expect } from 'vitest';
import { stringifyJson } from '#core/base/json-text.ts';
import { controlExchange, encodeControlRequest, revokeRequest } from '#core/celery/control/control-message.ts';
import { encodeTaskMessage } from '#core/celery/encode-task-message.ts';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import type { DirectRule } from '#core/runs/worker-driven/direct-rule.ts';
import { slotBytes, slotStateAt, type SlotState } from '#core/runs/workflow/state/slots.ts';
import { redisHistoryStore } from '#io/history/redis/redis-history.ts';
import { RedisCanvasRunStore } from '#io/canvas-runs/redis/redis-canvas-run-store.ts';
import { RedisResultStore } from '#io/results/redis/redis-result-store.ts';
import { readSlots } from '#io/runs/redis/read-slots.ts';
import { CombinedCanvasRunReader } from '#data-api/contents/canvas-run-reader.ts';
import { until } from '../../../tools/cluster/kube-api.ts';
import type { TestConnection } from '../connection.ts';
import { objectPath } from '../kubernetes/conditions.ts';
import { brokerKeysOf, brokerOf, resultKeysOf, resultsOf } from '../redis/clients.ts';
import type { LabOnRedis } from '../workflow-lab.ts';

/** Who drives a run: its workers (`small`), or the engine (`usual`). */
export const runKinds = ['small', 'usual'] as const;
export type RunKind = (typeof runKinds)[number];

export const call = (task: string, gate: string, options = {}) => ({ task, args: [gate], options });
export const chain = (...tasks: object[]) => ({ task: 'celery.chain', subtask_type: 'chain', kwargs: { tasks } });
export const nameOf = (id: string): string => `canvas-${id}`;

/**
 * Encodes the message that submits a canvas. For the kind `usual` it sets `maxParallel`, which rules out a
 * worker-driven run, to a value too high to delay any task.
 */
export function messageOf(canvas: object, queue: string, id: string, kind: RunKind = 'small'): string {
  const kwargs = kind === 'small' ? {} : { maxParallel: 1_000 };
  const texts = { argsText: stringifyJson([canvas]), kwargsText: stringifyJson(kwargs) };
  return encodeTaskMessage({ id, task: 'arpeggio.run', ...texts, queue, deliveryTag: `tag of ${id}` });
}

export type CanvasTestClient = Awaited<ReturnType<typeof canvasClientIn>>;

interface SendOptions {
  readonly queue?: string;
  readonly id?: string;
  readonly kind?: RunKind;
}

/**
 * Returns helpers that send canvases, by default to the canvas queue `patient`, and observe them as a client and the
 * data API do.
 */
export async function canvasClientIn(
  { cluster: { api } }: { readonly cluster: Pick<LabOnRedis['cluster'], 'api'> },
  namespace: string,
  connection: TestConnection,
) {
  const { metadata } = (await api.expect('GET', `/api/v1/namespaces/${namespace}`)) as Workflow;
  const brokerKeys = brokerKeysOf(connection);
  const resultKeys = resultKeysOf(connection);
  const location = { ...resultsOf(connection), namespaceUid: metadata.uid };
  const stored = new RedisCanvasRunStore({ ...location, connection: 'arpeggio' });
  const results = new RedisResultStore({ ...location, openSubscriber: () => location.client });
  const readerOptions = { ref: { namespace, name: 'arpeggio' }, queues: [], servesHighestFirst: false };
  const store = new CombinedCanvasRunReader({ ...readerOptions, store: stored, results });
  const resultOf = async (id: string): Promise<{ status?: string; result?: unknown }> =>
    JSON.parse((await resultKeys.get(`celery-task-meta-${id}`)) ?? '{}') as object;
  const kindOf = async (id: string): Promise<RunKind | undefined> => {
    const run = await store.read(nameOf(id));
    return run && (run.objectless.isSmall === true ? 'small' : 'usual');
  };
  /**
   * The current states in Redis of a run's tasks that have left `Waiting`. Pass `knownUid` for a run that has been
   * promoted to a Workflow.
   */
  const tasksOf = async (id: string, knownUid?: string): Promise<readonly SlotState[]> => {
    const run = await store.read(nameOf(id));
    const uid = knownUid ?? run?.metadata.uid ?? '';
    const { slots = new Uint8Array() } =
      (run && (await store.readState(run))) ?? (await readSlots({ ...location, uid })) ?? {};
    const states = Array.from({ length: slots.length / slotBytes }, (_, at) => slotStateAt(slots, at));
    return states.filter((state) => state !== 'Waiting');
  };
  /** Whether workers have driven the run to its success, and the operator has audited it. */
  const hasEndedSmall = async (id: string): Promise<boolean> =>
    (await stored.records.read([nameOf(id)]))[0]?.owner === 'Finished';
  /**
   * Switches a pool to the operator's default image, and returns whether it supports worker-driven runs yet. The pools
   * of the fixture start with a placeholder image, which does not.
   */
  const isDriven = async (pool: string): Promise<boolean> => {
    const patch = [objectPath('WorkerPool', namespace, pool), { spec: { image: null } }] as const;
    const { metadata, status } = (await api.call('PATCH', ...patch, 'application/merge-patch+json')).body as WorkerPool;
    return status?.continuesCanvases === true && status.observedGeneration === metadata.generation;
  };
  /**
   * Whether the operator has published a direct-sending rule for the queue. That proves that it has seen the pool's new
   * status, which it may see later than the test.
   */
  const hasRuleFor = async (queue: string): Promise<boolean> => {
    const rules = await Promise.all(
      (await brokerKeys.keys('*arp:traffic:direct:*')).map((key) => brokerKeys.hget(key, 'rule')),
    );
    return rules
      .flatMap((text) => (text === null ? [] : (JSON.parse(text) as DirectRule)))
      .some(({ queues, onlyOverQuota }) => onlyOverQuota !== true && queue in queues);
  };
  /** Enables worker-driven runs for these pools. Each must serve a queue that has the pool's name. */
  const letWorkersDrive = async (...pools: string[]): Promise<void> => {
    for (const pool of pools) await until(`workers of ${pool} drive canvases`, 90_000, () => isDriven(pool));
    for (const pool of pools) await until(`clients may send to ${pool} directly`, 90_000, () => hasRuleFor(pool));
  };
  const workflows = `/apis/arpeggio.dev/v1alpha1/namespaces/${namespace}/workflows`;
  return {
    brokerKeys,
    resultKeys,
    store,
    stored,
    resultOf,
    kindOf,
    tasksOf,
    hasEndedSmall,
    letWorkersDrive,
    past: () => redisHistoryStore(location).pageAfter(undefined, 1_000),
    send: async (canvas: object, { queue = 'patient', id = randomUUID(), kind }: SendOptions = {}): Promise<string> => {
      await brokerKeys.lpush(queue, messageOf(canvas, queue, id, kind));
      return id;
    },
    /** Broadcasts a revoke on a Redis broker, as `app.control.revoke` does. */
    revoke: (id: string) => {
      const { client, prefix, db } = brokerOf(connection);
      return client.publish(`${prefix}/${db}.${controlExchange}`, encodeControlRequest(revokeRequest([id]), 'tag'));
    },
    /** Empties both databases at once. */
    flush: () => location.client.multi().select(brokerOf(connection).db).flushdb().select(location.db).flushdb().exec(),
    untilEnd: (id: string, status: string) => expect.poll(() => resultOf(id)).toMatchObject({ status }),
    objects: async () => ((await api.expect('GET', workflows)) as { items: Workflow[] }).items,
  };
}
