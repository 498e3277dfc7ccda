// Executes one call in the thread or process that has the user's code: fetches any large values in its arguments, looks
// the task up in the registry, and runs it.
import { batchHeader } from '#core/celery/task-message.ts';
import { isBatchOutcome, type BatchOutcome, type CallHost, type CallOutcome, type TaskCall } from './call.ts';
import { needsPreparing, prepareCall, type PreparedCall } from './prepare-call.ts';
import { toRaisedError } from '../errors/to-celery-exception.ts';
import { isMap, runMap } from './run-map.ts';
import { runMapBatch } from './run-map-batch.ts';
import { runTask } from './run-task.ts';
import type { Registry } from '../registry.ts';

/** Runs the task that a message calls, or Celery's map over a task. Never rejects. */
export function runCall(registry: Registry, call: TaskCall, host: CallHost): Promise<CallOutcome> {
  return needsPreparing(call) ? runWithValues(registry, call, host) : runPrepared(registry, call, host);
}

function runPrepared(registry: Registry, call: PreparedCall, host: CallHost): Promise<CallOutcome> {
  if (isMap(call.request.task)) return runMap(registry, call, host);
  const task = registry.get(call.request.task);
  if (task === undefined) return Promise.resolve({ kind: 'NotRegistered' });
  return (call.request.headers[batchHeader] === call.request.task ? runMapBatch : runTask)(task, call, host);
}

async function runWithValues(registry: Registry, call: TaskCall, host: CallHost): Promise<CallOutcome> {
  let prepared;
  try {
    prepared = await prepareCall(call, host);
  } catch (error) {
    return { kind: 'Failed', exception: toRaisedError(error, 'arpeggio').exception, traceback: null };
  }
  const signal = host.signal();
  // The task was revoked while its values were fetched, or its message belongs to another worker by now.
  if (signal.aborted) return { kind: 'Failed', ...toRaisedError(signal.reason, 'arpeggio') };
  host.hasValues?.(prepared.given);
  const outcome = await runPrepared(registry, prepared, host);
  if (!isBatchOutcome(outcome)) return withBinary(outcome, prepared);
  const calls = outcome.calls.map((each, at) => withBinary(each, prepared.members?.[at]));
  const batch: BatchOutcome = { ...outcome, calls };
  return batch;
}

function withBinary(outcome: CallOutcome, prepared: PreparedCall | undefined): CallOutcome {
  if (outcome.kind !== 'Succeeded') return outcome;
  const binary = prepared?.tensors?.resultOf(outcome.resultText);
  return binary === undefined ? outcome : { ...outcome, binary };
}
