import { getHeapStatistics } from 'node:v8';
import { parentPort } from 'node:worker_threads';
import { stringifyJson, type JsonText } from '#core/base/json-text.ts';
import { clientIdsOfMessage, readCanvas, type CanvasParseContext, type ParsedCanvas } from './read-canvas.ts';

/*
 * The script of the worker thread that parses long messages of canvas queues and posts each result back.
 * `canvas-reader.ts` starts it.
 */

parentPort?.on('message', ({ text, facts }: ThreadRequest) => {
  const reply = replyOf(readCanvas(text, facts), text);
  const { total_physical_size: heapBytes, external_memory: bufferBytes } = getHeapStatistics();
  parentPort?.postMessage({ ...reply, heapBytes: heapBytes + bufferBytes }, []);
});

export interface ThreadRequest {
  readonly text: string;
  readonly facts: CanvasParseContext;
}

/** The fields of a `ParsedCanvas`, in two parts. Those that may have a `RawNumber` are JSON, because it cannot be cloned. */
export interface ThreadReply {
  readonly cloned: object;
  readonly json?: JsonText;
  /** The thread's memory after the message, with its buffers. */
  readonly heapBytes?: number;
}

function replyOf(reading: ParsedCanvas, text: string): ThreadReply {
  if (reading.is === 'End')
    return { cloned: { ...reading, end: { ...reading.end, clientIds: clientIdsOfMessage(text) } } };
  if (reading.is !== 'Workflow') return { cloned: reading };
  const { wanted, call, ...cloned } = reading;
  return { cloned, json: stringifyJson({ wanted, call }) };
}
