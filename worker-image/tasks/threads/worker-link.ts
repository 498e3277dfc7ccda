// The interface through which a task thread or task process talks to its worker, and its implementation for threads.
// `process-link.ts` implements it for processes.
import { getHeapStatistics } from 'node:v8';
import { workerData, type MessagePort } from 'node:worker_threads';
import { PrintBacklog } from '../../logs/print-backlog.ts';
import { BatchGate } from './batch-gate.ts';
import { SharedResults } from './shared-results.ts';
import type { FromTaskThread, TaskSettings, TaskThreadData, ToTaskThread } from './thread-message.ts';

export interface WorkerLink extends TaskSettings {
  readonly send: (message: FromTaskThread) => void;
  listen(onMessage: (message: ToTaskThread) => void): void;
  /** Absent in a process, which shares no memory with the worker. The worker claims calls for it, after a `Knock`. */
  readonly gate?: BatchGate;
  /** Absent in a process, too. */
  readonly results?: SharedResults;
  bytesInUse(): number;
}

export function openThreadLink(port: MessagePort): WorkerLink {
  const { tasksPath, reportsMemory, reportsParameters, gate, results, prints } = workerData as TaskThreadData;
  const backlog = new PrintBacklog(prints);
  return {
    tasksPath,
    reportsMemory,
    reportsParameters,
    gate: new BatchGate(gate),
    results: new SharedResults(results),
    send(message) {
      if (message.kind === 'Printed') backlog.add(message.text);
      const binary = message.kind === 'Ended' && 'binary' in message.outcome ? message.outcome.binary : undefined;
      port.postMessage(message, binary ? [binary.content.buffer as ArrayBuffer] : []);
    },
    listen: (onMessage) => void port.on('message', onMessage),
    // Native libraries may use more, which can only be measured for the whole process.
    bytesInUse() {
      const { total_heap_size: heap, external_memory: buffers } = getHeapStatistics();
      return heap + buffers;
    },
  };
}
