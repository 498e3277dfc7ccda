// Reads what the workers of Celery pools report about their apps (`app_reports/app_report.py` of the launcher).
import type { Redis } from 'ioredis';
import { chunksOf } from '#core/base/chunks.ts';
import { jsonIn, objectOf } from '#core/base/json-fields.ts';
import {
  APP_REPORT_SECONDS,
  currentFormats,
  MAX_WIRE_FORMATS,
  parseWireFormat,
  type WireFormat,
} from '#core/celery/wire-format.ts';
import type { DeclaredOptions } from '#core/runs/from-celery/app/declared-options.ts';
import { writeBounded } from '../redis/full-redis.ts';
import { BrokerKeys } from './broker-keys.ts';

export interface WorkerOptions {
  readonly nodename: string;
  readonly options: DeclaredOptions;
}

/** The text of each wire format, and the second at which a worker last reported it. */
export type StoredReports = ReadonlyMap<string, number>;

interface ReportFacts {
  /** The queues that the connection has or had, and those that its Celery pools serve. */
  readonly own: ReadonlySet<string>;
  readonly served: ReadonlySet<string>;
  /** The result of the previous call. */
  readonly before: StoredReports;
  readonly nowSeconds: number;
}

async function readReports(client: Redis, keys: BrokerKeys): Promise<StoredReports> {
  const reply = await client.zrevrange(keys.wireFormats, 0, MAX_WIRE_FORMATS - 1, 'WITHSCORES');
  return new Map(chunksOf(reply.flat(), 2).map(([text = '', score]) => [text, Number(score)]));
}

export async function readWireFormats(client: Redis, keys: BrokerKeys): Promise<readonly WireFormat[]> {
  return [...(await readReports(client, keys))].map(([text, atSeconds]) => parseWireFormat(text, atSeconds));
}

/**
 * Restores lost reports, and removes from each report the queues whose pool is gone. Its separator stays, because
 * messages may still wait in its lists. Resolves to the reports for served queues.
 */
export async function reconcileWireFormats(client: Redis, prefix: string, facts: ReportFacts): Promise<StoredReports> {
  const keys = new BrokerKeys(prefix);
  const { own, served, before, nowSeconds } = facts;
  const stored = await readReports(client, keys);
  const inUse = new Map<string, number>();
  for (const [text, atSeconds] of [...new Map([...before, ...stored])].slice(-MAX_WIRE_FORMATS)) {
    const { queues } = parseWireFormat(text, atSeconds);
    const hasWorkers = nowSeconds - atSeconds < 3 * APP_REPORT_SECONDS;
    const remaining = queues.filter((queue) => hasWorkers || served.has(queue) || !own.has(queue));
    const wanted =
      remaining.length === queues.length ? text : JSON.stringify({ ...objectOf(jsonIn(text)), queues: remaining });
    if (!stored.has(wanted)) await writeBounded(client, [['ZADD', keys.wireFormats, 'GT', atSeconds, wanted]]);
    if (wanted !== text) await client.zrem(keys.wireFormats, text);
    if (remaining.some((queue) => served.has(queue))) inUse.set(wanted, atSeconds);
  }
  return inUse;
}

/** Whether the app of a pool refuses JSON. Its workers outside pools log each of the operator's commands as an error. */
export async function refusesJson(client: Redis, keys: BrokerKeys): Promise<boolean> {
  const formats = currentFormats(await readWireFormats(client, keys).catch(() => []));
  return [...formats.values()].flat().some(({ acceptsJson }) => !acceptsJson);
}

/** The task options of one worker of each app. `apps` has the app of each worker, by nodename. */
export async function readReportedOptions(
  client: Redis,
  keys: BrokerKeys,
  apps: ReadonlyMap<string, string>,
): Promise<readonly WorkerOptions[]> {
  const nodenames = [...apps.keys()];
  const digests = nodenames.length === 0 ? [] : await client.mget(nodenames.map((name) => keys.reportedTasks + name));
  const reporters = nodenames.map((nodename, at) => ({ nodename, digest: digests[at] })).filter(({ digest }) => digest);
  const found: WorkerOptions[] = [];
  for (const { nodename, digest } of new Map(reporters.map((each) => [apps.get(each.nodename), each])).values()) {
    const options = objectOf(jsonIn((await client.get(`${keys.reportedTasks}${digest}`)) ?? undefined));
    if (options !== undefined) found.push({ nodename, options: options as DeclaredOptions });
  }
  return found;
}
