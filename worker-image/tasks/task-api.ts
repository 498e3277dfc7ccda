/** The API that task modules import as `arpeggio`. */
export { current, type TaskContext } from './context.ts';
export { Ignore } from './ignore.ts';
export { onShutdown } from './on-shutdown.ts';
export { Reject, type RejectOptions } from './reject.ts';
export { RetryRequest as Retry, type RetryOptions } from './retry.ts';
export { task, type Batched, type TaskFunction } from './task.ts';
export { TooManyRequests, type TooManyRequestsOptions } from './too-many-requests.ts';
export type { TaskOptions } from './task-options.ts';
export type { TaskRequest } from './calls/call.ts';
