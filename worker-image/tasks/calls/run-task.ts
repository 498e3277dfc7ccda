// Calls a user's task function with its decoded arguments and context, and turns what it returns or throws into an
// outcome: success, failure, retry, ignore or reject.
import { nullText, stringifyJson } from '#core/base/json-text.ts';
import { celeryException, type CeleryException } from '#core/celery/results/exception.ts';
import { batchHeader } from '#core/celery/task-message.ts';
import { maySplitHeader } from '#core/pools/out-of-memory.ts';
import { withJournal } from '../../logs/call-output.ts';
import { backoffSeconds, defaultMaxRetries, defaultRetryDelaySeconds, shouldAutoRetry } from '../auto-retry.ts';
import { itemIn, resultsOfBatch, withoutErrors } from './batch-results.ts';
import { isError } from '../errors/is-error.ts';
import type { BatchOutcome, CallHost, CallOutcome, PrintStream, TaskRequest } from './call.ts';
import { buildContext, runWithOrigin, type TaskContext } from '../context.ts';
import { encodeValue } from '../values/encode-value.ts';
import { Ignore } from '../ignore.ts';
import { maxArgumentsOf, parametersOf } from '../values/parameters.ts';
import { bindArguments, refuseSurplus } from '../values/bind-arguments.ts';
import type { PreparedCall } from './prepare-call.ts';
import { toRaisedError } from '../errors/to-celery-exception.ts';
import type { RegisteredTask } from '../registry.ts';
import { Reject } from '../reject.ts';
import { RetryRequest } from '../retry.ts';
import { isOutOfGpuMemory, runInHalves } from './run-in-halves.ts';
import type { TaskOptions } from '../task-options.ts';
import { decodeValue } from '../values/typed-value.ts';

/**
 * Never rejects: every error becomes an outcome, even one that is thrown outside the function's promise while it runs.
 */
export async function runTask(task: RegisteredTask, call: PreparedCall, host: CallHost): Promise<CallOutcome> {
  const ended = Promise.withResolvers<unknown>();
  let hasEnded = false;
  const takeError = (error: unknown): void => {
    if (hasEnded) {
      const { id, task: name, key } = call.request;
      host.reportBackgroundError({ request: { id, task: name, key }, ...toRaisedError(error, task.module) });
    } else {
      host.abandon();
      ended.reject(error);
    }
  };
  try {
    // Built on first use, because most tasks never need it.
    let built: TaskContext | undefined;
    let logging: CallHost | undefined;
    const loggingHost = (): CallHost => (logging ??= withJournal(host, call, () => hasEnded));
    const context = (): TaskContext => (built ??= buildContext(call.request, loggingHost()));
    const takePrint =
      call.logging === undefined
        ? undefined
        : (text: string, stream?: PrintStream) => loggingHost().print?.(text, stream);
    const calls = singleCallsOf(task, call);
    const args = calls === undefined ? argumentsOf(task, call, context) : argumentsOfBatch(task, call, context);
    // The name of this function marks where the worker's own frames begin in a stack (`user-frames.ts`).
    const calledByWorker = (given: readonly unknown[]): unknown => Reflect.apply(task.call, task.holder, given);
    const at = task.options.bind === true ? 1 : 0;
    const batch = call.request.headers[maySplitHeader] === call.request.task ? args[at] : undefined;
    const splits = (error: unknown, size: number): boolean => !hasEnded && splitsBatch(error, size, loggingHost());
    const returned = runWithOrigin({ context, takeError, takePrint }, () =>
      Array.isArray(batch)
        ? runInHalves((items) => calledByWorker(args.with(at, items)), batch, splits)
        : calledByWorker(args),
    );
    Promise.resolve(returned).then(ended.resolve, ended.reject);
    const value = await ended.promise;
    if (calls !== undefined) return outcomeOfResults(value, task, calls);
    return successOutcomeOf(task.options.batchSize === undefined ? value : withoutErrors(value), call);
  } catch (error) {
    return call.others === undefined
      ? outcomeOfThrown(error, task, call.request)
      : outcomeOfThrownBatch(error, task, call);
  } finally {
    hasEnded = true;
  }
}

/** The calls whose items the function gets as a list. Undefined for a task without `batchSize`, and for a map's batch. */
function singleCallsOf({ options }: RegisteredTask, call: PreparedCall): readonly PreparedCall[] | undefined {
  const { headers, task } = call.request;
  return options.batchSize === undefined || headers[batchHeader] === task ? undefined : [call, ...(call.others ?? [])];
}

/** The calls of a batch differ only in their first argument. */
function argumentsOfBatch(task: RegisteredTask, call: PreparedCall, context: () => TaskContext): readonly unknown[] {
  const args = argumentsOf(task, call, context);
  const at = task.options.bind === true ? 1 : 0;
  const others = (call.others ?? []).map((each) => argumentsOf(task, each, context)[at]);
  return args.with(at, [itemIn(args, at, task.info.name), ...others]);
}

