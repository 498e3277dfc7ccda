// Parses the flat arrays that `read-depths.lua` returns into in-flight counts and worker leases. Workers of any version
// write leases, so each field is validated, and an unreadable lease is skipped.
import { defined } from '#core/base/defined.ts';
import { parseGpuReport } from '#core/pools/gpu-report.ts';
import { parseDownServer } from '#core/pools/server-checks.ts';
import { refusalReport } from '#core/tasks/execution/refused-write.ts';
import type { StartupReport } from '#core/tasks/execution/startup-report.ts';
import { maxBatchSize } from '#core/pools/scaling/batch-size.ts';
import type { InFlightCount, WorkerLease } from '../../broker-depths.ts';
import { parseTag } from '../../delivery-tag.ts';
import { replacementReportSchema } from '#core/resources/worker-pool/replaced-processes.ts';

/** A script's reply in which each record is several consecutive values. */
export type FlatReply = readonly (string | number)[];

/** Counts the messages of TypeScript workers by their tags (`delivery-tag.ts`), which differ only in the last part. */
export function countInFlight(tags: readonly string[]): InFlightCount[] {
  return [...Map.groupBy(tags, (tag) => tag.slice(0, tag.lastIndexOf(':')))].flatMap(([head, { length: count }]) => {
    const tag = parseTag(`${head}:0`);
    return tag === undefined ? [] : [{ podUid: tag.podUid, incarnation: tag.n, queue: tag.queue, count }];
  });
}

export function tuplesOf<T>(flat: readonly T[], size: number): (readonly T[])[] {
  return Array.from({ length: Math.floor(flat.length / size) }, (_, i) => flat.slice(i * size, (i + 1) * size));
}

export function parseLeases(flat: readonly string[]): WorkerLease[] {
  return tuplesOf(flat, 2).flatMap(([podUid = '', text = '']) => {
    const lease = parseLease(text);
    return lease === undefined ? [] : [{ podUid, ...lease }];
  });
}

function parseLease(text: string): Omit<WorkerLease, 'podUid'> | undefined {
  try {
    const { slots, busy, room, isResting, early, concerns, ...more } = JSON.parse(text) as Readonly<
      Record<string, unknown>
    >;
    if (typeof slots !== 'number' || typeof busy !== 'number') return undefined;
    return {
      slots,
      busy,
      ...(typeof room === 'number' ? { room } : {}),
      ...(typeof isResting === 'boolean' ? { isResting } : {}),
      ...(Array.isArray(early) && early.length > 0 ? { early: early.map(String) } : {}),
      ...(isListOfTexts(concerns) ? { concerns } : {}),
      ...flagsOf(more),
      ...doneOf(more),
      ...startupOf(more),
      ...refusalOf(more),
      ...clockOf(more),
      ...('replaced' in more ? defined({ replaced: replacementReportSchema.safeParse(more['replaced']).data }) : {}),
      ...defined({ gpu: parseGpuReport(more['gpu']), command: more['command'] }),
      ...defined({ downServer: parseDownServer(more['downServer']) }),
    };
  } catch {
    return undefined;
  }
}

function flagsOf(lease: Readonly<Record<string, unknown>>): Partial<WorkerLease> {
  return {
    ...(lease['isLoading'] === true ? { isLoading: true } : {}),
    ...(lease['isolatesSuspect'] === true ? { isolatesSuspect: true } : {}),
    ...(lease['keepsResultBackend'] === true ? { keepsResultBackend: true } : {}),
    ...(lease['lacksBroker'] === true ? { lacksBroker: true } : {}),
    ...(lease['lacksResults'] === true ? { lacksResults: true } : {}),
  };
}

function startupOf({ loadingSinceMs, loadingSlots, startupError }: Readonly<Record<string, unknown>>): StartupReport {
  const isTime = typeof loadingSinceMs === 'number' && loadingSinceMs > 0 && loadingSinceMs < Date.UTC(9999);
  return {
    ...(isTime ? { loadingSinceMs } : {}),
    ...(Number.isInteger(loadingSlots) ? { loadingSlots: Math.max(0, Number(loadingSlots)) } : {}),
    ...(typeof startupError === 'string' ? { startupError } : {}),
  };
}

function refusalOf({ refusedWrite }: Readonly<Record<string, unknown>>): Pick<WorkerLease, 'refusedWrite'> {
  return typeof refusedWrite === 'string' ? { refusedWrite: refusedWrite.slice(0, refusalReport.characters) } : {};
}

function clockOf({ clockOffsetMs }: Readonly<Record<string, unknown>>): Pick<WorkerLease, 'clockOffsetSeconds'> {
  return Number.isSafeInteger(clockOffsetMs) ? { clockOffsetSeconds: Math.round(Number(clockOffsetMs) / 1_000) } : {};
}

function doneOf(lease: Readonly<Record<string, unknown>>): Pick<WorkerLease, 'done'> {
  const { ended, workedMs, running, sharedMs, batchSizes } = lease;
  if (typeof ended !== 'number' || typeof workedMs !== 'number' || typeof running !== 'number') return {};
  const sizes = Object.values(batchSizes ?? {}).filter(
    (size): size is number => Number.isSafeInteger(size) && size > 0,
  );
  const batches = {
    sharedMs: typeof sharedMs === 'number' ? sharedMs : undefined,
    batchSize: sizes.length === 0 ? undefined : Math.min(maxBatchSize, ...sizes),
  };
  return { done: { ended, workedMs, running, ...defined(batches) } };
}

function isListOfTexts(value: unknown): value is Readonly<Record<string, readonly string[]>> {
  if (typeof value !== 'object' || value === null) return false;
  return Object.values(value).every((each) => Array.isArray(each) && each.every((text) => typeof text === 'string'));
}
