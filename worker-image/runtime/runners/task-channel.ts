// The worker's common interface to a thread or a child process that runs tasks, and the function that starts such a
// thread.
import { Worker } from 'node:worker_threads';
import { PrintBacklog } from '../../logs/print-backlog.ts';
import type { BatchGate } from '../../tasks/threads/batch-gate.ts';
import type { SharedResults } from '../../tasks/threads/shared-results.ts';
import type { FromTaskThread, TaskSettings, TaskThreadData, ToTaskThread } from '../../tasks/threads/thread-message.ts';

export interface ChannelEvents {
  message: [message: FromTaskThread];
  /** Why the thread or process is ending. `exit` follows. */
  error: [error: unknown];
  /** The last event. */
  exit: [code: number];
}

interface ListenerMethod {
  (name: 'message', listener: (...args: ChannelEvents['message']) => void): TaskChannel;
  (name: 'error', listener: (...args: ChannelEvents['error']) => void): TaskChannel;
  (name: 'exit', listener: (...args: ChannelEvents['exit']) => void): TaskChannel;
}

/** The subset of Node's `Worker` that both threads and processes provide. */
export interface TaskChannel {
  readonly on: ListenerMethod;
  readonly off: ListenerMethod;
  readonly once: ListenerMethod;
  /** A thread takes the buffers of `transfer` over. A process gets copies. */
  postMessage(message: ToTaskThread, transfer?: ArrayBuffer[]): void;
  /** Resolves when it has exited. */
  terminate(): Promise<unknown>;
}

export function startThread(url: URL, settings: TaskSettings, gate: BatchGate, results: SharedResults): TaskChannel {
  const backlog = new PrintBacklog();
  const workerData: TaskThreadData = {
    ...settings,
    gate: gate.memory,
    results: results.memory,
    prints: backlog.memory,
  };
  return new Worker(url, { workerData, name: 'arpeggio-task' }).on('message', (message: FromTaskThread) => {
    if (message.kind === 'Printed') backlog.remove(message.text);
  });
}
