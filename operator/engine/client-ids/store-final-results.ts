// Writes final results (SUCCESS, FAILURE or REVOKED) under the task ids that Celery clients chose, in batches, and asks
// worker pools to copy them to an app's own result backend.
import { isoOf } from '#core/base/iso-date.ts';
import { limits } from '#core/base/limits.ts';
import { encodeCopyRequest, type CopyRequest } from '#core/celery/results/copy-request.ts';
import { resultTtlSeconds, type ResultExpiry } from '#core/celery/results/result-expiry.ts';
import { encodeResultMeta, mayHaveEnded } from '#core/celery/results/result-meta.ts';
import { decodeString } from '#core/celery/signature.ts';
import type { Failure } from '#core/runs/workflow/state/failure.ts';
import type { ResultStore } from '#io/results/result-store.ts';
import { batchByBytes } from '../memory/batch-by-bytes.ts';
import type { RunBroker, RunPorts } from '../ports/run-ports.ts';

/** How many results go into one call of the store, and into one request to a pool. */
export const finalResultBatchSize = 500;

export interface Unsuccessful {
  readonly status: 'FAILURE' | 'REVOKED';
  readonly failure: Failure;
}

/** A final result to store under a client id. */
export interface ClientIdResult {
  readonly id: string;
  readonly text: string;
  /** Whether it replaces an existing FAILURE or REVOKED. A SUCCESS is never replaced. */
  readonly replaces: boolean;
  readonly expiry: ResultExpiry | undefined;
}

/**
 * Splits batches further, so that the results that are read for one batch fit into memory. `readFor` returns the id of
 * such a result.
 */
export async function* batchesThatFit<T>(
  parts: readonly (readonly T[])[],
  readFor: (each: T) => string | undefined,
  results: Pick<ResultStore, 'preview'>,
): AsyncGenerator<readonly T[], void> {
  for (const part of parts) {
    const ids = part.flatMap((each) => readFor(each) ?? []);
    const glances = ids.length > 1 ? await results.preview(ids) : [];
    yield* batchByBytes(part, (each) => glances[ids.indexOf(readFor(each) ?? '')]?.bytes ?? 0, limits.fetchedBytes);
  }
}

/** Stores final results, and notifies waiting clients. `isWanted` is evaluated just before the write. */
export async function storeFinalResults(
  ends: readonly ClientIdResult[],
  results: Pick<ResultStore, 'preview' | 'store'>,
  isWanted: (end: ClientIdResult, index: number) => boolean = () => true,
): Promise<void> {
  const existing = ends.every(({ replaces }) => replaces) ? [] : await results.preview(ends.map(({ id }) => id));
  const wanted = ends.filter((end, index) => {
    const head = existing[index]?.head;
    return (end.replaces || head === undefined || !mayHaveEnded(head)) && isWanted(end, index);
  });
  await results.store(
    wanted.map(({ id, text, expiry }) => ({
      id,
      text,
      expiresSeconds: resultTtlSeconds(text, expiry),
      isForWorkers: true,
    })),
  );
}

/** Asks a pool to copy these results into its app's own result store, which the operator cannot reach. */
export async function requestCopies(
  ids: readonly string[],
  { broker: connection, queue, replyTo }: { readonly broker: string } & Pick<CopyRequest, 'queue' | 'replyTo'>,
  { broker, newTag }: Pick<RunPorts, 'newTag'> & { readonly broker: Pick<RunBroker, 'publish'> },
): Promise<void> {
  const destination = { broker: connection, queue, isForCelery: true };
  await broker.publish([{ destination, message: encodeCopyRequest({ id: newTag(), queue, ids, replyTo }) }]);
}

export function failureText(id: string, { status, failure }: Unsuccessful, nowMs: number): string {
  const traceback = decodeString(failure.traceback) ?? null;
  return encodeResultMeta({ id, status, resultText: failure.exc, traceback, dateDone: isoOf(nowMs) });
}
