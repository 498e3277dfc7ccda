// The worker's handling of large values: fetches the arguments that a message passes by reference, and moves a large or
// binary result to the value store (S3 or a volume), leaving a reference in its place. Store errors are retried.
import { createHash } from 'node:crypto';
import { setImmediate } from 'node:timers/promises';
import { elements, entries } from '#core/base/json-span.ts';
import type { JsonText } from '#core/base/json-text.ts';
import { limits } from '#core/base/limits.ts';
import { isLongerThan } from '#core/base/utf8-length.ts';
import { binaryHeader, decodeBinaryValue, isBinaryValue } from '#core/celery/values/binary-value.ts';
import { celeryException, type CeleryExceptionName } from '#core/celery/results/exception.ts';
import { shouldUseValueStore, joinHeader, joinOf, type Join } from '#core/celery/values/join-header.ts';
import {
  folderOf,
  isCacheFolder,
  referenceText,
  valuesAboveHeader,
  valuesInHeader,
  type ValueReference,
} from '#core/celery/values/large-value.ts';
import { itemCount } from '#core/celery/values/list-parts.ts';
import { previewOf } from '#core/celery/values/preview.ts';
import { decodeString } from '#core/celery/signature.ts';
import { keyHeader, type TaskMessage } from '#core/celery/task-message.ts';
import {
  binaryNeedsStoreMessage,
  missingResultsMessage,
  missingValueMessage,
  unavailableArgumentMessage,
} from '#core/connection/value-store-errors.ts';
import type { BinaryResult, Outcome } from '#core/tasks/execution/outcome.ts';
import type { JoinCounter } from '#io/values/join-counter.ts';
import { ValueStoreFailure, type ValueStore } from '#io/values/value-store.ts';
import { storedValueAsJson } from '../tasks/values/tensors.ts';
import type { ValueResponse, ValueRequest } from '../tasks/values/value-request.ts';
import { pause, type WorkerClock } from './worker-clock.ts';
import type { WorkerLog } from './worker-ports.ts';

/** The delay before each retry. A value that is still not stored after five minutes fails its task. */
const storeRetryDelaysMs = [250, 1_000, 4_000, 15_000, 40_000, 60_000, 60_000, 60_000, 60_000];
/** A value that cannot be fetched in half a minute fails the task that needs it, before that has started. */
const fetchRetryDelaysMs = [250, 1_000, 4_000, 10_000, 15_000];
/** A refusal may come from a server that is just starting, so it is retried, but not for long. */
const maxRefusals = 3;
const hashSliceBytes = 4 * 1024 * 1024;

export interface LargeValuesPorts extends Pick<WorkerClock, 'after' | 'nowMs'> {
  /** Absent if the connection names no value store. */
  readonly values?: ValueStore | undefined;
  readonly joins?: JoinCounter | undefined;
  readonly log: WorkerLog;
}

type Failed = Outcome & { readonly kind: 'Failed' };
type Succeeded = Outcome & { readonly kind: 'Succeeded' };

export class LargeValues {
  readonly #ports: LargeValuesPorts;

  constructor(ports: LargeValuesPorts) {
    this.#ports = ports;
  }

  /** Returns the failure for a task whose result cannot be stored, so that the task need not run first. */
  refusalOf({ headers }: TaskMessage): Failed | undefined {
    const isRefused = this.#ports.values === undefined && headers.has(binaryHeader);
    return isRefused ? failed('ValueNotStored', new Error(binaryNeedsStoreMessage)) : undefined;
  }

