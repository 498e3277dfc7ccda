/** The annotation on the Workflow of a sent canvas that names the TaskQueue through which the client sent it. */
export const canvasQueueAnnotation = 'arpeggio.dev/celery-task-queue';
