// The names of the queues that simulated worlds use.

/** The default queue of every task, and the queue that `escalateTo` may name for retries. */
export const defaultQueueName = 'default';
export const retryQueue = 'large';
/** The queues that a pool may serve in addition to the default one. */
export const extraQueues = ['orders', 'mail'] as const;
export const allQueueNames: readonly string[] = [defaultQueueName, retryQueue, ...extraQueues];

/** The virtual time at which the TaskQueue is created, in worlds where it comes late. */
export const lateQueueMs = 3_000;

/** The queue to which a Celery client sends its canvases. */
export const canvasQueue = 'workflows';
