// Keeps a slot busy with batches, of a map or of single calls. While a function runs, the worker's main thread fetches
// the next batch, and stores the result of the previous one. That batch is acknowledged only afterwards.
import { decodeString } from '#core/celery/signature.ts';
import { batchHeader, maxDeathsHeader, onLostHeader, type TaskMessage } from '#core/celery/task-message.ts';
import { decodeBinaryValue, isBinaryValue } from '#core/celery/values/binary-value.ts';
import { referenceArgumentsHeader } from '#core/celery/values/large-value.ts';
import { listReadLimits, streamHeader } from '#core/celery/values/streamed-arguments.ts';
import type { Outcome } from '#core/tasks/execution/outcome.ts';
import type { Delivery } from '#io/brokers/broker.ts';
import { decodeValue } from '../../tasks/values/typed-value.ts';
import { ValueReader } from '../../tasks/values/value-reader.ts';
import type { RequestValues, ValueRequest, ValueResponse } from '../../tasks/values/value-request.ts';
import type { TaskExecution } from '../task-execution.ts';
import { HOLD_MS, type DueBatch } from './waiting-batches.ts';

/** The most that is fetched ahead, and the largest result that is stored without a slot. */
const MAX_BYTES = 64 * 1024 * 1024;

interface OverlapOptions {
  readonly slots: number;
  readonly nowMs: () => number;
  /** Whether a suspect, an ejection or a rule of a queue decides what may run. */
  readonly isLimited: () => boolean;
  readonly onSlotFree: () => void;
}

export class Overlap {
  /** The tags of the batches that have left their slots, until they are acknowledged. */
  readonly storing = new Set<string>();
  /** Set when a short batch begins. The worker then asks once for one more batch. */
  wantsNext = false;
  readonly #options: OverlapOptions;
  readonly #shortTasks = new Set<string>();
  readonly #fetched = new WeakMap<Delivery, Map<string, Promise<ValueResponse>>>();

  constructor(options: OverlapOptions) {
    this.#options = options;
  }

  /** A worker's death counts against all messages that it holds, so one that may not survive that takes no part. */
  allows({ suspicion }: Delivery, { task, headers }: TaskMessage): boolean {
    if (!headers.has(batchHeader) || headers.has(onLostHeader) || headers.has(maxDeathsHeader)) return false;
    return decodeString(headers.get(batchHeader)) === task && suspicion === undefined && !this.#options.isLimited();
  }

  began(delivery: Delivery, message: TaskMessage): void {
    this.wantsNext = this.#shortTasks.has(message.task) && this.allows(delivery, message);
  }

  /** Only a full batch of single calls suggests that more of them wait. */
  beganCalls({ calls, limit, reducedTo = limit }: DueBatch): void {
    const task = calls[0]?.message.task ?? '';
    this.wantsNext = calls.length >= reducedTo && this.#shortTasks.has(task) && !this.#options.isLimited();
  }

  /** Returns whether a batch of single calls leaves its slot now. `tookMs` is infinite unless all have succeeded. */
  returnedCalls(calls: DueBatch['calls'], task: string, tookMs: number): boolean {
    const isShort = tookMs < HOLD_MS && !calls.some(({ message }) => message.headers.has(maxDeathsHeader));
    if (isShort) this.#shortTasks.add(task);
    else this.#shortTasks.delete(task);
    return isShort && this.storing.size < this.#options.slots && !this.#options.isLimited();
  }

  returned(delivery: Delivery, { message, startedMs }: TaskExecution, outcome: Outcome): void {
    if (!this.allows(delivery, message)) return;
    this.wantsNext = false;
    this.#shortTasks.delete(message.task);
    if (outcome.kind !== 'Succeeded') return;
    if (this.#options.nowMs() - startedMs < HOLD_MS) this.#shortTasks.add(message.task);
    const bytes = outcome.resultText.length + (outcome.binary?.content.length ?? 0);
    if (bytes > MAX_BYTES || this.storing.size >= this.#options.slots) return;
    this.storing.add(delivery.tag);
    this.#options.onSlotFree();
  }

  /** Never rejects. The call fetches whatever is missing. */
  async fetchAhead(delivery: Delivery, message: TaskMessage, fetch: RequestValues): Promise<void> {
    const marked = message.headers.get(referenceArgumentsHeader);
    if (marked === undefined || message.headers.has(streamHeader)) return;
    const fetched = new Map<string, Promise<ValueResponse>>();
    this.#fetched.set(delivery, fetched);
    const responses: Promise<ValueResponse>[] = [];
    let total = 0;
    try {
      const reader = new ValueReader(String((decodeValue(marked) as unknown[])[0]), fetch);
      for await (const request of reader.storedIn([decodeValue(message.argsText), decodeValue(message.kwargsText)])) {
        if (fetched.has(request.url) || total + request.bytes > MAX_BYTES) continue;
        total += request.bytes;
        const response = fetchAfter(responses.at(-listReadLimits.atOnce), () => fetch(request));
        responses.push(response);
        fetched.set(request.url, response);
      }
    } catch {
      // The call meets the same error, and reports it.
    }
  }

  /** Returns a value only once, because its memory passes to the task's thread. */
  takeFetched(delivery: Delivery, request: ValueRequest): Promise<ValueResponse> | undefined {
    if (request.kind !== 'Stored') return undefined;
    const fetched = this.#fetched.get(delivery);
    const response = fetched?.get(request.url);
    fetched?.delete(request.url);
    return response;
  }
}

/** Also copies each array into its own buffer, which the task's thread would otherwise do between two calls. */
async function fetchAfter(
  earlier: Promise<ValueResponse> | undefined,
  fetch: () => Promise<ValueResponse>,
): Promise<ValueResponse> {
  const before = await earlier;
  const response = before?.kind === 'Unavailable' ? before : await fetch();
  if (response.kind !== 'Stored' || !isBinaryValue(response.content as Uint8Array)) return response;
  try {
    const content = response.content as Uint8Array<ArrayBuffer>;
    const value = decodeBinaryValue(content);
    const tensors = value.tensors.map((tensor) => ({ ...tensor, data: new Uint8Array(tensor.data) }));
    // Frees the object now. V8 would otherwise collect the whole heap to find it.
    if (content.length === content.buffer.byteLength) content.buffer.transfer(0);
    return { kind: 'Stored', content: { ...value, tensors } };
  } catch {
    return response;
  }
}