function outcomeOfResults(returned: unknown, task: RegisteredTask, calls: readonly PreparedCall[]): CallOutcome {
  const results = resultsOfBatch(returned, calls.length, task.info.name);
  const outcomes = calls.map((call, at) => {
    const result = results[at];
    return isError(result) ? outcomeOfThrown(result, task, call.request) : successOutcomeOf(result, call);
  });
  const [lone] = outcomes;
  return lone !== undefined && calls[0]?.others === undefined ? lone : batchOutcomeOf(outcomes, false);
}

/** A request to run again holds for the whole batch. With no retry left, it is a failure like any other. */
function outcomeOfThrownBatch(error: unknown, task: RegisteredTask, call: PreparedCall): BatchOutcome {
  const outcomes = [call, ...(call.others ?? [])].map(({ request }) => outcomeOfThrown(error, task, request));
  const [first] = outcomes;
  const isRetry = first?.kind === 'Retried' && call.request.retries < (first.maxRetries ?? Infinity);
  return batchOutcomeOf(
    outcomes,
    !((error instanceof RetryRequest && isRetry) || (error instanceof Reject && error.requeue)),
  );
}

function batchOutcomeOf(calls: readonly CallOutcome[], maySplit: boolean): BatchOutcome {
  return { kind: 'Succeeded', resultText: nullText, calls, maySplit };
}

function splitsBatch(error: unknown, items: number, host: CallHost): boolean {
  if (error instanceof RetryRequest || !isOutOfGpuMemory(error) || host.signal().aborted) return false;
  host.log('warn', 'the batch ran out of GPU memory, and runs again in halves', { items });
  return true;
}

function successOutcomeOf(value: unknown, { tensors }: PreparedCall): CallOutcome {
  try {
    return { kind: 'Succeeded', resultText: encodeValue(value, tensors) };
  } catch (error) {
    // No line of the task threw this error, so it has no traceback.
    return { kind: 'Failed', exception: celeryException('EncodeError', (error as Error).message), traceback: null };
  }
}

function outcomeOfThrown(error: unknown, task: RegisteredTask, request: TaskRequest): CallOutcome {
  if (error instanceof RetryRequest) return retryOutcomeOf(error, task);
  if (error instanceof Ignore) return { kind: 'Ignored' };
  if (!(error instanceof Reject)) return failureOutcomeOf(error, task, request);
  if (error.requeue) return { kind: 'Requeued' };
  return { kind: 'Failed', exception: celeryException('Reject', error.message, false), traceback: error.stack ?? null };
}

/** The task threw an error of its own. Its options may ask for a retry. */
function failureOutcomeOf(error: unknown, { options, module }: RegisteredTask, request: TaskRequest): CallOutcome {
  const raised = toRaisedError(error, module);
  if (!shouldAutoRetry(error, options)) return { kind: 'Failed', ...raised };
  const afterSeconds = backoffSeconds(options, request) ?? options.defaultRetryDelay ?? defaultRetryDelaySeconds;
  return { kind: 'Retried', afterSeconds, maxRetries: maxRetriesOf(options), isBare: false, ...raised };
}

function maxRetriesOf(options: Pick<TaskOptions, 'maxRetries'>): number | null {
  return options.maxRetries === undefined ? defaultMaxRetries : options.maxRetries;
}

function argumentsOf(task: RegisteredTask, prepared: PreparedCall, context: () => TaskContext): readonly unknown[] {
  const { call, options, isStub } = task;
  const { kwargsText, given } = prepared;
  const decodedArgs = positionalArgumentsOf(task, prepared);
  const args = options.bind === true ? [context(), ...decodedArgs] : decodedArgs;
  if (kwargsText === '{}') return args;
  const named = given?.named ?? (decodeValue(kwargsText) as Readonly<Record<string, unknown>>);
  if (Object.keys(named).length === 0) return args;
  return isStub === true ? [...args, named] : bindArguments(args, named, parametersOf(call, options));
}

function positionalArgumentsOf(
  { call, options, isStub, info }: RegisteredTask,
  { argsText, given }: PreparedCall,
): readonly unknown[] {
  const args = given?.args ?? (decodeValue(argsText) as unknown[]);
  if (args.length > info.arity && isStub !== true) refuseSurplus(info.name, args, maxArgumentsOf(call, options));
  return args;
}

function retryOutcomeOf(
  { options, stack }: RetryRequest,
  { options: taskOptions, module }: RegisteredTask,
): CallOutcome {
  const afterSeconds = options.countdown ?? taskOptions.defaultRetryDelay ?? defaultRetryDelaySeconds;
  const maxRetries = maxRetriesOf(options.maxRetries === undefined ? taskOptions : options);
  const bare: CeleryException = {
    type: 'Retry',
    messageText: stringifyJson([`Retry in ${afterSeconds}s`]),
    module: 'celery.exceptions',
  };
  const raised =
    options.error === undefined ? { exception: bare, traceback: stack ?? null } : toRaisedError(options.error, module);
  return { kind: 'Retried', afterSeconds, maxRetries, isBare: options.error === undefined, ...raised };
}
