// Writes failures that the engine detected itself, such as a lost worker, to Celery's result store. The messages that
// bring errbacks to Celery workers (`core/celery/carrier.ts`) read the failure from there.
import { encodeResultMeta } from '#core/celery/results/result-meta.ts';
import type { StoredFailure } from '#core/runs/workflow/publish/message.ts';
import type { RunPorts } from './run-ports.ts';

/** Stores each failure as a FAILURE result under its task id. Idempotent. */
export async function storeFailures(
  failures: readonly StoredFailure[],
  { results, clock }: Pick<RunPorts, 'results' | 'clock'>,
): Promise<void> {
  if (failures.length === 0) return;
  const dateDone = new Date(clock.nowMs()).toISOString().replace('Z', '+00:00');
  const writes = failures.map(({ id, failure }) => {
    const traceback: unknown = JSON.parse(failure.traceback);
    const text = { traceback: typeof traceback === 'string' ? traceback : null, resultText: failure.exc };
    return { id, text: encodeResultMeta({ id, status: 'FAILURE', dateDone, ...text }), isForWorkers: true };
  });
  await results.store(writes);
}
