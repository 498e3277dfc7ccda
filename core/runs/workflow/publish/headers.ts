// Builds the headers of a step's task message: those of the Celery client, Arpeggio's own, and the trace context.
import { stringifyJson, type JsonText } from '#core/base/json-text.ts';
import { sentMessageOf, type Plan, type TaskStep } from '#core/runs/canvas/plan.ts';
import { headerFields, mergeClientHeaders, type HeaderFields } from '#core/celery/headers/client-headers.ts';
import { arraysHeader, type Arrays } from '#core/celery/values/inline-value.ts';
import { joinHeader, type Join } from '#core/celery/values/join-header.ts';
import { cacheFolderOf, valuesAboveHeader, valuesInHeader } from '#core/celery/values/large-value.ts';
import { batchHeader, keyHeader, maxDeathsHeader, nameWorkerHeader, onLostHeader } from '#core/celery/task-message.ts';
import { maySplitHeader } from '#core/pools/out-of-memory.ts';
import type { TraceHeaders } from '#core/reports/telemetry/trace.ts';
import { escalatesAfterDeath } from '../decide/retry-policy.ts';
import type { StepMember } from '../state/expanded-map.ts';
import type { Slot } from '../state/slots.ts';

interface Attempt {
  readonly slot: Pick<Slot, 'attempt' | 'lost'>;
  readonly valuesAbove: number | undefined;
  readonly arrays: Arrays | undefined;
  readonly join: Join | undefined;
  readonly trace: TraceHeaders | undefined;
  /** Further headers of Arpeggio. */
  readonly more: Iterable<readonly [string, JsonText]>;
}

/**
 * Some settings of the task's `retry` policy go into the headers. The code that requeues a dead worker's messages needs
 * them, and it sees only the message.
 */
export function headersOf(
  { uid, plan }: { readonly uid: string; readonly plan: Plan },
  { step, member }: { readonly step: TaskStep; readonly member: number },
  { slot: { attempt, lost }, valuesAbove, arrays, join, trace, more }: Attempt,
): HeaderFields {
  const { index, retry, cache, binary } = step;
  const headers = new Map([...more, [keyHeader, stringifyJson(`${uid}/${index}/${member}`)]]);
  if (retry?.onLost === 'Fail') headers.set(onLostHeader, stringifyJson('Fail'));
  if (escalatesAfterDeath(retry, { attempt, retries: attempt - lost })) headers.set(maxDeathsHeader, stringifyJson(1));
  setBatchHeaders(headers, step);
  setValueStoreHeaders(headers, { valuesAbove, arrays, join, binary }, cache && cacheFolderOf(uid, index, member));
  if (cache !== undefined) headers.set(nameWorkerHeader, stringifyJson(true));
  if (trace !== undefined) addTrace(headers, trace);
  if ((plan.sent ?? plan.caller) === undefined) return { headers };
  return headerFields(clientHeadersOf(plan, { step: index, member }), headers);
}

function setBatchHeaders(headers: Map<string, JsonText>, { task, batch, immutable, retry }: TaskStep): void {
  if (batch === undefined || immutable) return;
  headers.set(batchHeader, stringifyJson(task));
  // `onLost: Fail` forbids a second run, and `escalateTo` asks for a larger GPU instead of a smaller batch.
  if (retry?.onLost !== 'Fail' && retry?.escalateTo === undefined) headers.set(maySplitHeader, stringifyJson(task));
}

/** Sets the headers that say which results go to the value store, and into which folder if not that of the run. */
function setValueStoreHeaders(
  headers: Map<string, JsonText>,
  {
    valuesAbove,
    arrays,
    join,
    binary,
  }: Pick<Attempt, 'valuesAbove' | 'arrays' | 'join'> & { readonly binary: true | undefined },
  folder: string | undefined,
): void {
  if (valuesAbove !== undefined) headers.set(valuesAboveHeader, stringifyJson(valuesAbove));
  if (join !== undefined) headers.set(joinHeader, stringifyJson({ ...join }));
  if (arrays !== undefined) headers.set(arraysHeader, stringifyJson({ ...arrays }));
  const mayStore = (valuesAbove ?? join ?? binary) !== undefined || arrays?.mayStore === true;
  if (mayStore && folder !== undefined) headers.set(valuesInHeader, stringifyJson(folder));
}

function addTrace(headers: Map<string, JsonText>, trace: TraceHeaders): void {
  for (const [name, text] of Object.entries(trace)) headers.set(name, stringifyJson(text));
}

/** Returns the headers that a Celery client set for one member of a step, including those of the whole canvas. */
export function clientHeadersOf(plan: Plan, at: StepMember): ReadonlyMap<string, JsonText> {
  return mergeClientHeaders((plan.sent ?? plan.caller)?.headers, sentMessageOf(plan, at)?.headers);
}
