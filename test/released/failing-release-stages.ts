/** Gives pools a failing release, for the recordings `format-10` and `format-11`. Only 0.10.0 holds its calls. */
import { until } from '../../tools/cluster/kube-api.ts';
import { callRedis } from '../support/redis/call.ts';
import type { WorkerProcess } from '../support/worker-process.ts';
import { booksOf, type ConnectionLab } from './connection-lab.ts';
import { namespace } from './connections.ts';
import { untilKey, untilStatusHas } from './format-3-stages.ts';
import { createPool, serveImage } from './format-9-stages.ts';

const patience = 120_000;
export const maxKept = 8;

/**
 * Each pool has a TaskQueue and a gate of its name. With a verdict, its dead letters have reached `maxKept`. Without one,
 * its failed calls still wait to become dead letters.
 */
export const heldPools = [
  { pool: 'full-redis', connection: 'redis', hasVerdict: true },
  { pool: 'full-rabbit', connection: 'rabbit', hasVerdict: true },
  { pool: 'pending-redis', connection: 'redis', hasVerdict: false },
  { pool: 'pending-rabbit', connection: 'rabbit', hasVerdict: false },
] as const;

export type HeldPool = (typeof heldPools)[number];

/** The ids of the calls that the release `shop:2` has failed or held. */
export function callIdsOf({ pool }: HeldPool): readonly string[] {
  return Array.from({ length: 32 }, (_, at) => `${pool}-${at}`);
}

/** Sends calls of a task that fails until the test opens this gate. */
export async function sendFickle(
  lab: ConnectionLab,
  { pool, connection }: HeldPool,
  gate: string,
  ids: readonly string[],
): Promise<void> {
  const send = `app.send_task('fickle', ['${gate}'], queue='${pool}', task_id=id)`;
  await lab.client(connection, `for id in ${JSON.stringify(ids)}: ${send}`);
}

/** The task has worked with `shop:1`. Returns the worker of `shop:2`, which has had no call yet. */
export async function startFailingRelease(lab: ConnectionLab, held: HeldPool): Promise<WorkerProcess> {
  const { pool, connection } = held;
  const gate = `${pool}-before`;
  await createPool(lab, pool, {}, { connection, deadLetters: { maxKept } });
  lab.open(gate);
  const working = await serveImage(lab, pool, 'shop:1', { connection });
  const ids = Array.from({ length: 20 }, (_, at) => `${gate}-${at}`);
  await sendFickle(lab, held, gate, ids);
  await lab.untilCalled(gate, ids.length);
  await untilStatusHas(lab, 'WorkerPool', pool, /"workingSince"/);
  await working.stop('SIGTERM');
  await lab.change('WorkerPool', pool, { image: 'shop:2' });
  const failing = await serveImage(lab, pool, 'shop:2', { connection });
  await untilStatusHas(lab, 'WorkerPool', pool, /"previous"/);
  await untilKey(lab, connection, `*arp:failing:${namespace}:${pool}*`);
  return failing;
}

/** Sends the calls of `callIdsOf`, and waits until each has failed or is held. */
export async function holdCalls(lab: ConnectionLab, held: HeldPool): Promise<void> {
  const { pool, connection, hasVerdict } = held;
  const ids = callIdsOf(held);
  const prefix = connection === 'rabbit' ? booksOf(lab) : '';
  const count = async (command: string, key: string): Promise<number> =>
    Number(await callRedis(lab.connections[connection].results, command, `${prefix}arp:${key}:${pool}`));
  const first = hasVerdict ? ids.slice(0, maxKept) : [];
  if (hasVerdict) {
    await sendFickle(lab, held, pool, first);
    await until(`${pool} has its dead letters`, patience, async () => (await count('LLEN', 'dead')) === maxKept);
  }
  await sendFickle(lab, held, pool, ids.slice(first.length));
  await until(`${pool} holds calls`, patience, async () => {
    const scheduled = await count('ZCARD', 'eta:due');
    return scheduled > 0 && scheduled + lab.calls(pool).length === ids.length;
  });
}
