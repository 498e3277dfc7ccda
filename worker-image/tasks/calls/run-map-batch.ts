// Runs a map's batch, which is one call with a list of items. If it runs out of GPU memory, it runs again in halves.
import { arrayOf, elements } from '#core/base/json-span.ts';
import type { JsonText } from '#core/base/json-text.ts';
import { streamHeader } from '#core/celery/values/streamed-arguments.ts';
import { gpuOutOfMemory, maySplitHeader } from '#core/pools/out-of-memory.ts';
import { isError } from '../errors/is-error.ts';
import type { RegisteredTask } from '../registry.ts';
import { RetryRequest } from '../retry.ts';
import { copyOf } from '../values/copy-value.ts';
import { isList } from '../values/value-reader.ts';
import { BatchMismatch, resultsOfMapBatch } from './batch-results.ts';
import type { CallArguments, CallHost, CallOutcome } from './call.ts';
import { decodeArguments, prepareCall, type PreparedCall } from './prepare-call.ts';
import { callFunction, outcomeOfThrown, successOutcomeOf } from './run-task.ts';
import { Splitter } from './splitter.ts';

/** Never rejects. All parts share the time limits of the call. */
export async function runMapBatch(task: RegisteredTask, call: PreparedCall, host: CallHost): Promise<CallOutcome> {
  const { headers, task: name } = call.request;
  // A stream can be read only once, and after an uncaught error the function may still run.
  let maySplit = headers[maySplitHeader] === name && headers[streamHeader] === undefined;
  const abandon = (): void => {
    maySplit = false;
    host.abandon();
  };
  const run = async (given: CallArguments): Promise<unknown> => {
    const count = countOf(given);
    const returned = await callFunction(task, { ...call, given, mapItems: count ?? 1 }, { ...host, abandon });
    return task.options.batchSize === undefined ? returned : resultsOfMapBatch(returned, count);
  };
  const splits = (error: unknown, items: number): boolean => {
    if (!maySplit || items < 2 || !isOutOfGpuMemory(error) || host.signal().aborted) return false;
    host.log('warn', 'the batch ran out of GPU memory, and runs again in halves', { items });
    return true;
  };
  try {
    return await runInParts(call, host, { run, splits });
  } catch (error) {
    return outcomeOfThrown(error, task, call.request);
  }
}

interface PartRunner {
  readonly run: (given: CallArguments) => Promise<unknown>;
  readonly splits: (error: unknown, items: number) => boolean;
}

async function runInParts(call: PreparedCall, host: CallHost, { run, splits }: PartRunner): Promise<CallOutcome> {
  const whole = call.given ?? decodeArguments(call);
  const splitter = new Splitter(positionsIn(whole));
  const results: (readonly JsonText[])[] = [];
  // The function may change its arguments. They are read again after a failure, which spares other batches a copy.
  let sent: CallArguments | undefined;
  for (const part of splitter) {
    let returned;
    try {
      returned = await run(sent === undefined ? whole : copyOfPart(sent, part));
    } catch (error) {
      if (!splits(error, part.length)) throw error;
      splitter.halve(part);
      sent ??= (await prepareCall(call, host)).given;
      continue;
    }
    if (sent === undefined) return successOutcomeOf(returned, call);
    // Encoded now, because the next part may write to the same array.
    const outcome = successOutcomeOf(isList(returned) ? [...returned] : returned, call);
    if (outcome.kind !== 'Succeeded') return outcome;
    results.push(resultsOfPart(outcome.resultText, part.length));
  }
  return { kind: 'Succeeded', resultText: arrayOf(results.flat()) };
}

/** Undefined for a stream. */
function countOf({ args: [items] }: CallArguments): number | undefined {
  return Array.isArray(items) ? items.length : undefined;
}

function positionsIn(given: CallArguments): readonly number[] {
  return Array.from({ length: countOf(given) ?? 0 }, (_, at) => at);
}

function copyOfPart({ args: [items, ...further], named }: CallArguments, part: readonly number[]): CallArguments {
  return copyOf({ args: [part.map((at) => (items as unknown[])[at]), ...further], named }) as CallArguments;
}

/** The operator checks only the total, which could be right although results belong to other items. */
function resultsOfPart(text: JsonText, count: number): readonly JsonText[] {
  const results = elements(text);
  if (results?.length === count) return results;
  throw new BatchMismatch(`for ${count} items of a split batch, the task did not return a list of ${count} results`);
}

function isOutOfGpuMemory(error: unknown): boolean {
  const seen = new Set<unknown>();
  for (let each = error; isError(each) && !(each instanceof RetryRequest) && !seen.has(each); each = each.cause) {
    if (gpuOutOfMemory.test(each.message)) return true;
    seen.add(each);
  }
  return false;
}
