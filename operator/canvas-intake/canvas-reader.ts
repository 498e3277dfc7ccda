// Parses the messages of canvas queues (TaskQueues to which Celery clients send whole canvases). A long message can
// take seconds, so it is parsed in a worker thread with a memory limit (`canvas-thread.ts`) and does not block the
// operator's event loop.
import { createHash } from 'node:crypto';
import { Worker } from 'node:worker_threads';
import { parseJson } from '#core/base/json-text.ts';
import { messageId } from '#io/brokers/message-text.ts';
import { usedShareOfContainer } from '#io/process/heap-limit.ts';
import type { ThreadReply, ThreadRequest } from './canvas-thread.ts';
import { rejectOversized, readShortCanvas, type CanvasParseContext, type ParsedCanvas } from './read-canvas.ts';

/** The thread's script is next to this file, both in the sources and in the bundle. */
const threadUrl = new URL(
  import.meta.url.endsWith('.ts') ? './canvas-thread.ts' : './canvas-thread.mjs',
  import.meta.url,
);

/**
 * The operator's default memory limit is 1 GiB. The stack is as deep as that of the main thread, which plans the
 * canvas.
 */
const resourceLimits = { maxOldGenerationSizeMb: 448, maxYoungGenerationSizeMb: 24, stackSizeMb: 1 };

/**
 * A smaller container is full before the thread reaches its limit, and the message would then kill each new operator
 * too. So a thread is stopped at these shares of the container: in use, and taken since the thread began.
 */
const maxUsedShare = 0.9;
const minOwnShare = 0.2;
const memoryCheckMs = 5;

/** Starting a thread costs far more than parsing most long messages, so one whose heap is small waits for the next. */
const maxKeptBytes = 96 * 1024 * 1024;
const keptMs = 10_000;
let kept: { readonly thread: Worker; readonly timer: NodeJS.Timeout } | undefined;

/** Resolves when no thread is parsing. Only one runs at a time across all connections, to limit peak memory. */
let idle: Promise<unknown> = Promise.resolve();

/** Parses short messages directly, and long ones in a worker thread. */
export class CanvasReader {
  /**
   * The latest result of a thread. It is cached because a canvas that waits for its tasks' routes is read repeatedly.
   */
  #last: { readonly key: string; readonly reading: ParsedCanvas } | undefined;

  /** Rejects if no thread can be started. */
  async read(text: string, facts: CanvasParseContext): Promise<ParsedCanvas> {
    const short = readShortCanvas(text, facts);
    if (short !== undefined) return short;
    const { declared, queues, queue } = facts;
    const routes = JSON.stringify([declared, [queue, ...queues].map(({ metadata, spec }) => [metadata.name, spec])]);
    const key = createHash('sha256').update(routes).update(text, 'utf8').digest('hex');
    if (this.#last?.key === key) return this.#last.reading;
    const queuedRead = idle.then(() => readInThread(text, facts));
    idle = queuedRead.catch(() => undefined).then(() => undefined);
    const { cloned, json = '{}' } = await queuedRead;
    const reading = { ...cloned, ...(parseJson(json) as object) } as ParsedCanvas;
    this.#last = { key, reading };
    return reading;
  }

  /** Drops the cached result. Call it when a message does not need to be read again. */
  forget(): void {
    this.#last = undefined;
  }
}

async function readInThread(text: string, facts: CanvasParseContext): Promise<ThreadReply> {
  const maxShare = Math.max(maxUsedShare, usedShareOfContainer() + minOwnShare);
  const thread = kept?.thread ?? new Worker(threadUrl, { name: 'arpeggio-canvas', resourceLimits });
  clearTimeout(kept?.timer);
  kept = undefined;
  let memoryCheck: NodeJS.Timeout | undefined;
  const outOfMemory = (): ThreadReply => ({ cloned: rejectOversized(messageId(text) ?? '', 'Memory') });
  let reply: ThreadReply | undefined;
  try {
    reply = await new Promise<ThreadReply>((resolve, reject) => {
      memoryCheck = setInterval(() => usedShareOfContainer() >= maxShare && resolve(outOfMemory()), memoryCheckMs);
      thread.removeAllListeners('error').removeAllListeners('message').once('message', resolve);
      thread.on('error', (error: NodeJS.ErrnoException) =>
        error.code === 'ERR_WORKER_OUT_OF_MEMORY' ? resolve(outOfMemory()) : reject(error),
      );
      thread.postMessage({ text, facts } satisfies ThreadRequest, []);
    });
    return reply;
  } finally {
    clearInterval(memoryCheck);
    if ((reply?.heapBytes ?? Infinity) > maxKeptBytes) await thread.terminate();
    else kept = { thread, timer: setTimeout(endKeptThread, keptMs).unref() };
    thread.unref();
  }
}

function endKeptThread(): void {
  void kept?.thread.terminate();
  kept = undefined;
}
