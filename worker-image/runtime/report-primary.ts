// Deduplication (`unique`): reports the outcome of a primary (the one that runs among equal calls) to the broker, so
// that the duplicates that wait for it get the same outcome.
import { errorText } from '#core/base/error-text.ts';
import { uniqueHeader } from '#core/celery/headers/merged-call.ts';
import { decodeResultMeta, type ResultMeta } from '#core/celery/results/result-meta.ts';
import { awaitingCallsOf, type AwaitingCall } from '#core/celery/headers/running-primary.ts';
import { decodeString } from '#core/celery/signature.ts';
import type { TaskMessage } from '#core/celery/task-message.ts';
import { isTemporaryRefusal } from '#core/connection/temporary-refusals.ts';
import {
  encodeMergedOutcome,
  mergedFailureOf,
  mergedOutcomeOf,
  type MergedOutcome,
} from '#core/tasks/execution/merged-outcome.ts';
import type { EndOutcome } from '#core/tasks/execution/outcome.ts';
import { tryUntilStored, type RetryPorts } from './try-until-stored.ts';
import { pause } from './worker-clock.ts';
import type { WorkerPorts } from './worker-ports.ts';

/** The longest time for which the report may delay the primary's own result, unless Redis replies "try again later". */
const REPORT_TIMEOUT_MS = 10_000;
const RETRY_DELAYS_MS = [100, 500, 1_500];

type ReportPorts = Pick<WorkerPorts, 'consumer' | 'results'> & RetryPorts;

/** A finished task for which a deduplicated call waits. `ended` comes from `settle`. */
export interface FinishedPrimary {
  readonly message: TaskMessage;
  readonly outcome: EndOutcome;
  readonly ended: ResultMeta | undefined;
}

/**
 * Reports the end of each deduplicated call that ends with this task. Never rejects. Without the report a duplicate
 * runs in place of the primary, so no caller waits in vain.
 */
export async function reportPrimaryEnd(primary: FinishedPrimary, ports: ReportPorts): Promise<void> {
  const status = primary.ended?.status;
  if (status === 'RETRY') return;
  for (const call of awaitingCallsOf(primary.message)) {
    if (call.role === 'Last' || (call.role === 'Step' ? status !== 'SUCCESS' : status === 'REVOKED'))
      await report(call, () => outcomeFor(call, primary, ports), ports);
  }
}

/** Reports the end of the deduplicated calls whose replacement contains the chord of this member. Never rejects. */
export async function reportFailedChord(member: TaskMessage, failure: ResultMeta, ports: ReportPorts): Promise<void> {
  const calls = awaitingCallsOf(member);
  for (const call of calls.slice(0, calls.findLastIndex(({ role }) => role === 'Member') + 1))
    await report(call, () => Promise.resolve(mergedFailureOf(call.id, failure)), ports);
}

type MakeOutcome = () => Promise<MergedOutcome | undefined>;

async function report(call: AwaitingCall, makeOutcome: MakeOutcome, ports: ReportPorts): Promise<void> {
  const error = await tryUntilStored(ports, () => {
    const timeout = Promise.withResolvers<string>();
    const stop = ports.after(REPORT_TIMEOUT_MS, () => timeout.resolve('the broker did not respond'));
    return Promise.race([errorOfReport(call, makeOutcome, ports), timeout.promise]).finally(stop);
  });
  if (error === undefined) return;
  ports.log.warn(
    { taskId: call.id, error },
    'the outcome of a deduplicated (unique) task could not be reported to the broker; a duplicate call may run ' +
      'again',
  );
}

async function errorOfReport(
  { header, id, role }: AwaitingCall,
  makeOutcome: MakeOutcome,
  ports: ReportPorts,
): Promise<string | undefined> {
  for (let tries = 0; ; tries += 1) {
    try {
      const merged = await makeOutcome();
      const outcome = merged && (() => encodeMergedOutcome(merged));
      const isUnshared = merged?.isUnshared === true;
      const isMember = role === 'Member';
      await ports.consumer.endPrimary({ header, id, outcome, isUnshared, isMember });
      return undefined;
    } catch (error) {
      if (isTemporaryRefusal(error)) throw error;
      const waitMs = RETRY_DELAYS_MS[tries];
      if (waitMs === undefined) return errorText(error);
      await pause(ports, waitMs);
    }
  }
}

async function outcomeFor(
  call: AwaitingCall,
  { message, outcome, ended }: FinishedPrimary,
  ports: ReportPorts,
): Promise<MergedOutcome | undefined> {
  // An equal call would only send the same replacement again.
  const isReplacement = call.header !== decodeString(message.headers.get(uniqueHeader));
  if (isReplacement && outcome.kind === 'NotRegistered' && ended !== undefined) return mergedFailureOf(call.id, ended);
  return mergedOutcomeOf(
    call.id,
    outcome.kind === 'Ignored' ? await withCustomState(message.id, ports) : outcome,
    ended,
  );
}

/** A task that sets a state and then raises `Ignore` wants its callers to see that state. */
async function withCustomState(id: string, { results }: ReportPorts): Promise<EndOutcome> {
  const [text] = await results.read([id]);
  const stored = decodeResultMeta(text ?? '');
  if (!stored.ok || ['STARTED', 'RETRY'].includes(stored.value.status)) return { kind: 'Ignored' };
  return { kind: 'Ignored', state: { status: stored.value.status, resultText: stored.value.resultText } };
}
