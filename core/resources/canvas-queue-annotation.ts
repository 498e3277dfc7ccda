/** An annotation of the Workflow of a canvas: the TaskQueue in which it came. */
export const canvasQueueAnnotation = 'arpeggio.dev/celery-task-queue';
