// Implements `Client.signal`: validates its arguments, sends the signal, and waits until it is known whether it counted.
import { randomUUID } from 'node:crypto';
import { stringifyJson, type JsonText } from '#core/base/json-text.ts';
import { encodeValue } from '#worker/tasks/values/encode-value.ts';
import { AsyncResult } from './async-result.ts';
import { unknownOption } from './call-options.ts';
import { SignalRefused, TaskFailed } from './result-errors.ts';
import type { SignalReceipt, Transport } from './transport.ts';

export interface SignalOptions {
  /** A comment that stays with the run. */
  readonly note?: string | undefined;
  /** Fails the step with `SignalRejected` and this message. The value must then be undefined. */
  readonly fail?: string | undefined;
  /** For a step within maps: the index of its item in each, the outermost first. */
  readonly item?: readonly number[] | undefined;
  /** For a step within `repeat` or `retry`: the pass, from 1. Default: the current one. */
  readonly pass?: number | undefined;
  /** Through the broker: seconds after which the call rejects with `TimeoutError`. The signal may still count. Default: 30. */
  readonly timeout?: number | undefined;
}

const knownOptions: readonly string[] = ['note', 'fail', 'item', 'pass', 'timeout'];
const defaultTimeout = 30;

export interface SignalArguments {
  readonly run: string;
  readonly name: string;
  readonly value: unknown;
  readonly options: SignalOptions;
}

export async function sendSignal(
  open: () => Promise<Transport>,
  { run, name, value = null, options }: SignalArguments,
): Promise<SignalReceipt> {
  const unknown = Object.keys(options).find((key) => !knownOptions.includes(key));
  if (unknown !== undefined) throw unknownOption(unknown, knownOptions);
  const { timeout = defaultTimeout, ...others } = options;
  const given = Object.entries(others).filter(([, each]) => each !== undefined);
  const fields = new Map<string, JsonText>(given.map(([key, each]) => [key, stringifyJson(each)]));
  const id = randomUUID();
  const receipt = await (await open()).signal({ id, run, name, value: encodeValue(value), fields });
  if (receipt !== undefined) return receipt;
  return new AsyncResult<SignalReceipt>(id, open).get({ timeout }).catch((error: unknown) => {
    const isRefusal = error instanceof TaskFailed && error.type === 'SignalRefused';
    throw isRefusal ? new SignalRefused(error.message.replace('SignalRefused: ', '')) : error;
  });
}
