// Resolves a task's arguments before its code starts: fetches the large values that they refer to, and creates async
// iterators for lists that are streamed.
import { binaryHeader } from '#core/celery/values/binary-value.ts';
import { referenceArgumentsHeader } from '#core/celery/values/large-value.ts';
import { streamHeader } from '#core/celery/values/streamed-arguments.ts';
import type { CallArguments, CallHost, TaskCall } from './call.ts';
import { TensorWriter } from '../values/tensors.ts';
import { decodeValue } from '../values/typed-value.ts';
import type { RequestValues } from '../values/value-request.ts';
import { ValueReader } from '../values/value-reader.ts';

/** A call with its resolved arguments, in the thread that runs it. */
export interface PreparedCall extends TaskCall {
  /** The decoded arguments, which replace the JSON texts. */
  readonly given?: CallArguments | undefined;
  /** Collects the bytes and typed arrays of the result, for a step with `binary`. */
  readonly tensors?: TensorWriter | undefined;
  readonly members?: readonly PreparedCall[] | undefined;
  /** Set for a map's batch: the length of the list that is its first argument. */
  readonly mapItems?: number | undefined;
}

const noValueStore: RequestValues = () =>
  Promise.resolve({ kind: 'Unavailable', message: 'no value store is available to this call' });

/** Whether the call may have references, iterators or a binary result. The messages of all these have this header. */
export function needsPreparing({ request, members }: TaskCall): boolean {
  return members?.some(needsPreparing) ?? request.headers[referenceArgumentsHeader] !== undefined;
}

/** The arguments of a call that needs no preparing. */
export function decodeArguments({ argsText, kwargsText }: TaskCall): CallArguments {
  return { args: decodeValue(argsText) as unknown[], named: decodeValue(kwargsText) as CallArguments['named'] };
}

/** Decodes the arguments as they were sent, and fetches the values that they refer to. Throws `ValueUnavailable`. */
export async function prepareCall(call: TaskCall, host: CallHost): Promise<PreparedCall & { given: CallArguments }> {
  if (call.members === undefined && needsPreparing(call)) return withValues(call, host);
  const members = call.members && (await Promise.all(call.members.map((each) => prepareCall(each, host))));
  return { ...call, members, given: decodeArguments(call) };
}

async function withValues(call: TaskCall, host: CallHost): Promise<PreparedCall & { given: CallArguments }> {
  const {
    [referenceArgumentsHeader]: marked,
    [streamHeader]: streamedPositions,
    [binaryHeader]: binary,
  } = call.request.headers;
  const reader = new ValueReader(String((marked as readonly unknown[])[0]), host.requestValues ?? noValueStore);
  const streamed = new Set<unknown>(Array.isArray(streamedPositions) ? streamedPositions : []);
  const args: unknown[][] = [];
  for (const [at, each] of (decodeValue(call.argsText) as unknown[]).entries())
    args.push(streamed.has(at) ? [await reader.streamed(each)] : await reader.list([each]));
  const named: [string, unknown][] = [];
  for (const [name, each] of Object.entries(decodeValue(call.kwargsText) as object))
    named.push([name, await (streamed.has(name) ? reader.streamed(each) : reader.resolve(each))]);
  const decodedArguments = { args: args.flat(), named: Object.fromEntries(named) };
  return { ...call, given: decodedArguments, tensors: binary === undefined ? undefined : new TensorWriter() };
}
