import { parentPort, workerData } from 'node:worker_threads';
import { clientIdsOfMessage, readCanvas, type CanvasParseContext } from './read-canvas.ts';

/*
 * The script of the worker thread that parses one long message of a canvas queue and posts the result back.
 * `canvas-reader.ts` starts it.
 */

const { text, facts } = workerData as { readonly text: string; readonly facts: CanvasParseContext };
const reading = readCanvas(text, facts);
const reply =
  reading.is === 'End' ? { ...reading, end: { ...reading.end, clientIds: clientIdsOfMessage(text) } } : reading;
parentPort?.postMessage(reply, []);
