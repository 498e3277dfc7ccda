// A watchdog thread in each task process, which no task can block. It holds a pipe to the worker (the lifeline), which
// the kernel closes however the worker dies. It then kills the task process and all its descendants.
import { Socket } from 'node:net';
import { workerData } from 'node:worker_threads';
import { killProcessTree, type ProcessTree } from './threads/process-tree.ts';
import { processFds } from './threads/thread-message.ts';

new Socket({ fd: processFds.lifeline, writable: false })
  .on('error', () => undefined)
  .on('close', () => killProcessTree(workerData as ProcessTree))
  .resume();
