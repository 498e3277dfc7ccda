import { errorText } from '#core/base/error-text.ts';
import { uniqueHeader } from '#core/celery/merged-call.ts';
import { decodeResultMeta, type ResultMeta } from '#core/celery/result-meta.ts';
import { decodeString } from '#core/celery/signature.ts';
import type { TaskMessage } from '#core/celery/task-message.ts';
import { encodeMergedOutcome, mergedOutcomeOf } from '#core/execution/merged-outcome.ts';
import type { EndOutcome } from '#core/execution/outcome.ts';
import type { SurvivorEnd } from '#io/brokers/key-lines/key-lines.ts';
import { pause } from './worker-clock.ts';
import type { WorkerPorts } from './worker-ports.ts';

/** The result of a survivor waits so long for its report at most. */
const MOST_MS = 10_000;
const AGAIN_MS = [100, 500, 1_500];

type ReportPorts = Pick<WorkerPorts, 'consumer' | 'results' | 'log' | 'after'>;

/** A task whose message has `uniqueHeader`. `ended` comes from `settle`. */
export interface Survivor {
  readonly message: TaskMessage;
  readonly outcome: EndOutcome;
  readonly ended: ResultMeta | undefined;
}

/**
 * Reports the end of a survivor, unless it will run again. Never rejects. Without the report a merged call runs in the
 * survivor's place, so no caller waits in vain.
 */
export async function reportSurvivor(survivor: Survivor, ports: ReportPorts): Promise<void> {
  if (survivor.ended?.status === 'RETRY') return;
  const late = Promise.withResolvers<string>();
  const stop = ports.after(MOST_MS, () => late.resolve('the broker has not answered'));
  const error = await Promise.race([errorOfReport(survivor, ports), late.promise]);
  stop();
  if (error === undefined) return;
  ports.log.warn(
    { taskId: survivor.message.id, error },
    'the end of a unique task was not reported; an equal call may run again',
  );
}

async function errorOfReport(survivor: Survivor, ports: ReportPorts): Promise<string | undefined> {
  for (let tries = 0; ; tries += 1) {
    try {
      await ports.consumer.endSurvivor(await endOf(survivor, ports));
      return undefined;
    } catch (error) {
      const waitMs = AGAIN_MS[tries];
      if (waitMs === undefined) return errorText(error);
      await pause(ports, waitMs);
    }
  }
}

async function endOf({ message: { id, headers }, outcome, ended }: Survivor, ports: ReportPorts): Promise<SurvivorEnd> {
  const merged = mergedOutcomeOf(id, outcome.kind === 'Ignored' ? await withOwnState(id, ports) : outcome, ended);
  const header = decodeString(headers.get(uniqueHeader)) ?? '';
  return {
    header,
    id,
    outcome: merged && (() => encodeMergedOutcome(merged)),
    isUnshared: merged?.isUnshared === true,
  };
}

/** A task that sets a state and then raises `Ignore` wants its callers to see that state. */
async function withOwnState(id: string, { results }: ReportPorts): Promise<EndOutcome> {
  const [text] = await results.read([id]);
  const stored = decodeResultMeta(text ?? '');
  if (!stored.ok || ['STARTED', 'RETRY'].includes(stored.value.status)) return { kind: 'Ignored' };
  return { kind: 'Ignored', state: { status: stored.value.status, resultText: stored.value.resultText } };
}
