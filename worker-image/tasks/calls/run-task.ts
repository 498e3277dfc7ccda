// Calls a user's task function with its decoded arguments and context, and turns what it returns or throws into an
// outcome: success, failure, retry, ignore or reject.
import { nullText, stringifyJson } from '#core/base/json-text.ts';
import { celeryException, type CeleryException } from '#core/celery/results/exception.ts';
import { withJournal } from '../../logs/call-output.ts';
import { backoffSeconds, defaultMaxRetries, defaultRetryDelaySeconds, shouldAutoRetry } from '../auto-retry.ts';
import { itemIn, resultsOfBatch } from './batch-results.ts';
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
import type { TaskOptions } from '../task-options.ts';
import { decodeValue } from '../values/typed-value.ts';

/** Never rejects: every error becomes an outcome. */
export async function runTask(task: RegisteredTask, call: PreparedCall, host: CallHost): Promise<CallOutcome> {
  try {
    const value = await callFunction(task, call, host);
    return task.options.batchSize === undefined ? successOutcomeOf(value, call) : outcomeOfResults(value, task, call);
  } catch (error) {
    return outcomeOfThrown(error, task, call.request);
  }
}

/** Resolves to what the function returns. Also rejects with an error that is thrown outside its promise while it runs. */
export async function callFunction(task: RegisteredTask, call: PreparedCall, host: CallHost): Promise<unknown> {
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
    const context = (): TaskContext => (built ??= buildContext(call.request, requestsOfItems(call), loggingHost()));
    const takePrint =
      call.logging === undefined
        ? undefined
        : (text: string, stream?: PrintStream) => loggingHost().print?.(text, stream);
    const hasSingleCalls = task.options.batchSize !== undefined && call.mapItems === undefined;
    const args = (hasSingleCalls ? argumentsOfBatch : argumentsOf)(task, call, context);
    // The name of this function marks where the worker's own frames begin in a stack (`user-frames.ts`).
    const calledByWorker = (): unknown => Reflect.apply(task.call, task.holder, args);
    const returned = runWithOrigin({ context, takeError, takePrint }, calledByWorker);
    Promise.resolve(returned).then(ended.resolve, ended.reject);
    return await ended.promise;
  } finally {
    hasEnded = true;
  }
}

function requestsOfItems({ request, members, mapItems = 1 }: PreparedCall): readonly TaskRequest[] {
  return members?.map((each) => each.request) ?? Array.from({ length: mapItems }, () => request);
}

/** The calls of a batch differ only in their first argument. */
function argumentsOfBatch(task: RegisteredTask, call: PreparedCall, context: () => TaskContext): readonly unknown[] {
  const at = task.options.bind === true ? 1 : 0;
  const all = (call.members ?? [call]).map((each) => argumentsOf(task, each, context));
  const items = all.map((args) => itemIn(args, at, task.info.name));
  return all[0]?.with(at, items) ?? [];
}

function outcomeOfResults(returned: unknown, task: RegisteredTask, call: PreparedCall): CallOutcome {
  const results = resultsOfBatch(returned, call.members?.length ?? 1, task.info.name);
  const outcomeOf = (each: PreparedCall, at: number): CallOutcome =>
    isError(results[at]) ? outcomeOfThrown(results[at], task, each.request) : successOutcomeOf(results[at], each);
  if (call.members === undefined) return outcomeOf(call, 0);
  const batch: BatchOutcome = { kind: 'Succeeded', resultText: nullText, calls: call.members.map(outcomeOf) };
  return batch;
}

export function successOutcomeOf(value: unknown, { tensors }: PreparedCall): CallOutcome {
  try {
    return { kind: 'Succeeded', resultText: encodeValue(value, tensors) };
  } catch (error) {
    // No line of the task threw this error, so it has no traceback.
    return { kind: 'Failed', exception: celeryException('EncodeError', (error as Error).message), traceback: null };
  }
}

export function outcomeOfThrown(error: unknown, task: RegisteredTask, request: TaskRequest): CallOutcome {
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
