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
  readonly others?: readonly PreparedCall[] | undefined;
}

const noValueStore: RequestValues = () =>
  Promise.resolve({ kind: 'Unavailable', message: 'no value store is available to this call' });

/** Whether the call may have references, iterators or a binary result. The messages of all these have this header. */
export function needsPreparing({ request }: TaskCall): boolean {
  return request.headers[referenceArgumentsHeader] !== undefined;
}

/** Fetches the values that the arguments refer to. Throws `ValueUnavailable`. */
export async function prepareCall(call: TaskCall, host: CallHost): Promise<PreparedCall & { given: CallArguments }> {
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
  const others = call.others && (await Promise.all(call.others.map((each) => prepareCall(each, host))));
  return { ...call, others, given: decodedArguments, tensors: binary === undefined ? undefined : new TensorWriter() };
}