  /** Serves a call's request for a stored value or for retained results. Never rejects. */
  async fetchFor(message: TaskMessage, request: ValueRequest): Promise<ValueResponse> {
    try {
      if (request.kind === 'Kept')
        return { kind: 'Kept', texts: await this.#readRetained(runOf(message), request.fields) };
      return { kind: 'Stored', content: await this.#fetch(runOf(message), request) };
    } catch (error) {
      return {
        kind: 'Unavailable',
        message: (error as Error).message,
        ...(error instanceof MissingValue && { missingValue: error.url }),
      };
    }
  }

  /**
   * Stores the result and returns the outcome with a reference instead, if the message says that such a result goes to
   * the store. `ranMs`: how long the task has run. The retries end within its time limit, so that its failure names the
   * store and not the limit.
   */
  async store(message: TaskMessage, outcome: Succeeded, ranMs = 0): Promise<Succeeded | Failed> {
    const { values } = this.#ports;
    const stored = values === undefined ? undefined : await this.#toStore(message, outcome);
    if (values === undefined || stored === undefined) return outcome;
    const content = Buffer.from(stored.content.buffer, stored.content.byteOffset, stored.content.length);
    const location = {
      run: decodeString(message.headers.get(valuesInHeader)) ?? runOf(message),
      digest: digestOf(content),
    };
    try {
      if (content.length > limits.largeValueBytes) throw new Error(tooLargeMessage(content.length));
      await this.#withRetries(retryDelaysWithinLimit(message, ranMs), () => values.put(location, content));
    } catch (error) {
      return failed('ValueNotStored', error);
    }
    const reference = {
      url: `${values.url}/${location.run}/${location.digest}`,
      bytes: content.length,
      items: stored.items,
      preview: previewOfStored(stored),
    };
    const fullValue = outcome.binary === undefined ? { valueText: outcome.resultText } : { valueBytes: content };
    return { kind: 'Succeeded', resultText: referenceText(reference), isReference: true, ...fullValue };
  }

  /**
   * Like `store`, for a duplicate that gets the result of its primary call. Only a step with `binary` gets that in
   * binary, and others get lists.
   */
  async adopt(message: TaskMessage, outcome: Succeeded): Promise<Succeeded | Failed> {
    const content = outcome.binary?.content;
    if (content === undefined) return this.store(message, outcome);
    try {
      if (!message.headers.has(binaryHeader))
        return await this.store(message, { kind: 'Succeeded', resultText: storedValueAsJson(content) });
      const items = isOfBatch(message) ? elements(storedValueAsJson(content))?.length : undefined;
      return this.refusalOf(message) ?? (await this.store(message, { ...outcome, binary: { content, items } }));
    } catch (error) {
      return failed('EncodeError', error);
    }
  }

  /** Undefined for a result that travels through Redis. Only the list of a batch or chunk reports its length. */
  async #toStore(message: TaskMessage, { resultText, binary }: Succeeded): Promise<BinaryResult | undefined> {
    if (binary !== undefined) return isOfBatch(message) ? binary : { ...binary, items: undefined };
    const join = joinOf(message.headers.get(joinHeader));
    const wantsList = join?.isList === true;
    if (hasSuccessors(message) || (wantsList && !resultText.startsWith('['))) return undefined;
    if (!(await this.#isLarge(message, resultText, join))) return undefined;
    return { content: Buffer.from(resultText, 'utf8'), items: wantsList ? itemCount(resultText) : undefined };
  }

  /** Whether a result is too large by itself, or as a part of its join's list. */
  async #isLarge(message: TaskMessage, text: JsonText, join: Join | undefined): Promise<boolean> {
    const above = message.headers.get(valuesAboveHeader);
    if (above !== undefined && isLongerThan(text, Number(above))) return true;
    if (join === undefined) return false;
    const bytes = Buffer.byteLength(text);
    const member = decodeString(message.headers.get(keyHeader)) ?? '';
    return shouldUseValueStore(
      join,
      bytes,
      async () => (await this.#ports.joins?.count(runOf(message), join.key, member, bytes)) ?? 0,
    );
  }

  async #readRetained(run: string, fields: readonly string[]): Promise<readonly JsonText[]> {
    try {
      return await this.#withRetries(fetchRetryDelaysMs, async () => {
        const texts = (await this.#ports.joins?.readRetained(run, fields))?.filter((text) => text !== undefined);
        if (texts?.length !== fields.length) throw new Error(missingResultsMessage);
        return texts;
      });
    } catch (error) {
      throw new Error(`${unavailableArgumentMessage}: ${(error as Error).message}`, { cause: error });
    }
  }

  /** A reference may only point to objects of its own run or of the cache, in the store of this worker's connection. */
  async #fetch(ownRun: string, { url, bytes }: ValueReference): Promise<Buffer> {
    const { values } = this.#ports;
    const what = `an argument of ${bytes} bytes is in ${url}`;
    if (values === undefined)
      throw new Error(`${what}, but this worker's connection Secret has no value store (the values key)`);
    const digest = url.slice(-64);
    const run = isCacheFolder(folderOf(url)) ? folderOf(url) : ownRun;
    if (url !== `${values.url}/${run}/${digest}` || !/^[0-9a-f]{64}$/.test(digest))
      throw new Error(`${what}, but this worker can read values only from ${values.url}/${run}`);
    return this.#withRetries(fetchRetryDelaysMs, async () => {
      const found = await values.get({ run, digest }, bytes);
      if (found === undefined) throw new MissingValue(`${what}, and ${missingValueMessage}`, url);
      if (found.length !== bytes || (await digestInSlices(found)) !== digest)
        throw new MissingValue(`${what}, and was changed there`, url);
      return found;
    });
  }

  /** Gives up once the sum of the pauses has passed, because a silent store also uses up time in each try. */
  async #withRetries<T>(pausesMs: readonly number[], call: () => Promise<T>): Promise<T> {
    const deadlineMs = pausesMs.reduce((sum, ms) => sum + ms, this.#ports.nowMs());
    for (let tries = 0, refusals = 0; ; tries += 1) {
      try {
        return await call();
      } catch (error) {
        refusals += error instanceof ValueStoreFailure && error.isRefusal ? 1 : 0;
        const waitMs = pausesMs[tries];
        const isLate = tries > 0 && this.#ports.nowMs() >= deadlineMs;
        if (waitMs === undefined || isLate || refusals >= maxRefusals) throw error;
        this.#ports.log.warn({ error: (error as Error).message }, 'a request to the value store failed; trying again');
        await pause(this.#ports, waitMs);
      }
    }
  }
}

