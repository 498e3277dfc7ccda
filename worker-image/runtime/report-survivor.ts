import { errorText } from '#core/base/error-text.ts';
import { uniqueHeader } from '#core/celery/merged-call.ts';
import type { ResultMeta } from '#core/celery/result-meta.ts';
import { decodeString } from '#core/celery/signature.ts';
import type { TaskMessage } from '#core/celery/task-message.ts';
import { encodeMergedOutcome, mergedOutcomeOf } from '#core/execution/merged-outcome.ts';
import type { EndOutcome } from '#core/execution/outcome.ts';
import type { Consumer } from '#io/brokers/broker.ts';
import type { SurvivorEnd } from '#io/brokers/key-lines/key-lines.ts';
import type { TryPorts } from './try-until-stored.ts';
import { pause } from './worker-clock.ts';

/** The result of a survivor waits so long for its report at most. */
const MOST_MS = 10_000;
const AGAIN_MS = [100, 500, 1_500];

type ReportPorts = TryPorts & { readonly consumer: Pick<Consumer, 'endSurvivor'> };

/** What to report before the result is stored. Undefined if the task is no survivor, or will run again. */
export function survivorEndOf(
  { id, headers }: TaskMessage,
  outcome: EndOutcome,
  ended: ResultMeta | undefined,
): SurvivorEnd | undefined {
  const header = decodeString(headers.get(uniqueHeader));
  if (header === undefined || ended?.status === 'RETRY') return undefined;
  const merged = mergedOutcomeOf(id, outcome, ended);
  return { header, id, outcome: merged && (() => encodeMergedOutcome(merged)) };
}

/** Never rejects. Without the report a merged call runs in the survivor's place, so no caller waits in vain. */
export async function reportSurvivor(end: SurvivorEnd, ports: ReportPorts): Promise<void> {
  const late = Promise.withResolvers<string>();
  const stop = ports.after(MOST_MS, () => late.resolve('the broker has not answered'));
  const error = await Promise.race([errorOfReport(end, ports), late.promise]);
  stop();
  if (error === undefined) return;
  ports.log.warn({ taskId: end.id, error }, 'the end of a unique task was not reported; an equal call may run again');
}

async function errorOfReport(end: SurvivorEnd, ports: ReportPorts): Promise<string | undefined> {
  for (let tries = 0; ; tries += 1) {
    try {
      await ports.consumer.endSurvivor(end);
      return undefined;
    } catch (error) {
      const waitMs = AGAIN_MS[tries];
      if (waitMs === undefined) return errorText(error);
      await pause(ports, waitMs);
    }
  }
}
