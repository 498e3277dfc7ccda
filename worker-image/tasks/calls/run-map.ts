// Implements Celery's built-in tasks `celery.map` and `celery.starmap` for TypeScript tasks.
import { arrayOf } from '#core/base/json-span.ts';
import { stringifyJson, type JsonText } from '#core/base/json-text.ts';
import { celeryException } from '#core/celery/results/exception.ts';
import { decodeMapCall, mapTask, starmapTask } from '#core/celery/map-call.ts';
import type { CallHost, CallOutcome } from './call.ts';
import type { PreparedCall } from './prepare-call.ts';
import { toRaisedError } from '../errors/to-celery-exception.ts';
import type { Registry } from '../registry.ts';
import { runTask } from './run-task.ts';
import { isHardStop } from '../errors/stop-error.ts';
import { decodeValue } from '../values/typed-value.ts';

/**
 * How often a map yields to the event loop between two items, so that other work runs and a request to stop can arrive.
 */
const YIELD_INTERVAL_MS = 10;

export function isMap(task: string): boolean {
  return task === mapTask || task === starmapTask;
}

/**
 * Calls a task for each item, one after the other. The first item that does not succeed decides the outcome of the
 * whole map. Each call sees the request of the map, with the name of the task.
 */
export async function runMap(registry: Registry, call: PreparedCall, host: CallHost): Promise<CallOutcome> {
  const decoded = decodeMapCall(call.kwargsText);
  if (!decoded.ok) return typeError(decoded.error.message);
  const { call: each, items } = decoded.value;
  const task = registry.get(each.task);
  if (task === undefined) {
    return { kind: 'Failed', exception: celeryException('NotRegistered', each.task), traceback: null };
  }
  const request = { ...call.request, task: each.task };
  const results: JsonText[] = [];
  let yieldedAtMs = performance.now();
  for (const item of valuesOf(call, items)) {
    const args = call.request.task === mapTask ? [item] : item;
    if (!Array.isArray(args)) return typeError('an item of celery.starmap is not a list of arguments');
    const outcome = await runTask(task, { ...call, request, given: { args, named: {} } }, host);
    if (outcome.kind !== 'Succeeded') return outcome;
    results.push(outcome.resultText);
    if (performance.now() - yieldedAtMs < YIELD_INTERVAL_MS) continue;
    await new Promise((resolve) => setImmediate(resolve));
    const signal = host.signal();
    if (signal.aborted && isHardStop(signal.reason))
      return { kind: 'Failed', ...toRaisedError(signal.reason, 'arpeggio') };
    yieldedAtMs = performance.now();
  }
  return { kind: 'Succeeded', resultText: arrayOf(results) };
}

function* valuesOf({ given }: PreparedCall, items: readonly JsonText[]): Generator {
  if (given === undefined) for (const item of items) yield decodeValue(item);
  else yield* given.named['it'] as readonly unknown[];
}

function typeError(message: string): CallOutcome {
  const exception = { type: 'TypeError', messageText: stringifyJson([message]), module: 'builtins' };
  return { kind: 'Failed', exception, traceback: null };
}
