// Plays the Celery workers of simulated pods, for the benchmark row `fleet`. It writes to Redis what the launcher does
// and the operator reads: leases, in-flight records and confirmations of cordons.
import { setTimeout as sleep } from 'node:timers/promises';
import type { Redis } from 'ioredis';
import { poolLabel } from '#core/resources/worker-pool/worker-labels.ts';
import type { KubeClient } from '#io/kube/client.ts';
import { Reflector } from '#io/kube/reflector.ts';
import { resources } from '#io/kube/resource.ts';
import type { Pod } from '#operator/observed/observed-objects.ts';
import { trimPod } from '#operator/observed/trim-pod.ts';
import { warningLog } from './progress.ts';

export const SLOTS_PER_POD = 2;
const TASK_MS = 30_000;
const REPORT_INTERVAL_MS = 2_000;
const TICK_MS = 100;
/** A longer script would block Redis, which real workers do not. */
const REPORTS_PER_CALL = 25;

/** One script reports for many workers, because a command for each would cost the benchmark more than the operator. */
const reportLua = `
local now = redis.call('TIME')[1]
for _, worker in ipairs(cjson.decode(ARGV[1])) do
  local messages, index = 'unacked:' .. worker.name, 'unacked_index:' .. worker.name
  if worker.tags then redis.call('DEL', messages, index) end
  for _, tag in ipairs(worker.tags or {}) do
    local message = {body = string.rep('A', 900), headers = {id = tag}, properties = {delivery_tag = tag}}
    redis.call('HSET', messages, tag, cjson.encode({message, '', worker.lease.pool}))
    redis.call('ZADD', index, now, tag)
  end
  worker.lease.isResting = redis.call('EXISTS', 'arp:rest:' .. worker.uid) == 1
  redis.call('SET', 'arp:w:' .. worker.uid .. '.1', cjson.encode(worker.lease), 'EX', 10)
  redis.call('ZADD', index, now, 'arp:reported')
  if redis.call('SETNX', 'arp:i:' .. worker.uid, 1) == 1 then
    redis.call('HSET', 'arp:books', worker.name, cjson.encode({queues = worker.lease.queues}))
  end
end`;

interface Worker {
  readonly uid: string;
  /** The name of its in-flight record. */
  readonly name: string;
  /** Also the name of its queue. */
  readonly pool: string;
  reportedAtMs: number;
  /** When its current tasks began. Undefined while it is idle. */
  busySinceMs: number | undefined;
  ended: number;
}

export class SimulatedFleet {
  /** While true, every slot runs one task after the other. */
  hasWork = false;
  readonly pods: Reflector<Pod>;
  readonly #redis: Redis;
  readonly #workers = new Map<string, Worker>();

  constructor(client: KubeClient, redis: Redis, namespace: string) {
    const scope = { resource: resources.pods };
    this.#redis = redis;
    this.pods = new Reflector<Pod>({ client, scope, namespaces: [namespace], log: warningLog, refine: trimPod });
    this.pods.subscribe(({ key, object }) => {
      if (object?.status?.phase !== 'Running' || object.metadata.deletionTimestamp !== undefined) this.#end(key);
      else if (!this.#workers.has(key)) this.#workers.set(key, workerIn(object));
    });
  }

  /** Runs until the signal aborts. */
  async run(signal: AbortSignal): Promise<void> {
    await Promise.all([this.pods.run(signal), this.#keepReporting(signal)]);
  }

  #end(key: string): void {
    const worker = this.#workers.get(key);
    if (worker === undefined) return;
    this.#workers.delete(key);
    const { uid, name } = worker;
    void this.#redis.del(`arp:w:${uid}.1`, `unacked:${name}`, `unacked_index:${name}`);
    void this.#redis.hdel('arp:books', name);
  }

  async #keepReporting(signal: AbortSignal): Promise<void> {
    while (!signal.aborted) {
      const nowMs = performance.now();
      const due = [...this.#workers.values()].filter((each) => nowMs - each.reportedAtMs >= REPORT_INTERVAL_MS);
      due.sort((one, other) => one.reportedAtMs - other.reportedAtMs);
      const reports = due.slice(0, REPORTS_PER_CALL).map((worker) => advance(worker, this.hasWork, nowMs));
      if (reports.length > 0) await this.#redis.eval(reportLua, 0, JSON.stringify(reports));
      if (reports.length === due.length) await sleep(TICK_MS);
    }
  }
}

function workerIn({ metadata: { uid = '', namespace = '', labels } }: Pod): Worker {
  const pool = labels?.[poolLabel] ?? '';
  const name = `:${namespace}:${pool}:${uid}.1`;
  return { uid, name, pool, reportedAtMs: -REPORT_INTERVAL_MS, busySinceMs: undefined, ended: 0 };
}

/** Ends and begins the tasks of a worker, and returns its report. That has `tags` if the tasks have changed. */
function advance(worker: Worker, hasWork: boolean, nowMs: number): object {
  const { uid, name, pool, busySinceMs } = worker;
  const isChanged = busySinceMs === undefined ? hasWork : !hasWork || nowMs - busySinceMs >= TASK_MS;
  if (isChanged && busySinceMs !== undefined) worker.ended += SLOTS_PER_POD;
  if (isChanged) worker.busySinceMs = hasWork ? nowMs : undefined;
  worker.reportedAtMs = nowMs;
  const { ended } = worker;
  const running = hasWork ? SLOTS_PER_POD : 0;
  const workedMs = Math.round(ended * TASK_MS + running * (nowMs - (worker.busySinceMs ?? nowMs)));
  const lease = { pool, queues: [pool], slots: SLOTS_PER_POD, busy: 0, concerns: {}, ended, running, workedMs };
  const tags = isChanged ? Array.from({ length: running }, () => crypto.randomUUID()) : undefined;
  return { uid, name, lease, tags };
}