/** The object is gone, or was changed. If it came from the cache, the operator computes it again. */
class MissingValue extends ValueStoreFailure {
  readonly url: string;

  constructor(message: string, url: string) {
    super(message, { isRefusal: true });
    this.url = url;
  }
}

function previewOfStored({ content, items }: BinaryResult): JsonText | undefined {
  return items === undefined && isBinaryValue(content) ? previewOf(decodeBinaryValue(content)) : undefined;
}

function isOfBatch({ headers }: TaskMessage): boolean {
  return entries(headers.get(binaryHeader) ?? '')?.get('isList') === 'true';
}

function retryDelaysWithinLimit({ timelimit: [hard] }: TaskMessage, ranMs: number): readonly number[] {
  let remainingMs = hard === null || hard <= 0 ? Infinity : hard * 1_000 - ranMs;
  return storeRetryDelaysMs.filter((pauseMs) => (remainingMs -= pauseMs) > 0);
}

/** Tasks that this message's own canvas calls get the result in their messages. No message of a Workflow has any. */
function hasSuccessors({ embed }: TaskMessage): boolean {
  return embed.chain.length > 0 || embed.callbacks.length > 0 || embed.chord !== undefined;
}

function tooLargeMessage(bytes: number): string {
  const limitText = `the limit for a task is ${limits.largeValueBytes / 1024 ** 2} MiB`;
  return (
    `the result is at least ${bytes} bytes, but ${limitText}; store larger data yourself, and return a reference ` +
    'to it'
  );
}

function runOf({ headers }: TaskMessage): string {
  return (decodeString(headers.get(keyHeader)) ?? '').split('/')[0] ?? '';
}

function digestOf(content: Buffer): string {
  return createHash('sha256').update(content).digest('hex');
}

/** Pauses between slices, so that the worker starts the next call and receives other values meanwhile. */
async function digestInSlices(content: Buffer): Promise<string> {
  const hash = createHash('sha256');
  for (let start = 0; start < content.length; start += hashSliceBytes) {
    if (start > 0) await setImmediate();
    hash.update(content.subarray(start, start + hashSliceBytes));
  }
  return hash.digest('hex');
}

function failed(type: CeleryExceptionName, error: unknown): Failed {
  return { kind: 'Failed', exception: celeryException(type, (error as Error).message), traceback: null };
}
